package io.clusterapi.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Nodes that wait for a network plug-in. Every new Node does so for a while. */
final class NetworkWaits {
  /** In a Machine's NodeReady. Kubelets pass it on from containerd and CRI-O. */
  private static final String NO_NETWORK = "NetworkPluginNotReady";

  /** A plug-in gets this long to be installed, to pull its images and to start. */
  private static final Duration START = Duration.ofMinutes(3);

  /** The reasons of a release that only waits, perhaps for the network itself. */
  private static final Set<String> RELEASE_WAITS =
      Set.of("PreparingToHelmInstall", "HelmReleasePending", "HelmReleaseNotReady");

  private final Facts facts;
  private final boolean worksSomewhere;
  private final boolean overdue;

  /**
   * @param unsettled at least all Machines that are not ready
   */
  NetworkWaits(Facts facts, List<ObjectNode> unsettled, Instant now) {
    this.facts = facts;
    JsonNode status = facts.cluster().path("status");
    this.worksSomewhere =
        status.at("/controlPlane/readyReplicas").asInt() > 0
            || status.at("/workers/readyReplicas").asInt() > 0
            || unsettled.stream().anyMatch(machine -> Reported.of(machine, "NodeReady").isTrue());
    this.overdue =
        unsettled.stream()
            .flatMap(machine -> findLack(machine).stream())
            .anyMatch(lack -> lack.beganBefore(now.minus(START)));
  }

  /** The whole cluster lacks a plug-in, so a new Machine would fare no better. */
  Optional<Wait> findMissing(ObjectNode machine, String who) {
    return overdue && !worksSomewhere
        ? find(
            machine,
            Cause.NetworkPluginMissing,
            "No CNI plugin is running in the cluster, so " + who + " cannot become ready")
        : Optional.empty();
  }

  /** The first Nodes of the complete flavor need its charts, so a failed chart is the cause. */
  Optional<Wait> findFailedChart(ObjectNode machine, String who) {
    if (worksSomewhere
        || namedPlugin().isEmpty()
        || (machine.path("status").has("nodeRef") && findLack(machine).isEmpty())) {
      return Optional.empty();
    }
    return facts.own(Groups.ADDONS, "HelmReleaseProxy").stream()
        .flatMap(release ->
            Reported.unmet(release, "Ready")
                .filter(ready -> !RELEASE_WAITS.contains(ready.reason()))
                .map(ready ->
                    Wait.of(
                            Cause.AddOnsFail,
                            "The chart %s cannot be installed, and %s is not ready"
                                .formatted(release.at("/spec/chartName").asText(), who))
                        .about(machine)
                        .because(ready)
                        .look(
                            "Fix the error that the Helm release reports. To list all charts",
                            listReleases()))
                .stream())
        .findFirst();
  }

  /** A Node counts as joined only when its cloud controller has named it. */
  Wait adviseOnJoin(Wait wait) {
    return wait.cause() == Cause.NodePending && !worksSomewhere && !namedPlugin().isEmpty()
        ? wait.look(
            "The Node may be unable to join until the cloud controller manager runs."
                + " To list the cluster's Helm charts",
            listReleases())
        : wait;
  }

  /** Empty unless the Cluster has the complete flavor. */
  private String namedPlugin() {
    return facts.cluster().at("/metadata/labels").path(Groups.NETWORK_LABEL).asText();
  }

  private String listReleases() {
    return "kubectl get helmreleaseproxies -o wide -n "
        + Facts.word(Facts.namespace(facts.cluster()));
  }

  Optional<Wait> findStarting(ObjectNode machine, String who) {
    return find(machine, Cause.NodeNotReady, who + " is waiting for a CNI plugin on its Node");
  }

  private Optional<Wait> find(ObjectNode machine, Cause cause, String text) {
    return findLack(machine).map(lack -> advise(Wait.of(cause, text).about(machine).because(lack)));
  }

  private Wait advise(Wait wait) {
    String file = Facts.word(Facts.name(facts.cluster()) + ".kubeconfig");
    String kubectl = "kubectl --kubeconfig " + file;
    Wait advised =
        wait.look(
            "Get the cluster's kubeconfig", facts.clusterctl("get kubeconfig") + " > " + file);
    if (!Set.of("", "none").contains(namedPlugin())) {
      advised =
          advised.look("A Helm chart installs the CNI plugin. To see its state", listReleases());
    } else if (!worksSomewhere) {
      advised = advised.fix(Fix.InstallCniPlugin, kubectl + " apply -f network-plugin.yaml");
    }
    return advised.look(
        "If the CNI plugin is installed but does not start, check its Pods",
        kubectl + " get pods -A -o wide");
  }

  private static Optional<Reported> findLack(ObjectNode machine) {
    return Reported.unmet(machine, "NodeReady").filter(node -> node.message().contains(NO_NETWORK));
  }
}
