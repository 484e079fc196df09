package io.clusterapi.machine.planning.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineDeploymentSpec;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No Machine can join while etcd is restored, so a rollout must not take a worker away. */
class RolloutDuringRestoreTest {
  private final World world = new World();

  @ParameterizedTest
  @CsvSource({"1,0", "0,1", "1,1", "0,3"})
  void theWorkersStayUntilTheRestoreHasEnded(int surge, int unavailable) {
    List<String> before = startRestore(surge, unavailable);

    edit(spec -> spec.template.spec.infrastructureRef.name = "larger");
    assertThat(staying()).isEqualTo(before);

    world.publish(world.restoreEtcd(false));
    world.reactUntilQuiet();
    assertThat(staying()).hasSize(3).doesNotContainAnyElementsOf(before);
  }

  @Test
  void theRolloutNamesTheRestoreWhileItWaits() {
    startRestore(0, 1);

    edit(spec -> spec.template.spec.infrastructureRef.name = "larger");

    assertThat(Conditions.message(world.deployment().getStatus().conditions, "RollingOut"))
        .matches("(?s)Waiting for EtcdRestore \\S+ to finish.*");

    world.publish(world.restoreEtcd(false));
    world.reactUntilQuiet();

    assertThat(Conditions.message(world.deployment().getStatus().conditions, "RollingOut"))
        .doesNotContain("EtcdRestore");
  }

  @Test
  void aUserStillScalesDownWithoutARollout() {
    startRestore(1, 0);

    edit(spec -> spec.replicas = 1);

    assertThat(staying()).hasSize(1);
  }

  private List<String> startRestore(int surge, int unavailable) {
    world.apply(World.deployment(3, World.rolling(surge, unavailable)));
    world.reactUntilQuiet();
    assertThat(staying()).hasSize(3);
    world.publish(world.restoreEtcd(true));
    return staying();
  }

  private void edit(Consumer<MachineDeploymentSpec> change) {
    MachineDeployment next = Mapper.copy(world.deployment(), MachineDeployment.class);
    change.accept(next.getSpec());
    world.apply(next);
    world.reactUntilQuiet();
  }

  private List<String> staying() {
    return world.machines().stream()
        .filter(machine -> !Objects.isDeleting(machine))
        .map(machine -> machine.getMetadata().getName())
        .toList();
  }
}
