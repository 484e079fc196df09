package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.PartKeys;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.Previews;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.service.DeletionPreview;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The load balancers that the cloud controllers inside a cluster make for Services. */
class ServiceBalancersTest extends OnSimulator<AzureFixture> {
  ServiceBalancersTest() {
    super(new AzureFixture());
  }

  /** Its address is in a subnet, which Azure does not delete while it is in use. */
  @Test
  void anInternalLoadBalancerDoesNotPreventTheClustersDeletion() {
    ProviderRun run = provisioned(fixture.declared().toArray(HasMetadata[]::new));
    String subnet = run.clusterParts().get(PartKeys.subnet("all")).id();
    AzureCalls.put(
        fixture.calls(),
        AzureFixture.ACCOUNT,
        ArmType.LOAD_BALANCER,
        ArmType.LOAD_BALANCER.id(AzureFixture.SUBSCRIPTION, "demo", "kubernetes-internal"),
        """
        {"location":"westeurope","sku":{"name":"Standard"},"properties":{
          "frontendIPConfigurations":[{"name":"a","properties":{"subnet":{"id":"%s"}}}]}}
        """
            .formatted(subnet));

    run.deleteCluster();
    run.until("the cluster is gone", run::gone);

    assertThat(live()).isEmpty();
  }

  @Test
  void anExistingGroupKeepsTheResourcesOfWorkloadsAndThePreviewSaysSo() {
    ProviderRun run = run(fixture.declared().toArray(HasMetadata[]::new));
    WorkloadResources group = new WorkloadResources(fixture.calls(), AzureFixture.ACCOUNT, "demo");
    group.createGroup();
    run.create();
    List<String> left = List.of(group.address(), group.disk());

    DeletionPreview preview = Previews.deleteAsPreviewed(run);

    assertThat(Previews.ids(preview.remaining())).containsExactlyInAnyOrderElementsOf(left);
    assertThat(preview.remaining())
        .map(DeletionPreview.Entry::detail)
        .contains("of PersistentVolumeClaim shop/data");
  }

  @Test
  void aLoadBalancerThatBlocksTheDeletionInAnExistingGroupIsNamedWithItsRemoval() {
    ProviderRun run = run(fixture.declared().toArray(HasMetadata[]::new));
    WorkloadResources group = new WorkloadResources(fixture.calls(), AzureFixture.ACCOUNT, "demo");
    group.createGroup();
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    String balancer = group.balancerIn(run.clusterParts().get(PartKeys.subnet("all")).id());

    run.deleteCluster();

    untilSaid(run, "cloud controller manager", "az resource delete --ids " + balancer);
  }
}
