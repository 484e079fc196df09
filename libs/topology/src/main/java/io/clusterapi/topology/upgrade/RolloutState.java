package io.clusterapi.topology.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.KubeletVersions;
import io.clusterapi.model.conditions.Conditions;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Tells how far a group is on its way to a version. */
public final class RolloutState {
  private RolloutState() {}

  /**
   * Describes the remaining work; empty when all Machines of the group are ready at the version.
   */
  public static Optional<String> pending(MachineGroup group, String version) {
    if (group.isManagedControlPlane()) {
      return group.isComplete() && !hasOtherVersion(group, version)
          ? Optional.empty()
          : Conditions.findProblem(group.object(), "Ready")
              .or(() -> Optional.of("the cloud runs " + reported(group)));
    }
    for (ObjectNode machine : group.ready()) {

      if (declares(group, machine, version) && !runs(group, machine, version)) {
        return Optional.of(
            "Machine %s runs kubelet %s instead of the requested version: check its image"
                .formatted(MachineGroup.nameOf(machine), kubelet(machine)));
      }
    }
    if (group.isComplete() && !hasOtherVersion(group, version)) {
      return Optional.empty();
    }
    return Optional.of(
        "%d of %d new Machines ready, %d old left"
            .formatted(
                group.ready().stream().filter(machine -> declares(group, machine, version)).count(),
                group.replicas(),
                group.machines().stream()
                    .filter(machine -> !declares(group, machine, version))
                    .count()));
  }

  /** What the Cluster's topology has yet to apply. Until then, the API takes no new version. */
  public static Optional<String> pendingTopology(JsonNode cluster) {
    return Conditions.findProblem(cluster, "TopologyReconciled");
  }

  /** Why the control plane could not update kube-proxy or CoreDNS. */
  public static Optional<String> addOnProblem(JsonNode controlPlane) {
    return Conditions.findProblem(controlPlane, "AddOnsUpToDate");
  }

  /** The add-ons that a control plane updates after its last Machine. */
  public static List<String> addOns(JsonNode controlPlane) {
    JsonNode annotations = controlPlane.at("/metadata/annotations");
    return Stream.of("kube-proxy", "coredns")
        .filter(name -> !annotations.has("controlplane.cluster.x-k8s.io/skip-" + name))
        .toList();
  }

  static boolean hasOtherVersion(MachineGroup group, String version) {
    if (group.isManagedControlPlane()) {
      return !group.declares(version)
          || !(group.mayBeAhead()
              ? KubeletVersions.hasReached(reported(group), version)
              : MachineGroup.firstRelease(reported(group)).equals(group.version()));
    }
    return !group.declares(version)
        || group.machines().stream()
            .anyMatch(
                machine -> !declares(group, machine, version) || !runs(group, machine, version));
  }

  /** Whether the cloud has brought the group to the version by itself. */
  static boolean hasPassed(MachineGroup group, String version) {
    return group.mayBeAhead()
        && (group.isControlPlane()
            ? KubeletVersions.hasReached(reported(group), version)
            : group.machines().stream().allMatch(machine -> declares(group, machine, version)));
  }

  private static String reported(MachineGroup controlPlane) {
    return controlPlane.object().at("/status/version").asText("no version yet");
  }

  private static boolean declares(MachineGroup group, JsonNode machine, String version) {
    // The Machines of a pool without a version declare none.
    String declared =
        machine.at("/spec/version").asText(MachineGroup.firstRelease(kubelet(machine)));
    return group.mayBeAhead()
        ? KubeletVersions.hasReached(
            kubelet(machine).isEmpty() ? declared : kubelet(machine), version)
        : group.isSame(declared, version);
  }

  /** Vendors add suffixes to the kubelet's version. A Machine without a Node has none yet. */
  private static boolean runs(MachineGroup group, JsonNode machine, String version) {
    UnaryOperator<String> release =
        group.ofManagedCluster() ? MachineGroup::firstRelease : RolloutState::release;
    return group.mayBeAhead()
        || kubelet(machine).isEmpty()
        || release.apply(kubelet(machine)).equals(release.apply(version));
  }

  private static String release(String version) {
    return version.replaceFirst("[-+].*", "");
  }

  private static String kubelet(JsonNode machine) {
    return machine.at("/status/nodeInfo/kubeletVersion").asText();
  }
}
