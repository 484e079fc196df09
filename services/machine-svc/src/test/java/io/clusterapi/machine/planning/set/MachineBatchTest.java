package io.clusterapi.machine.planning.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.machine.Machines;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MachineBatchTest {
  private final World world = new World();

  @Test
  void theNextMachinesAreMadeAsTheFirstGetTheirHosts() {
    world.apply(World.deployment(1_000_000, "null"));
    world.react();
    assertThat(world.machines()).hasSize(200);
    assertThat(Conditions.message(world.sets().getFirst().getStatus().conditions, "ScalingUp"))
        .contains("at most 200 Machines of a MachineSet");

    world
        .machines()
        .subList(0, 3)
        .forEach(machine -> world.hostReady(machine.getMetadata().getName()));
    world.react();

    assertThat(world.machines()).hasSize(203);
    assertThat(world.cluster.faults()).isEmpty();
  }

  @Test
  void allSetsOfAClusterShareItsLimits() {
    Machine starting = World.standalone("starting");
    Machine running = World.standalone("running");
    running.getSpec().providerID = "aws:///running";

    assertThat(MachineBatch.next(50, Machines.of(List.of()), copies(990, starting)))
        .isEqualTo(new MachineBatch(10, Optional.of(MachineBatch.Limit.STARTING_OF_CLUSTER)));
    assertThat(MachineBatch.next(50, Machines.of(List.of()), copies(7_500, running)))
        .isEqualTo(new MachineBatch(0, Optional.of(MachineBatch.Limit.MACHINES_OF_CLUSTER)));
    assertThat(MachineBatch.next(50, Machines.of(List.of()), copies(5_000, running)))
        .isEqualTo(new MachineBatch(50, Optional.empty()));
  }

  private static Machines copies(int count, Machine machine) {
    return Machines.of(Collections.nCopies(count, machine));
  }
}
