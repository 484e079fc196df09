package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.PartKeys;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.Previews;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.service.DeletionPreview;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The load balancers and volumes that the controllers inside a cluster make. */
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

  @ParameterizedTest
  @CsvSource({"false, true", "yes, true", "true, false"})
  void aVolumeKeepsOnlyItselfAndItsGroupUnlessTheUserConsents(String consent, boolean kept) {
    ProviderRun run = run(fixture.declared().toArray(HasMetadata[]::new));
    run.create();
    WorkloadResources group = new WorkloadResources(fixture.calls(), AzureFixture.ACCOUNT, "demo");
    group.balancerIn(run.clusterParts().get(PartKeys.subnet("all")).id());
    group.address();
    List<String> volumes =
        List.of(
            group.disk(), group.diskWithoutTags(), run.clusterParts().get(PartKeys.KEY_GROUP).id());
    WorkloadResources.consent(run, run.clusterObject(), consent);

    DeletionPreview preview = Previews.deleteAsPreviewed(run);

    List<String> left = kept ? volumes : List.of();
    assertThat(live()).map(LedgerEntry::id).containsExactlyInAnyOrderElementsOf(left);
    assertThat(Previews.ids(preview.remaining())).containsExactlyInAnyOrderElementsOf(left);
  }

  @Test
  void aGroupThatCannotBeListedIsNotDeleted() {
    ProviderRun run = provisioned(fixture.declared().toArray(HasMetadata[]::new));
    List<LedgerEntry> before = live();
    faults(fault("resources:GET resources", Fault.Kind.ERROR, 1, 0));

    run.deleteCluster();

    untilSaid(run, "cannot tell whether", "contains volumes");
    assertThat(live()).isEqualTo(before);
  }
}
