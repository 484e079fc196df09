package io.clusterapi.azure.lifecycle;

import io.clusterapi.model.infrastructure.azure.AzureClusterSpec;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec;
import io.clusterapi.model.infrastructure.azure.NetworkSpec;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.SubnetSpec;
import io.clusterapi.provider.lifecycle.InfraClusterController.Refusal;
import java.util.Optional;

/** Refuses unsupported fields before anything is made. */
final class Unsupported {
  static final String REASON = "NotSupported";

  private Unsupported() {}

  static Optional<Refusal> in(AzureClusterSpec spec) {
    if (spec == null || empty(spec.subscriptionID)) {
      return refuse("spec.subscriptionID: wanted the ID of an Azure subscription, found none");
    }
    if (empty(spec.location)) {
      return refuse("spec.location: wanted an Azure region, for example westeurope, found none");
    }
    if ("AzureStackCloud".equals(spec.azureEnvironment)) {
      return refuse("spec.azureEnvironment: AzureStackCloud is not supported");
    }
    if (spec.bastionSpec != null
        && spec.bastionSpec.azureBastion != null
        && hasExtras(spec.bastionSpec.azureBastion.subnet)) {
      return refuse(
          "spec.bastionSpec.azureBastion.subnet: a security group, route table, NAT gateway or private endpoint is not supported there: leave it out");
    }
    if (Boolean.FALSE.equals(spec.controlPlaneEnabled)) {
      return refuse("spec.controlPlaneEnabled: a cluster without control plane is not supported");
    }
    return network(spec.networkSpec);
  }

  // Upstream writes the unused ones with empty names.
  private static boolean hasExtras(SubnetSpec subnet) {
    return (subnet.securityGroup != null && !empty(subnet.securityGroup.name))
        || (subnet.routeTable != null && !empty(subnet.routeTable.name))
        || (subnet.natGateway != null && !empty(subnet.natGateway.name))
        || (subnet.privateEndpoints != null && !subnet.privateEndpoints.isEmpty());
  }

  private static Optional<Refusal> network(NetworkSpec network) {
    if (network == null || network.apiServerLB == null || network.subnets == null) {
      return refuse(
          "spec.networkSpec: wanted subnets and a load balancer of the API server, found none:"
              + " apply the object again to have them filled in");
    }
    for (SubnetSpec subnet : network.subnets) {
      if (subnet.privateEndpoints != null && !subnet.privateEndpoints.isEmpty()) {
        return refuse(
            "spec.networkSpec.subnets: privateEndpoints of %s are not supported"
                .formatted(subnet.name));
      }
      if (subnet.cidrBlocks == null
          || subnet.cidrBlocks.stream().allMatch(range -> range.contains(":"))) {
        return refuse(
            ("spec.networkSpec.subnets: wanted an IPv4 range in cidrBlocks of %s, found %s:"
                    + " a subnet without IPv4 is not supported by Azure")
                .formatted(subnet.name, subnet.cidrBlocks));
      }
    }
    return Optional.empty();
  }

  static Optional<String> in(AzureMachineSpec spec) {
    if (!"Linux".equals(spec.osDisk == null ? "Linux" : spec.osDisk.osType)) {
      return Optional.of(
          "spec.osDisk.osType: %s is not supported: use Linux".formatted(spec.osDisk.osType));
    }
    if ("SystemAssigned".equals(spec.identity)) {
      return Optional.of(
          "spec.identity: SystemAssigned is not supported: use UserAssigned with an identity that"
              + " has its roles");
    }
    if (spec.vmExtensions != null && !spec.vmExtensions.isEmpty()) {
      return Optional.of("spec.vmExtensions is not supported: leave it out");
    }
    if (!empty(spec.virtualMachineScaleSetID)) {
      return Optional.of("spec.virtualMachineScaleSetID is not supported: leave it out");
    }
    if (spec.osDisk != null
        && spec.osDisk.managedDisk != null
        && spec.osDisk.managedDisk.securityProfile != null) {
      return Optional.of("spec.osDisk.managedDisk.securityProfile is not supported: leave it out");
    }
    if (spec.dataDisks != null
        && spec.dataDisks.stream()
            .anyMatch(
                disk -> disk.managedDisk != null && disk.managedDisk.securityProfile != null)) {
      return Optional.of(
          "spec.dataDisks[].managedDisk.securityProfile is not supported: leave it out");
    }
    return Optional.empty();
  }

  private static boolean empty(String value) {
    return value == null || value.isEmpty();
  }

  private static Optional<Refusal> refuse(String message) {
    return Optional.of(new Refusal(AzureConditions.NETWORK, REASON, message));
  }
}
