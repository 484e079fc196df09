package io.clusterapi.machine.planning.machine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.InfraMachineObserved;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.machine.planning.World;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** MAAS gives a released host to the next Machine, while the deletion of the first goes on. */
class ReusedHostTest {
  private static final String HOST = "aws:///first";

  private final World world = new World();

  @BeforeEach
  void runTheFirstMachine() {
    world.apply(World.standalone("first"));
    world.settle();
    world.stalled.add(MachineDeletion.DELETE_NODE);
  }

  @Test
  void theDeletionNamesTheNodeFromBeforeTheRelease() throws JsonProcessingException {
    register("own", "boot-1");
    world.delete(world.machine("first"));
    world.reconcile();
    register("own", "boot-2");
    runUntilTheRelease();

    register("of-the-next", "boot-3");
    world.settle();

    JsonNode request = Mapper.json().readTree(nodeDeletions().getFirst().intent().request());
    assertThat(request.path("uid").asText()).isEqualTo("own");
    assertThat(request.path("bootID").asText()).isEqualTo("boot-2");
  }

  @Test
  void aNodeThatAppearsAfterTheReleaseIsDeleted() {
    releaseWithoutANode();

    register("late", "boot-1");
    world.settle();

    assertThat(nodeDeletions()).hasSize(1);
  }

  @Test
  void suchANodeStaysUntouchedIfTheNextMachineHasTheHost() {
    releaseWithoutANode();
    world.apply(World.standalone("next"));
    report("next", false);
    world.cluster.reconcile();

    register("of-the-next", "boot-2");
    world.hostGone("first");
    world.bootstrapGone("first");
    world.reconcile();

    assertThat(world.cluster.named(Machine.class, "first")).isEmpty();
    assertThat(world.story)
        .noneMatch(
            line -> line.endsWith(NodeDrain.PODS) || line.endsWith(MachineDeletion.DELETE_NODE));
  }

  @ParameterizedTest
  @CsvSource({"first,next,true", "first,next,false", "next,first,true"})
  void aDeadMachineLeavesTheNodeToTheMachineThatHasItsHost(
      String dead, String alive, boolean lossReported) {
    shareTheHost();
    report(dead, lossReported);
    world.settle();
    assertThat(Conditions.isTrue(world.machine(dead).getStatus().conditions, "NodeReady"))
        .isFalse();
    assertThat(Conditions.isTrue(world.machine(alive).getStatus().conditions, "NodeReady"))
        .isTrue();

    assertDeletedWithoutItsNode(dead);
  }

  @Test
  void theMachineThatHasTheHostDrainsAndDeletesTheNode() {
    shareTheHost();
    report("first", true);
    world.delete(world.machine("next"));
    world.settle();

    assertThat(world.story).anyMatch(line -> line.endsWith(NodeDrain.PODS));
    assertThat(world.cluster.operations(world.machine("next").getMetadata().getUid()))
        .anyMatch(operation -> operation.intent().type().equals(MachineDeletion.DELETE_NODE));
  }

  /** On AWS, the next instance with the same address gets the same Node name. */
  @Test
  void aDeadMachineLeavesANewNodeOfTheSameNameThatHasNoProviderIdYet() {
    report("first", true);
    world.nodeWithoutProvider("node-first");

    assertDeletedWithoutItsNode("first");
  }

  private void assertDeletedWithoutItsNode(String name) {
    world.delete(world.machine(name));
    world.settle();
    assertThat(world.story)
        .noneMatch(
            line -> line.endsWith(NodeDrain.PODS) || line.endsWith(MachineDeletion.DELETE_NODE));
    assertThat(world.cluster.named(Machine.class, name)).isEmpty();
  }

  private void shareTheHost() {
    world.cluster.advance(Duration.ofMinutes(10));
    world.apply(World.standalone("next"));

    world.settle();
    world.retract(NodeObserved.class, "Node", "node-next");
    report("next", false);
    register("of-the-next", "boot-2");
    Machine next = Mapper.copy(world.machine("next"), Machine.class);
    next.getStatus().nodeRef = null;
    world.cluster.put(next);
    world.settle();
  }

  private void report(String machine, boolean lost) {
    Condition ready =
        Condition.newBuilder()
            .setType("Ready")
            .setStatus(lost ? ConditionStatus.FALSE : ConditionStatus.TRUE)
            .setReason(lost ? "MachineNotFound" : "Ready")
            .setLastTransitionTime(Instant.EPOCH)
            .build();
    world.publish(
        InfraMachineObserved.newBuilder()
            .setMeta(World.meta("AWSMachine", machine, "uid-host-" + machine, null))
            .setProvider("aws")
            .setMachine(machine)
            .setProvisioned(true)
            .setProviderId(HOST)
            .setConditions(List.of(ready))
            .build());
  }

  private void releaseWithoutANode() {
    world.retract(NodeObserved.class, "Node", "node-first");
    world.delete(world.machine("first"));
    runUntilTheRelease();
  }

  private void runUntilTheRelease() {
    Random random = new Random(1);
    for (world.reconcile(); !world.story.contains("deprovision first"); world.reconcile()) {
      world.answer(random);
    }
  }

  private void register(String uid, String bootId) {
    world.publish(
        NodeObserved.newBuilder()
            .setMeta(World.meta("Node", "node-first", uid, null))
            .setProviderId(HOST)
            .setNodeInfo(Map.of("bootID", bootId))
            .setReady(ConditionStatus.TRUE)
            .build());
  }

  private List<OperationState> nodeDeletions() {
    return world.cluster.operations(world.machine("first").getMetadata().getUid()).stream()
        .filter(operation -> operation.intent().type().equals(MachineDeletion.DELETE_NODE))
        .toList();
  }
}
