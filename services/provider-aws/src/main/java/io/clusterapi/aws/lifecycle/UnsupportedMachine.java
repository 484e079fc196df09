package io.clusterapi.aws.lifecycle;

import io.clusterapi.model.infrastructure.aws.AWSMachineSpec;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Refuses unsupported fields of an AWSMachine before its instance runs. */
final class UnsupportedMachine {
  private UnsupportedMachine() {}

  static Optional<String> in(AWSMachineSpec spec) {
    Map<String, Boolean> asked = new LinkedHashMap<>();
    asked.put("elasticIpPool", spec.elasticIpPool != null);
    asked.put(
        "networkInterfaces", spec.networkInterfaces != null && !spec.networkInterfaces.isEmpty());
    asked.put("networkInterfaceType efa", "efa".equals(spec.networkInterfaceType));
    asked.put("dynamicHostAllocation", spec.dynamicHostAllocation != null);
    // The SDK has no parameter for it, and "disabled" is the default.
    asked.put(
        "cpuOptions.nestedVirtualization enabled",
        spec.cpuOptions != null && "enabled".equals(spec.cpuOptions.nestedVirtualization));

    asked.put(
        "securityGroupOverrides",
        spec.securityGroupOverrides != null && !spec.securityGroupOverrides.isEmpty());
    asked.put(
        "ami.eksLookupType of Amazon Linux 2",
        spec.ami != null
            && given(spec.ami.eksLookupType)
            && !spec.ami.eksLookupType.contains("2023"));
    return asked.entrySet().stream()
        .filter(Map.Entry::getValue)
        .map(Map.Entry::getKey)
        .findFirst()
        .map(field -> "spec." + field + " is not supported: leave it out in a new template")
        .or(() -> contradiction(spec));
  }

  /**
   * Refuses fields that exclude each other: AWS would ignore one, or refuse the instance after
   * everything else was made.
   */
  private static Optional<String> contradiction(AWSMachineSpec spec) {
    boolean group = given(spec.placementGroupName);
    Long partition = spec.placementGroupPartition;
    if (partition != null && partition != 0 && !group) {
      return Optional.of(
          "spec.placementGroupPartition: found %d without a group: set placementGroupName too in a"
                  .formatted(partition)
              + " new template");
    }
    if (group && given(spec.hostID)) {
      return Optional.of(
          "spec.placementGroupName: a dedicated host (hostID) cannot be in a placement group: leave one"
              + " of the two out in a new template");
    }
    return Optional.empty();
  }

  private static boolean given(String value) {
    return value != null && !value.isEmpty();
  }
}
