package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.events.PoolInstance;
import io.clusterapi.model.infrastructure.azure.AzureMachinePool;
import io.clusterapi.model.infrastructure.azure.AzureMachinePoolMachine;
import io.clusterapi.provider.contract.PoolContract;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class AzurePoolTest extends PoolContract<AzureFixture> {
  private static final String SET =
      ArmType.SCALE_SET.id(AzureFixture.SUBSCRIPTION, "demo", "workers");
  private static final String PROFILE = "/properties/virtualMachineProfile";

  AzurePoolTest() {
    super(new AzureFixture());
  }

  @Test
  void anAutoscalerKeepsItsSizeAndGetsTheLatestToken() {
    ProviderRun run = cluster();
    PoolRun pool = new PoolRun(run, fixture.declarePool("workers"));
    pool.change(request -> request.setAutoscaled(true));
    pool.start(1);
    pool.untilRunning(1);

    changeFromOutside(run, set -> set.withObject("/sku").put("capacity", 2));
    pool.untilRunning(2);
    pool.bootstrap("data-1", "first");
    run.until("the model has the new token", () -> scaleSet().toString().contains("data-1"));
    pool.release(pool.ids().getFirst());
    assertThat(pool.report().orElseThrow().getCapacity()).isEqualTo(2);
    pool.untilRunning(2);

    assertThat(pool.outdated()).isEmpty();
    assertThat(pool.started()).isEqualTo(3);
    assertThat(scaleSet().path("tags").toString()).doesNotContain("size-to-restore");
  }

  @Test
  void aNewModelOutdatesTheInstancesAndKeepsWhatOthersAdded() {
    ProviderRun run = cluster();
    PoolRun pool = new PoolRun(run, fixture.declarePool("workers"));
    run.until(
        "azure.json precedes the bootstrap data",
        () -> fixture.secrets().all.containsKey("default/workers-azure-json"));
    pool.change(request -> request.setFailureDomains(List.of("2", "1")));
    pool.start(2);
    pool.untilRunning(2);
    assertThat(pool.instances()).extracting(PoolInstance::getFailureDomain).contains("1", "2");
    String address =
        PROFILE
            + "/networkProfile/networkInterfaceConfigurations/0/properties/ipConfigurations/0/properties";
    String balancer = run.clusterParts().get("load-balancer-apiserver").id();
    JsonNode pools =
        AzureCalls.get(fixture.calls(), AzureFixture.ACCOUNT, ArmType.LOAD_BALANCER, balancer)
            .at("/properties/backendAddressPools");
    pools.forEach(one -> ((ObjectNode) one).retain("id"));
    changeFromOutside(
        run, set -> set.withObject(address).set("loadBalancerBackendAddressPools", pools));

    pool.edit(AzureMachinePool.class, next -> next.getSpec().template.osDisk.diskSizeGB = 64);
    run.until("both are outdated", () -> pool.outdated().size() == 2);

    assertThat(scaleSet().at(PROFILE + "/storageProfile/osDisk/diskSizeGB").asInt()).isEqualTo(64);
    assertThat(scaleSet().at(address + "/loadBalancerBackendAddressPools")).isEqualTo(pools);
    assertThat(run.snapshot().list(AzureMachinePoolMachine.class))
        .noneMatch(view -> view.getStatus().latestModelApplied)
        .extracting(view -> view.getSpec().providerID)
        .containsExactlyInAnyOrderElementsOf(pool.ids());
    pool.delete();
    assertThat(run.snapshot().list(AzureMachinePoolMachine.class)).isEmpty();
    run.until(
        "its azure.json is gone",
        () -> !fixture.secrets().all.containsKey("default/workers-azure-json"));
  }

  @Test
  void aRefusedModelOutdatesNothingAndStopsNoRelease() {
    ProviderRun run = cluster();
    PoolRun pool = new PoolRun(run, fixture.declarePool("workers"));
    pool.start(2);
    pool.untilRunning(2);

    pool.edit(AzureMachinePool.class, next -> next.getSpec().template.vmSize = "Standard_None");
    pool.untilSaid(
        "spec.template.vmSize Standard_None: the region westeurope does not offer this VM size");
    pool.release(pool.ids().getFirst());

    pool.edit(AzureMachinePool.class, next -> next.getSpec().template.vmSize = "Standard_D2s_v3");
    pool.change(request -> request.getLaunch().setVersion("v1.99.0"));
    pool.untilSaid("GalleryImageNotFound");
    assertThat(pool.outdated()).isEmpty();
    pool.release(pool.ids().getFirst());
    assertThat(pool.started()).isEqualTo(2);
  }

  @Test
  void aReleaseEndsNoInstanceOfAnotherPool() {
    ProviderRun run = cluster();
    PoolRun other = new PoolRun(run, fixture.declarePool("other"));
    other.start(1);
    other.untilRunning(1);
    PoolRun pool = new PoolRun(run, fixture.declarePool("workers"));
    pool.change(request -> request.setReleased(other.ids()));
    pool.start(1);
    pool.untilRunning(1);
    pool.untilApplied();

    assertThat(run.surroundings().judge().hosts()).isEqualTo(2);
  }

  private ObjectNode scaleSet() {
    return AzureCalls.get(fixture.calls(), AzureFixture.ACCOUNT, ArmType.SCALE_SET, SET);
  }

  private void changeFromOutside(ProviderRun run, Consumer<ObjectNode> change) {
    untilAtRest(run);
    ObjectNode set = scaleSet();
    change.accept(set);
    AzureCalls.put(fixture.calls(), AzureFixture.ACCOUNT, ArmType.SCALE_SET, SET, set.toString());
    untilAtRest(run);
  }

  private void untilAtRest(ProviderRun run) {
    run.until(
        "the scale set is at rest",
        () -> scaleSet().at("/properties/provisioningState").asText().equals("Succeeded"));
  }
}
