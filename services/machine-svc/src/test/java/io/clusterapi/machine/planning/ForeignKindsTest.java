package io.clusterapi.machine.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.BootstrapObserved;
import io.clusterapi.events.InfraMachineObserved;
import io.clusterapi.model.core.Machine;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A Machine whose host and configuration are served by bridge-svc. */
class ForeignKindsTest extends MachineFixture {
  @BeforeEach
  void declare() {
    Machine machine = World.standalone("m");
    machine.getSpec().infrastructureRef.kind = "ToyMachine";
    machine.getSpec().bootstrap.configRef.kind = "ToyConfig";
    world.cluster.put(machine);
  }

  @Test
  void aMissingBridgeIsNamed() {
    assertThat(world.cluster.reconcile().transition().commands()).isEmpty();
    assertThat(message("InfrastructureReady")).contains("ToyMachine", "bridge-svc");
    assertThat(message("BootstrapConfigReady")).contains("ToyConfig", "bridge-svc");
  }

  /** The bridge deletes each object when it sees these reasons. */
  @Test
  void theDeletionWaitsForEachRecordAndSendsNoCommand() {
    world.cluster.publish(
        BootstrapObserved.newBuilder().setMeta(World.meta("ToyConfig", "m", "c", null)).build());
    world.cluster.publish(
        InfraMachineObserved.newBuilder()
            .setMeta(World.meta("ToyMachine", "m", "h", null))
            .setProvider("bridge")
            .setMachine("m")
            .build());
    world.cluster.reconcile();
    world.cluster.delete(machine());

    assertThat(world.cluster.reconcile().transition().commands()).isEmpty();
    assertThat(reason("Deleting")).isEqualTo("WaitingForInfrastructureDeletion");
    world.cluster.retract(InfraMachineObserved.class, "ToyMachine", "m");
    assertThat(world.cluster.reconcile().transition().commands()).isEmpty();
    assertThat(reason("Deleting")).isEqualTo("WaitingForBootstrapDeletion");
    world.cluster.retract(BootstrapObserved.class, "ToyConfig", "m");
    world.cluster.reconcile();
    assertThat(world.cluster.all(Machine.class)).isEmpty();
  }
}
