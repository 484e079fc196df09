package io.clusterapi.azure;

import io.clusterapi.azure.cloud.ArmCalls;
import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.provider.contract.ProviderFixture;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.part.Account;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/**
 * Creates what the controllers inside a cluster create in a resource group. Returns the
 * identifiers.
 */
public record WorkloadResources(ArmCalls calls, Account account, String group) {
  /** The disk keeps its group. */
  ProviderFixture.Planted plant() {
    return new ProviderFixture.Planted(
        List.of(address(), balancer("{}")),
        List.of(disk(), ArmType.GROUP.id(AzureFixture.SUBSCRIPTION, group, "")),
        plantUnrelated());
  }

  /** All goes with the group, since the user has consented. */
  public ProviderFixture.Planted plantWithConsent(ProviderRun run, HasMetadata owner) {
    consent(run, owner, "true");
    return new ProviderFixture.Planted(
        List.of(address(), balancer("{}"), disk()), List.of(), plantUnrelated());
  }

  public static void consent(ProviderRun run, HasMetadata owner, String value) {
    run.edit(
        owner,
        next ->
            next.setMetadata(
                next.getMetadata()
                    .edit()
                    .addToAnnotations("azure.clusterapi.io/delete-volumes", value)
                    .build()));
  }

  private List<String> plantUnrelated() {
    WorkloadResources other = new WorkloadResources(calls, account, "unrelated");
    return List.of(other.createGroup(), other.disk());
  }

  /** The disk of a statically provisioned volume. */
  String diskWithoutTags() {
    return put(
        ArmType.DISK,
        ArmType.DISK.id(AzureFixture.SUBSCRIPTION, group, "orders"),
        """
        {"location":"westeurope","properties":{"diskSizeGB":10,"creationData":{"createOption":"Empty"}}}
        """);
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

  public String disk() {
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
