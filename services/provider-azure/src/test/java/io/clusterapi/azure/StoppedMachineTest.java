package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.PartKeys;
import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.model.infrastructure.azure.AzureMachine;
import io.clusterapi.model.infrastructure.azure.AzureMachineStatus;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Azure's lists have no power state, so the provider asks for it when a Node falls silent. */
class StoppedMachineTest extends OnSimulator<AzureFixture> {
  private static final String WORKER = "w-0";

  StoppedMachineTest() {
    super(new AzureFixture());
  }

  @Test
  void aDeallocatedMachineIsNotReadyUntilItRunsAgain() {
    ProviderRun run = run(fixture.declared().toArray(HasMetadata[]::new));
    run.create();
    reportNode(run, ConditionStatus.TRUE);
    run.during(Duration.ofMinutes(1));
    Set<String> parts = Set.copyOf(run.machineParts(WORKER).keySet());

    reportNode(run, ConditionStatus.UNKNOWN);
    run.during(Duration.ofMinutes(1));
    assertThat(status(run).ready).as("only the Node is broken").isTrue();

    act(run, "deallocate");
    run.during(Duration.ofMinutes(6));
    assertThat(status(run).ready).isFalse();
    assertThat(status(run).failureReason).isNull();
    assertThat(ready(run).getReason()).isEqualTo("VMStopped");
    assertThat(run.provisioned(WORKER)).isTrue();
    run.restart();
    run.during(Duration.ofMinutes(6));
    assertThat(ready(run).getReason()).isEqualTo("VMStopped");

    act(run, "start");
    reportNode(run, ConditionStatus.TRUE);
    run.tick();
    assertThat(status(run).ready).isTrue();
    assertThat(ready(run).getStatus()).isEqualTo(ConditionStatus.TRUE);
    assertThat(run.machineParts(WORKER)).as("nothing more is read").containsOnlyKeys(parts);

    act(run, "powerOff");
    reportNode(run, ConditionStatus.UNKNOWN);
    run.until("it is stopped again", () -> !status(run).ready);
    run.delete();
    assertThat(live()).isEmpty();
  }

  @Test
  void aDeletedMachineIsNotReady() {
    ProviderRun run = run(fixture.declared().toArray(HasMetadata[]::new));
    run.create();

    run.deleteBehindItsBack(
        run.machineObject(WORKER), run.machineParts(WORKER).get(PartKeys.KEY_MACHINE));
    reportNode(run, ConditionStatus.UNKNOWN);
    run.until("it is gone", () -> ready(run).getReason().equals("Deleted"));

    assertThat(status(run).ready).isFalse();
    assertThat(run.provisioned(WORKER)).isTrue();
    run.delete();
  }

  private void act(ProviderRun run, String action) {
    String machine = run.machineParts(WORKER).get(PartKeys.KEY_MACHINE).id();
    fixture
        .calls()
        .post(AzureFixture.ACCOUNT, ArmType.MACHINE, machine + "/" + action, null)
        .await()
        .indefinitely();
  }

  private static void reportNode(ProviderRun run, ConditionStatus ready) {
    run.joined(WORKER);
    Condition condition =
        Condition.newBuilder()
            .setType("NodeReady")
            .setStatus(ready)
            .setReason("Reported")
            .setLastTransitionTime(Instant.EPOCH)
            .build();
    run.snapshot()
        .publish(
            MachineObserved.newBuilder(
                    run.snapshot().view(MachineObserved.class, "Machine", WORKER).orElseThrow())
                .setConditions(List.of(condition))
                .build());
  }

  private static Condition ready(ProviderRun run) {
    return run.machine(WORKER).getConditions().stream()
        .filter(condition -> condition.getType().equals("Ready"))
        .findFirst()
        .orElseThrow();
  }

  private static AzureMachineStatus status(ProviderRun run) {
    return run.object(AzureMachine.class, WORKER).getStatus();
  }
}
