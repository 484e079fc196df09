package io.clusterapi.clusterctl.clusterupgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.progress.MachineGroup;
import java.util.Optional;

/** Tells how far a group is on its way to a version. */
final class RolloutState {
  private RolloutState() {}

  /** What is missing; empty when the group has only ready Machines that run the version. */
  static Optional<String> pending(MachineGroup group, String version) {
    for (ObjectNode machine : group.ready()) {
      if (declares(machine, version) && !runs(machine, version)) {
        return Optional.of(
            "Machine %s runs kubelet %s: check its image"
                .formatted(MachineGroup.nameOf(machine), kubelet(machine)));
      }
    }
    if (group.isComplete() && !hasOtherVersion(group, version)) {
      return Optional.empty();
    }
    return Optional.of(
        "%d of %d new Machines ready, %d old left"
            .formatted(
                group.ready().stream().filter(machine -> declares(machine, version)).count(),
                group.replicas(),
                group.machines().stream().filter(machine -> !declares(machine, version)).count()));
  }

  static boolean hasOtherVersion(MachineGroup group, String version) {
    return !group.version().equals(version)
        || group.machines().stream()
            .anyMatch(machine -> !declares(machine, version) || !runs(machine, version));
  }

  private static boolean declares(JsonNode machine, String version) {
    return machine.at("/spec/version").asText().equals(version);
  }

  /** Vendors add suffixes to the kubelet's version. A Machine without a Node has none yet. */
  private static boolean runs(JsonNode machine, String version) {
    return kubelet(machine).isEmpty() || release(kubelet(machine)).equals(release(version));
  }

  private static String release(String version) {
    return version.replaceFirst("[-+].*", "");
  }

  private static String kubelet(JsonNode machine) {
    return machine.at("/status/nodeInfo/kubeletVersion").asText();
  }
}
