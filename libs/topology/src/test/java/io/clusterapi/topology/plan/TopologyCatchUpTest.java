package io.clusterapi.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.MachineDeployment;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class TopologyCatchUpTest {
  private static final String OLD = "v1.34.6";
  private static final String NEW = "v1.35.3";

  private final ExampleClass world = new ExampleClass();

  TopologyCatchUpTest() throws IOException {}

  @Test
  void groupsThatWaitForAnUpgradeGetTheirReplicasEvenIfItIsDeferred() {
    world.run();
    ObjectNode tree = Mapper.toTree(world.cluster);
    tree.withObject("/spec/topology").put("version", NEW);
    tree.withObject("/spec/topology/controlPlane").put("replicas", 3);
    tree.withObject("/spec/topology/workers/machineDeployments/0")
        .put("replicas", 5)
        .withObject("/metadata/annotations")
        .put(TopologyLabels.DEFER_UPGRADE, "");
    world.cluster = Mapper.fromTree(tree, Cluster.class);

    TopologyCatchUp catchUp = world.catchUp(List.of(member(OLD), worker(OLD)));

    assertThat(catchUp.advances()).isFalse();
    assertThat(describeGroups()).containsExactly("3 of " + OLD, "5 of " + OLD);
    assertThat(catchUp.findLosses()).hasSize(2).allMatch(TopologyCatchUp.Loss::replaced);
  }

  @Test
  void eachGroupGetsTheVersionThatItRunsAndAControlPlaneSkipsNoMinorVersion() {
    world.cluster.getSpec().topology.version = "v1.33.9";
    world.run();
    world.cluster.getSpec().topology.version = NEW;
    List<ObjectNode> machines = List.of(member(NEW), worker("v1.33.9"), worker(OLD));

    assertThat(world.catchUp(machines).advances()).isTrue();
    assertThat(world.catchUp(machines).advances()).isTrue();
    assertThat(world.catchUp(machines).advances()).isFalse();

    assertThat(describeGroups()).containsExactly("1 of " + NEW, "1 of " + OLD);
  }

  @Test
  void noGroupGetsAVersionThatTheTopologyDoesNotWant() {
    world.run();
    world.catchUp(List.of(member(NEW), worker(NEW)));

    assertThat(describeGroups()).containsExactly("1 of " + OLD, "1 of " + OLD);
  }

  @Test
  void aRemovedGroupStaysAndItsMachinesAreNamed() {
    world.run();
    world.cluster.getSpec().topology.workers = null;

    TopologyCatchUp catchUp = world.catchUp(List.of(member(OLD), worker(OLD)));

    assertThat(world.all(MachineDeployment.class)).hasSize(1);
    assertThat(catchUp.findLosses())
        .singleElement()
        .matches(loss -> !loss.replaced() && loss.machine().equals("worker-" + OLD));
  }

  @Test
  void aClusterThatWasReleasedWithItsOldVersionTakesTheOneThatItRuns() {
    world.run();
    world
        .stored(
            "KubeadmControlPlane",
            world.all(KubeadmControlPlane.class).getFirst().getMetadata().getName())
        .withObject("/status")
        .put("version", NEW);
    world.machineSet(world.all(MachineDeployment.class).getFirst(), NEW);
    world.cluster.getSpec().topology.version = NEW;

    world.apply();
    world.apply();

    assertThat(describeGroups()).containsExactly("1 of " + NEW, "1 of " + NEW);
  }

  private List<String> describeGroups() {
    var controlPlane = world.all(KubeadmControlPlane.class).getFirst().getSpec();
    var workers = world.all(MachineDeployment.class).getFirst().getSpec();
    return List.of(
        controlPlane.replicas + " of " + controlPlane.version,
        workers.replicas + " of " + workers.template.spec.version);
  }

  private static ObjectNode member(String version) {
    ObjectNode machine = Mapper.toTree(ExampleClass.controlPlaneMachine(version, true));
    machine.withObject("/metadata/labels").put(Groups.CONTROL_PLANE_LABEL, "");
    return machine;
  }

  private static ObjectNode worker(String version) {
    ObjectNode machine = Mapper.toTree(ExampleClass.controlPlaneMachine(version, true));
    machine.withObject("/metadata").put("name", "worker-" + version);
    machine.withObject("/metadata/labels").put(TopologyLabels.DEPLOYMENT, "md-0");
    return machine;
  }
}
