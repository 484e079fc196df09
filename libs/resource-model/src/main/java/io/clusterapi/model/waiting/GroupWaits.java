package io.clusterapi.model.waiting;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.semver4j.Semver;

/** The waits of the control plane, the MachineDeployments and the MachinePools. */
record GroupWaits(Facts facts) {
  private static final String ROLLING_OUT = "RollingOut";

  Optional<Wait> findLoss() {
    return facts
        .controlPlane()
        .flatMap(
            plane ->
                Reported.unmet(plane, "Available")
                    .filter(available -> available.message().startsWith(Phrases.NO_HOST))
                    .map(available -> ofLoss(plane, available)));
  }

  /** With an etcd outside the Machines, the message says no more, and no data is lost. */
  private Wait ofLoss(ObjectNode plane, Reported available) {
    Wait wait =
        Wait.of(Cause.ControlPlaneLost, "The control plane is lost")
            .about(plane)
            .since(available.since());
    return available.message().equals(Phrases.NO_HOST)
        ? wait.detail(Phrases.NO_HOST)
            .then(
                "Delete its Machines, so that new ones use the external etcd. To list them",
                "kubectl get machines -n %s -l %s=%s,%s"
                    .formatted(
                        Facts.word(Facts.namespace(plane)),
                        Groups.CLUSTER_NAME_LABEL,
                        Facts.word(Facts.name(facts.cluster())),
                        Groups.CONTROL_PLANE_LABEL))
        : wait.detail(Phrases.NO_HOST + ", and etcd with them")
            .then("Restore the newest snapshot", facts.clusterctl("snapshot restore"));
  }

  /** A problem of the control plane that keeps it from making Machines. */
  Optional<Wait> findUnfit() {
    return ofControlPlane(
            "CertificatesAvailable",
            Cause.CertificatesUnusable,
            "The control plane lacks usable certificates",
            "Restore or correct the Secret named in the message")
        .or(
            () ->
                ofControlPlane(
                    "MachinesAdopted",
                    Cause.AdoptionRefused,
                    "The control plane cannot adopt some Machines",
                    "Correct or delete the Machines named in the message"));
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
        .flatMap(
            plane ->
                Reported.unmet(plane, type)
                    .filter(condition -> !condition.message().isEmpty())
                    .filter(condition -> !condition.message().startsWith(Phrases.GENERATING))
                    .map(
                        condition ->
                            Wait.of(cause, text)
                                .about(plane)
                                .because(condition)
                                .then(advice, Facts.kubectl("describe", plane))));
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
        .findLine(Phrases.NO_WAY_BACK)
        .map(
            line ->
                Wait.of(
                        Cause.Downgrade,
                        "The control plane cannot be downgraded to an older version")
                    .detail(
                        line.substring(0, line.indexOf(Phrases.NO_WAY_BACK)) + Phrases.NO_WAY_BACK)
                    .then("Set the newer version again", facts.editSourceOf(plane))
                    .then(
                        "To roll back to the snapshot taken before the upgrade",
                        facts.clusterctl("upgrade undo")))
        .or(
            () ->
                rolling
                    .findLine(Phrases.BEFORE_UPGRADE)
                    .map(
                        line ->
                            Wait.of(
                                    Cause.SnapshotBeforeUpgrade,
                                    "The upgrade waits for its snapshot")
                                .detail(line)
                                .then(
                                    "If the snapshot fails, fix its SnapshotStore. To see the"
                                        + " state of both",
                                    facts.clusterctl("snapshot list"))))
        .map(wait -> wait.about(plane).since(rolling.since()));
  }

  private Optional<Wait> findManual(ObjectNode group) {
    return Optional.of(Reported.of(group, ROLLING_OUT))
        .filter(Reported::isTrue)
        .filter(any -> group.at("/spec/rollout/strategy/type").asText().equals("OnDelete"))
        .map(
            rolling ->
                Wait.of(Cause.ReplacedByHand, Facts.title(group) + " has the strategy OnDelete")
                    .about(group)
                    .because(rolling)
                    .then(
                        "Delete its old Machines one at a time. To list them",
                        "kubectl get machines -n %s -l %s=%s"
                            .formatted(
                                Facts.word(Facts.namespace(group)),
                                Groups.DEPLOYMENT_NAME_LABEL,
                                Facts.word(Facts.name(group)))));
  }

  /** A failure of a group's planner, or of the provider's object behind a pool. */
  Optional<Trouble> findTrouble() {
    return facts.groups().stream()
        .flatMap(
            group ->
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
    return first(
        group ->
            Stream.of("ScalingUp", "ScalingDown")
                .map(type -> Reported.of(group, type))
                .filter(scaling -> scaling.message().contains(Phrases.BLOCKED))
                .findFirst()
                .map(
                    scaling ->
                        Wait.of(Cause.ScalingBlocked, Facts.title(group) + " cannot scale yet")
                            .about(group)
                            .because(scaling)
                            .then(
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
    return first(
        group ->
            Optional.ofNullable(Semver.coerce(group.at("/spec/template/spec/version").asText()))
                .filter(
                    own ->
                        plane != null
                            && own.getMinor() > plane.getMinor()
                            && Reported.of(group, ROLLING_OUT).isTrue())
                .map(
                    own ->
                        Wait.of(
                                Cause.ScalingBlocked,
                                Facts.title(group)
                                    + " declares a newer version than the control plane")
                            .about(group)
                            .because(Reported.of(group, ROLLING_OUT))
                            .then(
                                "Upgrade the control plane, or lower this version",
                                facts.editSourceOf(group))));
  }

  Optional<Wait> findActivity() {
    return first(
        group ->
            Stream.of(ROLLING_OUT, "ScalingUp", "ScalingDown")
                .map(type -> Reported.of(group, type))
                .filter(Reported::isTrue)
                .findFirst()
                .map(
                    activity ->
                        (activity.type().equals(ROLLING_OUT)
                                ? Wait.of(Cause.Replacing, Facts.title(group) + " is rolling out")
                                : Wait.of(Cause.Scaling, Facts.title(group) + " is scaling"))
                            .about(group)
                            .because(activity)
                            .then(Waits.BY_ITSELF, Facts.kubectl("describe", group))));
  }

  private Optional<Wait> first(Function<ObjectNode, Optional<Wait>> rule) {
    return facts.groups().stream().flatMap(group -> rule.apply(group).stream()).findFirst();
  }
}
