package io.clusterapi.azure;

import io.clusterapi.azure.cloud.ArmCalls;
import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.provider.contract.ProviderFixture;
import io.clusterapi.provider.part.Account;
import java.util.List;

/**
 * Creates what the controllers inside a cluster create in a resource group. Returns the
 * identifiers.
 */
public record WorkloadResources(ArmCalls calls, Account account, String group) {
  /** All goes with the group, except for a disk in another group. */
  public ProviderFixture.Planted plant() {
    WorkloadResources other = new WorkloadResources(calls, account, "unrelated");
    return new ProviderFixture.Planted(
        List.of(address(), balancer("{}"), disk()),
        List.of(),
        List.of(other.createGroup(), other.disk()));
  }

  String createGroup() {
    return put(
        ArmType.GROUP,
        ArmType.GROUP.id(AzureFixture.SUBSCRIPTION, group, ""),
        "{\"location\":\"westeurope\"}");
  }

  String address() {
    return put(
        ArmType.PUBLIC_ADDRESS,
        ArmType.PUBLIC_ADDRESS.id(AzureFixture.SUBSCRIPTION, group, "kubernetes-a1b2"),
        """
        {"location":"westeurope","sku":{"name":"Standard"},"tags":{"k8s-azure-service":"shop/web"},
         "properties":{"publicIPAllocationMethod":"Static"}}
        """);
  }

  String balancerIn(String subnet) {
    return balancer(
        "{\"frontendIPConfigurations\":[{\"name\":\"a\",\"properties\":{\"subnet\":{\"id\":\"%s\"}}}]}"
            .formatted(subnet));
  }

  private String balancer(String properties) {
    return put(
        ArmType.LOAD_BALANCER,
        ArmType.LOAD_BALANCER.id(AzureFixture.SUBSCRIPTION, group, "kubernetes-internal"),
        "{\"location\":\"westeurope\",\"sku\":{\"name\":\"Standard\"},\"properties\":%s}"
            .formatted(properties));
  }

  String disk() {
    return put(
        ArmType.MACHINE,
        ArmType.GROUP.id(AzureFixture.SUBSCRIPTION, group, "")
            + "/providers/Microsoft.Compute/disks/pvc-1",
        """
        {"location":"westeurope","properties":{"diskSizeGB":100,"creationData":{"createOption":"Empty"}},
         "tags":{"kubernetes.io-created-for-pvc-namespace":"shop","kubernetes.io-created-for-pvc-name":"data"}}
        """);
  }

  private String put(ArmType type, String id, String body) {
    AzureCalls.put(calls, account, type, id, body);
    return id;
  }
}
