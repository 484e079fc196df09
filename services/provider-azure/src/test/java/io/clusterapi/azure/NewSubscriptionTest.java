package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureMachine;
import io.clusterapi.model.infrastructure.azure.AzureMachineTemplate;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A subscription that has never used Azure and may not use every size: none in zone 3, and none of
 * the E series anywhere.
 */
class NewSubscriptionTest extends OnSimulator<AzureFixture> {
  private static final String SUBSCRIPTION = "00000000-0000-0000-0000-000000000011";

  NewSubscriptionTest() {
    super(new AzureFixture());
  }

  private HasMetadata[] declared(String size) {
    List<HasMetadata> declared = fixture.declared();
    ((AzureCluster) declared.get(1)).getSpec().subscriptionID = SUBSCRIPTION;
    ((AzureMachineTemplate) declared.get(2)).getSpec().template.spec.vmSize = size;
    return declared.toArray(HasMetadata[]::new);
  }

  @Test
  void aNewSubscriptionIsRegisteredForTheNeededServices() {
    ProviderRun run = provisioned(declared("Standard_D2s_v3"));

    assertThat(cloud.simulator().faults().calls())
        .containsEntry("network:POST register", 1)
        .containsEntry("compute:POST register", 1);
    assertThat(run.object(AzureCluster.class, AzureFixture.NAME).getStatus().failureDomains)
        .containsOnlyKeys("1", "2");
    run.delete();
  }

  @Test
  void anIdentityThatMayNotRegisterGetsInstructions() {
    ProviderRun run = run(declared("Standard_D2s_v3"));
    faults(
        new Fault(
            "*:POST register",
            Fault.Kind.ERROR,
            null,
            0,
            null,
            0,
            403,
            "AuthorizationFailed",
            null,
            null));

    untilSaid(run, "az provider register --namespace Microsoft.Network", SUBSCRIPTION);
    run.delete();
    assertThat(live()).isEmpty();
  }

  @Test
  void aForbiddenSizeIsNamed() {
    ProviderRun run = provisioned(declared("Standard_E2s_v3"));
    run.provision("worker-0", false, "");
    untilSaid(
        run,
        "spec.vmSize Standard_E2s_v3",
        "the subscription is not allowed to use this VM size in westeurope");

    run.provision("worker-1", false, "3");
    assertThat(run.machines()).contains("worker-1");
    run.delete();
    assertThat(live()).isEmpty();
  }

  @Test
  void aForbiddenZoneIsNamed() {
    ProviderRun run = provisioned(declared("Standard_D2s_v3"));
    run.provision("worker-0", false, "3");
    untilSaid(run, "spec.vmSize Standard_D2s_v3", "zone 3");
    assertThat(run.object(AzureMachine.class, "worker-0").getStatus().ready).isNotEqualTo(true);
    run.delete();
  }
}
