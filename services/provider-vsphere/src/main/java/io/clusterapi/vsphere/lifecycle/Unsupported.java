package io.clusterapi.vsphere.lifecycle;

import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.vsphere.VSphereCluster;
import io.clusterapi.model.infrastructure.vsphere.VSphereClusterSpec;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineSpec;
import io.clusterapi.model.infrastructure.vsphere.descriptor.VSphereRefusals;
import io.clusterapi.provider.lifecycle.InfraClusterController.Refusal;
import io.clusterapi.vsphere.planning.PoolAddresses;
import java.util.Optional;

/**
 * Refuses unsupported fields before anything is made: a machine that lacks a declared property is
 * worse than none.
 */
final class Unsupported {
  private Unsupported() {}

  static Optional<Refusal> in(VSphereCluster cluster) {
    VSphereClusterSpec spec = cluster.getSpec();
    if (spec.controlPlaneEndpoint == null
        || spec.controlPlaneEndpoint.host == null
        || spec.controlPlaneEndpoint.host.isEmpty()) {
      return refuse(VSphereConditions.VCENTER, VSphereRefusals.NO_ENDPOINT);
    }
    if (spec.clusterModules != null && !spec.clusterModules.isEmpty()) {
      return refuse(VSphereConditions.MODULES, VSphereRefusals.MODULES);
    }
    return Optional.empty();
  }

  private static Optional<Refusal> refuse(String condition, Diagnosis diagnosis) {
    return Optional.of(new Refusal(condition, "NotSupported", diagnosis));
  }

  static Optional<Diagnosis> in(VSphereMachineSpec spec) {
    return VSphereRefusals.ofMachine(Mapper.valueToTree(spec), "spec").stream()
        .findFirst()
        .map(Diagnosis::of);
  }

  /** Refuses a device that could never get an address, since the provider would wait for one. */
  static Optional<Diagnosis> noAddress(VSphereMachineSpec spec) {
    for (int i = 0; i < spec.network.devices.size(); i++) {
      var device = spec.network.devices.get(i);
      boolean dhcp = Boolean.TRUE.equals(device.dhcp4) || Boolean.TRUE.equals(device.dhcp6);
      boolean fixed = device.ipAddrs != null && !device.ipAddrs.isEmpty();
      if (!dhcp
          && !fixed
          && !PoolAddresses.areUsedBy(device)
          && !Boolean.TRUE.equals(device.skipIPAllocation)) {
        return Optional.of(
            Diagnosis.of("spec.network.devices[%d] has no source of IP addresses".formatted(i))
                .fixInTemplate(
                    "set dhcp4, dhcp6, addressesFromPools or skipIPAllocation",
                    ", or ipAddrs on this VSphereMachine"));
      }
    }
    return Optional.empty();
  }
}
