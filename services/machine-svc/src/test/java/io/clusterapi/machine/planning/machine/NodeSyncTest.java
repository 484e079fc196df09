package io.clusterapi.machine.planning.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.InfraMachineObserved;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.loop.runtime.TestCluster.Reconciliation;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When a Node is written to for its Machine's labels. */
class NodeSyncTest {
  private static final String POOL = "node.cluster.x-k8s.io/pool";

  private final World world = new World();

  @Test
  void aNodeFollowsWhenALabelIsTakenOffItsMachine() {
    world.cluster.put(World.standalone("m"));
    world.settle();
    label("a");
    assertThat(synced(world.reconcile())).contains("\"" + POOL + "\":\"a\"");
    world.settle();
    label(null);
    assertThat(synced(world.reconcile())).doesNotContain(POOL);
    world.settle();
    assertThat(world.cluster.faults()).isEmpty();
  }

  @Test
  void aKeyWithoutASlashIsItsOwnDomain() {
    Machine machine = World.standalone("m");
    for (String key : List.of("owner.node.cluster.x-k8s.io", "anode.cluster.x-k8s.io", "plain")) {
      Objects.setLabel(machine, key, "label");
      machine.getMetadata().getAnnotations().put(key, "annotation");
    }
    Objects.setLabel(machine, "node-role.kubernetes.io", "role");
    world.cluster.put(machine);
    world.settle();
    register("uid-again", "aws:///m");
    assertThat(synced(world.reconcile()))
        .contains(
            "\"owner.node.cluster.x-k8s.io\":\"label\"",
            "\"owner.node.cluster.x-k8s.io\":\"annotation\"",
            "\"node-role.kubernetes.io\":\"role\"")
        .doesNotContain("anode", "plain");
  }

  /** It has the taint again that keeps Pods away, and none of its Machine's labels. */
  @Test
  void aNodeThatRegistersAgainIsWrittenToAgain() {
    world.cluster.put(World.standalone("m"));
    world.settle();
    register("uid-again", "aws:///m");
    assertThat(synced(world.reconcile())).contains("\"node-m\"");
    world.settle();
    register("uid-of-another", "aws:///another");
    assertThat(world.reconcile().begun()).isEmpty();
  }

  @Test
  void theNodesOfOldMachinesAreTaintedWhileADeploymentRollsOut() {
    world.cluster.put(World.deployment(2, "null"));
    world.settle();
    List<String> old = world.machines().stream().map(m -> m.getMetadata().getName()).toList();
    MachineDeployment deployment = world.deployment();
    deployment.getSpec().template.spec.version = "v1.35.3";
    world.cluster.put(deployment);
    Reconciliation result =
        world.cluster.reconcile(List.of(), List.of(world.deployment()), Set.of(), false);
    assertThat(result.transition().begin())
        .extracting(begun -> begun.intent().request())
        .hasSize(2)
        .allMatch(request -> request.contains("\"outdated\":true"))
        .allMatch(request -> old.stream().anyMatch(request::contains));
    // Back again: no Node is to be avoided.
    world.hear(result);
    deployment = world.deployment();
    deployment.getSpec().template.spec.version = "v1.34.0";
    world.cluster.put(deployment);
    assertThat(world.cluster.reconcile().transition().begin())
        .extracting(begun -> begun.intent().request())
        .noneMatch(request -> request.contains("outdated"));
  }

  @Test
  void aNodeThatTheCloudMayTakeAwayIsLabelled() {
    world.cluster.put(World.standalone("m"));
    world.settle();
    world.cluster.publish(
        InfraMachineObserved.newBuilder(
                world.cluster.view(InfraMachineObserved.class, "AWSMachine", "m").orElseThrow())
            .setInterruptible(true)
            .build());
    assertThat(synced(world.reconcile())).contains("\"cluster.x-k8s.io/interruptible\":\"\"");
  }

  private void register(String uid, String providerId) {
    world.cluster.publish(
        NodeObserved.newBuilder()
            .setMeta(World.meta("Node", "node-m", uid, null))
            .setProviderId(providerId)
            .setReady(ConditionStatus.TRUE)
            .build());
  }

  private void label(String pool) {
    Machine machine = Mapper.copy(world.machine("m"), Machine.class);
    Map<String, String> labels = new HashMap<>(Objects.labels(machine));
    if (pool == null) {
      labels.remove(POOL);
    } else {
      labels.put(POOL, pool);
    }
    machine.getMetadata().setLabels(labels);
    world.cluster.put(machine);
  }

  private static String synced(Reconciliation result) {
    assertThat(result.begun()).singleElement().asString().contains(NodeSync.OPERATION);
    return result.transition().begin().getFirst().intent().request();
  }
}
