package io.clusterapi.machine.planning.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.pool.PoolMachines;
import io.clusterapi.machine.planning.pool.PoolWorld;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Machine;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A second Machine names the host of another, as after a restore or a copied manifest. */
class DuplicateMachinesTest {
  private final PoolWorld pool = new PoolWorld(1);
  private final World world = pool.world;

  @Test
  void aPoolAdoptsNoSecondMachineOfAnInstance() {
    Machine original = settledPoolMachine();
    declareCopy(original, "z-copy", copy -> copy.getMetadata().setOwnerReferences(List.of()));
    waitOutTheGrace();
    assertThat(Objects.controller(world.machine("z-copy"))).isEmpty();

    world.delete(world.machine("z-copy"));
    pool.settle();

    assertUntouched(original);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a-copy", "z-copy"})
  void aPoolRemovesItsYoungerMachineAndKeepsTheInstance(String name) {
    Machine original = settledPoolMachine();
    declareCopy(original, name, _ -> {});

    waitOutTheGrace();

    assertUntouched(original);
  }

  @Test
  void theMachineOfAnEarlierPoolOfTheSameNameLeavesAlone() {
    Machine original = settledPoolMachine();
    declareCopy(
        original,
        "a-copy",
        copy -> copy.getMetadata().getOwnerReferences().getFirst().setUid("earlier"));
    pool.settle();

    world.delete(world.machine("a-copy"));
    pool.settle();

    assertUntouched(original);
  }

  @Test
  void aDeletedPoolDrainsASharedInstanceOnce() {
    declareCopy(settledPoolMachine(), "a-copy", _ -> {});

    world.delete(pool.pool());
    pool.settle();

    assertThat(world.machines()).isEmpty();
    assertThat(world.story).filteredOn(line -> line.endsWith(NodeDrain.PODS)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"alone", "no-such-host"})
  void theCopyOfAnyOtherMachineLeavesItsHostAndNode(String host) {
    world.apply(World.standalone("alone"));
    pool.settle();
    declareCopy(
        world.machine("alone"),
        "a-copy",
        copy -> {
          copy.getMetadata().setAnnotations(null);
          copy.getSpec().bootstrap.configRef = null;
          copy.getSpec().infrastructureRef.name = host;
        });
    pool.settle();

    world.delete(world.machine("a-copy"));
    pool.settle();

    assertThat(world.cluster.named(Machine.class, "a-copy")).isEmpty();
    assertNothingWasTakenDown();
  }

  private Machine settledPoolMachine() {
    pool.settle();
    return world.machines().getFirst();
  }

  private void declareCopy(Machine original, String name, Consumer<Machine> edit) {
    world.cluster.advance(Duration.ofSeconds(5));
    Machine copy = Mapper.copy(original, Machine.class);
    copy.getMetadata().setName(name);
    copy.getMetadata().setUid("uid-" + name);
    copy.setStatus(null);
    edit.accept(copy);
    world.apply(copy);
  }

  private void waitOutTheGrace() {
    pool.settle();
    world.cluster.advance(PoolMachines.MISSING_GRACE);
    world.wake();
    pool.settle();
  }

  private void assertUntouched(Machine original) {
    assertThat(pool.instances).containsOnlyKeys(original.getSpec().providerID);
    assertThat(world.machines())
        .extracting(machine -> machine.getMetadata().getUid())
        .containsExactly(original.getMetadata().getUid());
    assertNothingWasTakenDown();
  }

  private void assertNothingWasTakenDown() {
    assertThat(world.story)
        .noneMatch(line ->
            line.endsWith(NodeDrain.PODS)
                || line.endsWith(MachineDeletion.DELETE_NODE)
                || line.startsWith("deprovision"));
  }
}
