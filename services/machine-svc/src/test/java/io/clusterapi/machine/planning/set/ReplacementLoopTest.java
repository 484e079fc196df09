package io.clusterapi.machine.planning.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.machine.planning.World;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Replacements;
import io.clusterapi.model.core.MachineHealthCheck;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ordinary repairs are no loop. EndlessWaitTest runs a real one. */
class ReplacementLoopTest {
  private static final String NOT_READY =
      """
      "checks":{"unhealthyNodeConditions":[{"type":"Ready","status":"False","timeoutSeconds":300}]}\
      """;

  private final World world = new World();

  @BeforeEach
  void checked() {
    world.cluster.publish(
        WorkloadObserved.newBuilder()
            .setMeta(World.meta("Cluster", World.CLUSTER, World.CLUSTER_UID, null))
            .setConnected(true)
            .setLastProbeSuccess(world.cluster.now())
            .build());
    world.cluster(null, DeletionStage.NONE, true);
    world.cluster.put(RemediationTest.check(NOT_READY));
  }

  @Test
  void aReplacementThatHasWorkedAndFailsLaterIsNoLoop() {
    MachineHealthCheck other = RemediationTest.check(NOT_READY);
    other.getMetadata().setName("other");
    world.cluster.put(other);
    world.cluster.put(World.deployment(1, "null"));
    world.settle();

    for (int round = 0; round < 4; round++) {
      failAll();
    }
  }

  @Test
  void machinesThatFailTogetherAreNoLoop() {
    world.cluster.put(World.deployment(30, "null"));
    world.settle();

    failAll();
  }

  private void failAll() {
    List<String> sick = names();
    sick.forEach(name -> world.nodeReady(name, false));
    world.settle();
    world.cluster.advance(Duration.ofSeconds(300));
    world.settle(
        new Random(1),
        () ->
            assertThat(world.cluster.all(MachineHealthCheck.class))
                .noneMatch(
                    check -> Conditions.has(check.getStatus().conditions, Replacements.TYPE)));
    assertThat(names()).hasSameSizeAs(sick).doesNotContainAnyElementsOf(sick);
  }

  private List<String> names() {
    return world.machines().stream().map(machine -> machine.getMetadata().getName()).toList();
  }
}
