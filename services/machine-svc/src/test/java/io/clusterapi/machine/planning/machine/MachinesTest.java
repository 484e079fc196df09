package io.clusterapi.machine.planning.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.conditions.Aggregate;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Fault;
import io.clusterapi.model.conditions.RollingOut;
import io.clusterapi.model.conditions.Source;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineStatus;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MachinesTest {
  private static final List<String> STATUSES = List.of("True", "True", "False", "Unknown");

  @Test
  void groupsGiveTheConditionsThatSingleMachinesGive() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      int messages = 1 + random.nextInt(5);
      List<Machine> machines =
          IntStream.rangeClosed(0, random.nextInt(40))
              .mapToObj(number -> machine("m-" + number, messages, random))
              .toList();
      List<Source> single = machines.stream().map(MachinesTest::source).toList();
      Machines grouped = Machines.of(machines);

      assertThat(Aggregate.of("Ready").condition("All", grouped.sources()))
          .as("seed %d", seed)
          .isEqualTo(Aggregate.of("Ready").condition("All", single));
      assertThat(RollingOut.ofMachines(grouped.sources()))
          .as("seed %d", seed)
          .isEqualTo(RollingOut.ofMachines(single));
      assertThat(MachineFaults.among(grouped))
          .as("seed %d", seed)
          .isEqualTo(Fault.ofMachines(single.stream()));
      assertThat(grouped.firstNames(5))
          .isEqualTo(single.stream().map(Source::name).sorted().limit(5).toList());
    }
  }

  private static Machine machine(String name, int messages, Random random) {
    Machine machine = World.standalone(name);
    if (random.nextInt(10) == 0) {
      Objects.setLabel(machine, Labels.CONTROL_PLANE, "");
    }
    machine.setStatus(new MachineStatus());
    String message = "message " + random.nextInt(messages);
    String status = STATUSES.get(random.nextInt(STATUSES.size()));
    machine.getStatus().conditions =
        Stream.of("Ready", "UpToDate", Fault.TYPE)
            .filter(_ -> random.nextInt(8) > 0)
            .map(type -> Conditions.of(type, status, "Reason", message))
            .toList();
    return machine;
  }

  private static Source source(Machine machine) {
    return new Source(
        "Machine",
        machine.getMetadata().getName(),
        MachineController.isControlPlane(machine),
        machine.getStatus().conditions);
  }
}
