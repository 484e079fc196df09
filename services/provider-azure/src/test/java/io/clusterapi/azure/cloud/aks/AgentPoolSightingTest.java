package io.clusterapi.azure.cloud.aks;

import static io.clusterapi.azure.aks.AksFixture.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.azure.aks.AksFixture;
import io.clusterapi.azure.planning.aks.AgentPool;
import io.clusterapi.azure.planning.aks.AgentPoolState;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** States of the real AKS that pass too quickly in the simulator. */
class AgentPoolSightingTest {
  private static final String ID = AksFixture.CLUSTER_ID + "/agentPools/work";
  private static final String RESTING =
      "provisioningState: Succeeded, currentOrchestratorVersion: 1.34.1, ";
  private static final AgentPool WANTED =
      new AgentPool(ID, yaml("properties: {}"), 2, false, "1.35.0", List.of(), List.of());

  private static FoundAgentPool found(String cluster, String pool) {
    return FoundAgentPool.in(
            yaml(
                "properties: {provisioningState: %s, agentPoolProfiles: [{name: work, %s}]}"
                    .formatted(cluster, pool)),
            ID)
        .orElseThrow()
        .with(
            List.of(
                yaml("name: coming"),
                yaml(
                    "{name: a, properties: {resourceId: /subscriptions/s/resourcegroups/MC_A/providers/microsoft.compute/virtualmachinescalesets/set/virtualmachines/7}}")));
  }

  private static Sighting judge(FoundAgentPool found, Map<String, String> known, String operation) {
    PartWatchRequest part =
        new PartWatchRequest(
            AksFixture.LOGIN,
            "",
            "",
            "",
            ID,
            PartPhase.PENDING,
            known,
            WANTED.toPart().parameters(),
            Map.of(),
            0,
            "");
    return new AgentPoolSighting(part, found, yaml("{" + operation + "}")).judge();
  }

  private static AgentPoolState state(Sighting seen) {
    return AgentPoolState.of(seen.attributes()).orElseThrow();
  }

  @Test
  void aPoolWaitsForItsClusterAndForItsOwnOperation() {
    assertThat(judge(found("Upgrading", RESTING), Map.of(), "").drifted()).isFalse();
    assertThat(judge(found("Succeeded", RESTING), Map.of(), "status: InProgress").drifted())
        .isFalse();
    assertThat(
            judge(
                    found("Failed", RESTING),
                    Map.of(),
                    "status: Succeeded, error: {code: NotLatestOperation}")
                .drifted())
        .isTrue();
  }

  @Test
  void theMachinesDecideWhenTheCountLags() {
    AgentPoolState state =
        state(
            judge(found("Succeeded", RESTING + "enableAutoScaling: true, count: 3"), Map.of(), ""));

    assertThat(state.count()).isOne();
    assertThat(state.members().getFirst().providerId())
        .isEqualTo(
            "azure:///subscriptions/s/resourceGroups/mc_a/providers/Microsoft.Compute/virtualMachineScaleSets/set/virtualMachines/7");
  }

  @Test
  void aVersionCountsOnlyAfterItsUpgrade() {
    Map<String, String> before = judge(found("Succeeded", RESTING), Map.of(), "").attributes();

    AgentPoolState state =
        state(
            judge(
                found(
                    "Succeeded",
                    "provisioningState: Upgrading, currentOrchestratorVersion: 1.35.0"),
                before,
                ""));

    assertThat(state.version()).isEqualTo("1.34.1");
    assertThat(state.upgrading()).isTrue();
  }

  @Test
  void theSizeGoesBeforeTheVersionAndAWriteWithoutEffectPauses() {
    FoundAgentPool found = found("Succeeded", RESTING + "count: 1");
    FoundAgentPool.Step step = found.next(WANTED, List.of()).orElseThrow();
    assertThat(step.body().toString()).doesNotContain("1.35.0");

    Sighting first =
        judge(found, Map.of(AgentPoolSighting.SENT, step.digest()), "status: Succeeded");

    assertThat(first.drifted()).isFalse();
    assertThat(judge(found, first.attributes(), "").drifted()).isTrue();
  }
}
