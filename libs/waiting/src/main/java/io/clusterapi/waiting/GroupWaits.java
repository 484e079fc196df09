package io.clusterapi.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Reconciling;
import io.clusterapi.model.usage.UsageMarks;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.semver4j.Semver;

/** The waits of the control plane, the MachineDeployments and the MachinePools. */
record GroupWaits(Facts facts) {
  private static final String ROLLING_OUT = "RollingOut";
  private static final String NO_HOST = "The hosts of all control-plane Machines are gone";
  private static final String SKIP_PREFLIGHT = "machineset.cluster.x-k8s.io/skip-preflight-checks";

  Optional<Wait> findLoss() {
    return facts
        .controlPlane()
        .flatMap(plane ->
            Reported.unmet(plane, "Available")
                .filter(available -> available.has(ConditionCause.Code.ControlPlaneLost))
                .map(available -> ofLoss(plane, available)));
  }

  /** With an etcd outside the Machines, the cause has no subject, and no data is lost. */
  private Wait ofLoss(ObjectNode plane, Reported available) {
    Wait wait =
        Wait.of(Cause.ControlPlaneLost, "The control plane is lost")
            .about(plane)
            .since(available.since());
    LastResorts resorts = new LastResorts(facts);
    if (!resorts.isApiServerSilent()) {
      return wait.text(
              "The control plane's instances appear to be gone, but its API server may still be running")
          .detail(NO_HOST)
          .look(
              "Do not restore etcd yet. Watch the Cluster's RemoteConnectionProbe condition: if the"
                  + " control plane is really lost, the connection fails within two minutes."
                  + " If the connection keeps working, another management plane may have replaced the"
                  + " Machines; in that case, stop one of the two management planes. To see the condition",
              Facts.kubectl("describe", facts.cluster()));
    }
    return available.find(ConditionCause.Code.ControlPlaneLost).orElseThrow().subject().isEmpty()
        ? wait.detail(NO_HOST)
            .look(
                "Delete the control-plane Machines. Their replacements use the data in the external etcd."
                    + " To list the Machines",
                "kubectl get machines -n %s -l %s=%s,%s"
                    .formatted(
                        Facts.word(Facts.namespace(plane)),
                        Groups.CLUSTER_NAME_LABEL,
                        Facts.word(Facts.name(facts.cluster())),
                        Groups.CONTROL_PLANE_LABEL))
        : resorts.offerRestore(
            wait.detail(NO_HOST + ", and the etcd data is lost with them"),
            "Restore the newest snapshot",
            facts.clusterctl("snapshot restore"));
  }

  /** Such a deletion waits for the cluster's Machines, which nothing deletes. */
  Optional<Wait> findDeletedFoundation() {
    return Stream.concat(facts.controlPlane().stream(), facts.infrastructure().stream())
        .filter(Facts::isDeleting)
        .findFirst()
        .map(this::ofDeleted);
  }

  /** A managed cluster keeps a pool that it needs. */
  Optional<Wait> findDeletedPool() {
    return first(group ->
        Optional.of(group)
            .filter(_ -> Facts.isDeleting(group) && canBeCanceled(group))
            .map(this::ofDeleted));
  }

  private Wait ofDeleted(ObjectNode object) {
    Wait wait =
        Wait.of(
                Cause.DeletionPending,
                "The deletion of "
                    + Facts.title(object)
                    + " is pending, because its Cluster still needs it")
            .about(object)
            .since(Facts.deleted(object));
    return canBeCanceled(object)
        ? wait.detail(
                "The deletion proceeds as soon as no Machine needs this object, unless the Cluster is"
                    + " protected")
            .fix(
                Fix.CancelDeletion,
                Facts.kubectl("annotate", object) + " " + UsageMarks.USED_BY + "-")
        : wait.detail("The deletion can no longer be canceled")
            .look("To see what remains", Facts.kubectl("describe", object));
  }

  private static boolean canBeCanceled(ObjectNode deleted) {
    return deleted.at("/metadata/annotations").has(UsageMarks.USED_BY);
  }

  /** A pool has no Machine that could report its bootstrap data. */
  Optional<Wait> findBlockedPoolData() {
    return first(group ->
        Facts.kind(group).equals("MachinePool")
                && !Reported.of(group, Reconciling.TYPE).status().equals(Conditions.FALSE)
            ? MachineWaits.findBlockedData(
                group, group.at("/spec/template/spec"), Facts.title(group), facts)
            : Optional.empty());
  }

  /** A problem of the control plane that keeps it from making Machines. */
  Optional<Wait> findUnfit() {
    return ofControlPlane(
            "CertificatesAvailable",
            Cause.CertificatesUnusable,
            "The control plane lacks usable certificates",
            "Restore or correct the Secret of the certificate that is reported as unusable")
        .or(() ->
            ofControlPlane(
                "MachinesAdopted",
                Cause.AdoptionRefused,
                "The control plane cannot adopt some Machines",
                "Correct or delete the Machines that cannot be adopted"));
  }

  /** The correction passes every hold, so waiting for a hold's end would only lose time. */
  Optional<Wait> findFailedRenewal() {
    return facts
        .controlPlane()
        .filter(plane -> Reported.of(plane, ROLLING_OUT).reason().equals("RenewalFailed"))
        .map(plane ->
            Wait.of(
                    Cause.RenewalFailed,
                    "The new Machine needed to renew the control plane's certificates cannot start")
                .about(plane)
                .because(Reported.of(plane, ROLLING_OUT))
                .fix(Fix.CorrectRenewal, facts.editSourceOf(plane)));
  }

  Optional<Wait> findFailingAddOns() {
    return ofControlPlane(
        "AddOnsUpToDate",
        Cause.AddOnsFail,
        "The control plane cannot update an add-on",
        "Correct the add-on in the cluster. The update is retried automatically");
  }

  private Optional<Wait> ofControlPlane(String type, Cause cause, String text, String advice) {
    return facts
        .controlPlane()
        .flatMap(plane ->
            Reported.unmet(plane, type)
                .filter(condition -> !condition.message().isEmpty())
                .filter(condition -> !condition.has(ConditionCause.Code.GeneratingCertificates))
                .map(condition ->
                    Wait.of(cause, text)
                        .about(plane)
                        .because(condition)
                        .look(advice, Facts.kubectl("describe", plane))));
  }

  /** A rule of a group itself that keeps its Machines as they are. */
  Optional<Wait> findHold() {
    return facts
        .controlPlane()
        .flatMap(this::findHoldOfUpgrade)
        .or(() -> first(Pauses::ofObject))
        .or(() -> first(this::findManual));
  }

  private Optional<Wait> findHoldOfUpgrade(ObjectNode plane) {
    Reported rolling = Reported.of(plane, ROLLING_OUT);
    return rolling
        .find(ConditionCause.Code.Downgrade)
        .map(ConditionCause::message)
        .map(line ->
            Wait.of(Cause.Downgrade, "The control plane cannot be downgraded to an older version")
                .detail(line)
                .fix(Fix.RestoreVersion, facts.editSourceOf(plane))
                .look(
                    "To roll back to the snapshot taken before the upgrade, review this plan",
                    facts.clusterctl("upgrade undo") + " --dry-run"))
        .or(() ->
            rolling
                .find(ConditionCause.Code.SnapshotPending)
                .map(ConditionCause::message)
                .map(line ->
                    Wait.of(
                            Cause.SnapshotBeforeUpgrade,
                            "The upgrade is waiting for an etcd snapshot")
                        .detail(line)
                        .look(
                            "If the snapshot fails, fix its SnapshotStore. To see the state of the snapshot and the store",
                            facts.clusterctl("snapshot list"))))
        .map(wait -> wait.about(plane).since(rolling.since()));
  }

  private Optional<Wait> findManual(ObjectNode group) {
    return Optional.of(Reported.of(group, ROLLING_OUT))
        .filter(Reported::isTrue)
        .filter(_ -> group.at("/spec/rollout/strategy/type").asText().equals("OnDelete"))
        .map(rolling ->
            Wait.of(
                    Cause.ReplacedByHand,
                    Facts.title(group) + " uses the OnDelete rollout strategy")
                .about(group)
                .because(rolling)
                .look(
                    "Old Machines are replaced only when you delete them. Delete them one at a time. To list the Machines",
                    "kubectl get machines -n %s -l %s=%s"
                        .formatted(
                            Facts.word(Facts.namespace(group)),
                            Groups.DEPLOYMENT_NAME_LABEL,
                            Facts.word(Facts.name(group)))));
  }

  /** A failure of a group's planner, or of the provider's object behind a pool. */
  Optional<Trouble> findTrouble() {
    return facts.groups().stream()
        .flatMap(group ->
            Stream.concat(
                Waits.findPlanningFailure(group).stream(),
                Facts.kind(group).equals("MachinePool")
                    ? facts
                        .follow(group.at("/spec/template/spec/infrastructureRef"))
                        .flatMap(Trouble::of)
                        .stream()
                    : Stream.empty()))
        .min(Trouble.WORST_FIRST);
  }

  Optional<Wait> findBlocked() {
    return first(group ->
        Stream.of("ScalingUp", "ScalingDown")
            .map(type -> Reported.of(group, type))
            .filter(scaling -> scaling.has(ConditionCause.Code.PreflightFailed))
            .findFirst()
            .map(scaling ->
                Wait.of(Cause.ScalingBlocked, Facts.title(group) + " cannot scale yet")
                    .about(group)
                    .because(scaling)
                    .look(
                        "If this persists, fix the cause shown in the object's status",
                        Facts.kubectl("describe", group))));
  }

  /** Such workers wait for an upgrade that nobody has declared. */
  Optional<Wait> findAheadOfControlPlane() {
    Semver plane =
        facts
            .controlPlane()
            .map(found -> Semver.coerce(found.at("/spec/version").asText()))
            .orElse(null);
    return first(group ->
        Optional.ofNullable(Semver.coerce(group.at("/spec/template/spec/version").asText()))
            .filter(own ->
                plane != null
                    && own.getMinor() > plane.getMinor()
                    && Reported.of(group, ROLLING_OUT).isTrue())
            .map(_ ->
                Wait.of(
                        Cause.ScalingBlocked,
                        Facts.title(group) + " declares a newer version than the control plane")
                    .about(group)
                    .because(Reported.of(group, ROLLING_OUT))
                    .fix(Fix.LowerVersion, facts.editSourceOf(group))));
  }

  /** kubeadm joins only a control plane of its own minor version, so no new Machine is created. */
  Optional<Wait> findBehindControlPlane() {
    String running =
        facts
            .controlPlane()
            .filter(plane -> plane.at("/status/version").equals(plane.at("/spec/version")))
            .map(plane -> plane.at("/spec/version").asText())
            .orElse("");
    return first(group ->
        Optional.of(Reported.of(group, ROLLING_OUT))
            .filter(rolling -> rolling.isTrue() && cannotJoin(group, Semver.coerce(running)))
            .map(rolling ->
                Wait.of(
                        Cause.ScalingBlocked,
                        Facts.title(group)
                            + " declares a Kubernetes version that is too old for new Machines to join the cluster")
                    .about(group)
                    .because(rolling)
                    .fix(Fix.RaiseVersion, facts.editSourceOf(group), running)));
  }

  /** A topology raises the version by itself. */
  private boolean cannotJoin(ObjectNode group, Semver plane) {
    JsonNode machine = group.at("/spec/template/spec");
    Semver own = Semver.coerce(machine.path("version").asText());
    return plane != null
        && own != null
        && own.getMinor() < plane.getMinor()
        && machine.at("/bootstrap/configRef/kind").asText().equals("KubeadmConfigTemplate")
        && !group.at("/metadata/annotations").has(SKIP_PREFLIGHT)
        && !facts.isOfTopology(group);
  }

  /** Any reason other than the condition's own name may be a hold, such as one of an extension. */
  Optional<Wait> findActivity() {
    return first(group ->
        Stream.of(ROLLING_OUT, "ScalingUp", "ScalingDown")
            .map(type -> Reported.of(group, type))
            .filter(Reported::isTrue)
            .findFirst()
            .map(activity ->
                (activity.type().equals(ROLLING_OUT)
                        ? Wait.of(Cause.Replacing, Facts.title(group) + " is rolling out")
                        : Wait.of(Cause.Scaling, Facts.title(group) + " is scaling"))
                    .about(group)
                    .because(activity)
                    .expecting(isControlPlane(group) ? Promise.CONTROL_PLANE : Promise.WORKERS)
                    .unattended(
                        activity.reason().equals(activity.type()),
                        Facts.kubectl("describe", group))));
  }

  private boolean isControlPlane(ObjectNode group) {
    return Facts.kind(group).equals(Facts.kind(facts.cluster().at("/spec/controlPlaneRef")));
  }

  private Optional<Wait> first(Function<ObjectNode, Optional<Wait>> rule) {
    return facts.groups().stream().flatMap(group -> rule.apply(group).stream()).findFirst();
  }
}
