package io.clusterapi.machine.planning.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.CreateMachine;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.InfraMachineDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.PrepareBootstrap;
import io.clusterapi.events.ProvisionMachine;
import io.clusterapi.loop.runtime.TestCluster.Reconciliation;
import io.clusterapi.machine.planning.MachineFixture;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Whole plans of one Machine, from nothing to Running. */
class MachineControllerTest extends MachineFixture {
  @Test
  void aMachineWaitsForBootstrapDataThenForItsHostThenForItsNode() {
    world.cluster.put(World.standalone("m"));
    Reconciliation first = world.cluster.reconcile();
    assertThat(first.sent(PrepareBootstrap.class)).hasSize(1);
    assertThat(first.sent(ProvisionMachine.class)).isEmpty();
    assertThat(phase()).isEqualTo("Pending");
    assertThat(reason("BootstrapConfigReady")).isEqualTo("ObjectDoesNotExist");
    assertThat(reason("InfrastructureReady")).isEqualTo("WaitingForBootstrapData");

    world.bootstrapReady("m");
    Reconciliation second = world.cluster.reconcile();
    assertThat(second.sent(ProvisionMachine.class))
        .singleElement()
        .satisfies(command -> {
          assertThat(command.getDataSecretName()).isEqualTo("m");
          assertThat(command.getTemplate().getName()).isEqualTo("workers");
          assertThat(command.getControlPlane()).isFalse();
        });
    assertThat(phase()).isEqualTo("Provisioning");

    world.hostReady("m");
    world.cluster.reconcile();
    assertThat(phase()).isEqualTo("Provisioned");
    assertThat(message("NodeHealthy")).contains("Waiting for a Node with spec.providerID aws:///m");

    world.nodeReady("m", true);
    Reconciliation last = world.cluster.reconcile();
    assertThat(phase()).isEqualTo("Running");
    assertThat(machine().getStatus().nodeRef.name).isEqualTo("node-m");
    assertThat(Conditions.isTrue(machine().getStatus().conditions, "Available")).isTrue();
    assertThat(last.begun()).singleElement().asString().contains("sync-node");
    world.cluster.succeed(last.begun().getFirst(), "{}");
    world.cluster.reconcile();
    assertThat(world.cluster.reconcile().isIdle()).isTrue();
  }

  /** The Node of the host's former Machine may still be visible when the host is used again. */
  @Test
  void aMachineFollowsItsProviderIdFromAStaleNodeToItsOwn() {
    running();

    replaceNode();
    world.settle();

    assertThat(machine().getStatus().nodeRef.name).isEqualTo("fresh");
    assertThat(Conditions.isTrue(machine().getStatus().conditions, "NodeReady")).isTrue();
  }

  @Test
  void aDeletedMachineLeavesTheNodeOfItsHostsNextUseAlone() {
    world.cluster.delete(running());

    replaceNode();
    world.settle();

    assertThat(world.story).containsExactly("deprovision m", "discard m");
  }

  private void replaceNode() {
    world.retract(NodeObserved.class, "Node", "node-m");
    world.publish(
        NodeObserved.newBuilder()
            .setMeta(World.meta("Node", "fresh", "uid-fresh", null))
            .setProviderId("aws:///m")
            .setReady(ConditionStatus.TRUE)
            .build());
  }

  @Test
  void labelsTheProviderWantsAreOnTheMachineAndGoToItsNode() {
    String host = "node.cluster.x-k8s.io/esxi-host";
    world.cluster.put(World.standalone("m"));
    world.cluster.reconcile();
    world.bootstrapReady("m");
    world.cluster.reconcile();
    world.hostReady("m", Map.of(host, "esxi-11"));
    world.cluster.reconcile();
    world.nodeReady("m", true);
    Reconciliation result = world.cluster.reconcile();
    assertThat(NodeSync.managedLabels(machine().getMetadata().getLabels()))
        .containsEntry(host, "esxi-11");
    assertThat(result.begun()).singleElement().asString().contains("sync-node");
  }

  /**
   * As when the cluster's kubeconfig was deleted to have a new one made: begun again at once it
   * would fail again at once, a commit each time, until it is there.
   */
  @Test
  void labelsThatCannotBeWrittenToTheNodeAreTriedAgainAfterAWhile() {
    running();
    Machine labelled = machine();
    Objects.setLabel(labelled, "node.cluster.x-k8s.io/pool", "a");
    world.cluster.put(labelled);
    String sync = world.cluster.reconcile().begun().getFirst();
    world.cluster.fail(
        sync, "KubeconfigMissing", "Secret default/c1-kubeconfig has no key named value");
    Reconciliation failed = world.cluster.reconcile();
    assertThat(failed.begun()).isEmpty();
    assertThat(failed.nextWake()).contains(world.cluster.now().plusSeconds(20));
    world.cluster.advance(Duration.ofSeconds(20));
    assertThat(world.cluster.reconcile().begun()).containsExactly(sync);
  }

  @Test
  void aMachineWhoseNodeDoesNotComeSaysThatNodesHaveNoProviderId() {
    world.cluster.put(World.standalone("m"));
    world.cluster.reconcile();
    world.bootstrapReady("m");
    world.cluster.reconcile();
    world.hostReady("m");
    world.cluster.reconcile();
    world.cluster.advance(Duration.ofSeconds(31));
    world.cluster.reconcile();
    assertThat(message("NodeHealthy")).endsWith("aws:///m to exist");

    world.nodeWithoutProvider("node-1");
    world.cluster.advance(Duration.ofSeconds(30));
    world.cluster.reconcile();
    assertThat(message("NodeHealthy"))
        .endsWith(
            "aws:///m to exist; 1 Node has no providerID: a Node's spec.providerID is set by the cluster's cloud"
                + " controller manager, or by the kubelet's --provider-id");
    assertThat(world.cluster.reconcile().isIdle()).isTrue();
  }

  @Test
  void noHostIsAskedForBeforeTheClustersInfrastructureIsThere() {
    world.cluster(null, DeletionStage.NONE, false);
    world.cluster.put(World.standalone("m"));
    world.cluster.reconcile();
    world.bootstrapReady("m");
    assertThat(world.cluster.reconcile().sent(ProvisionMachine.class)).isEmpty();
    assertThat(message("InfrastructureReady"))
        .isEqualTo(
            "Waiting for Cluster status.initialization.infrastructureProvisioned to be true");
    world.cluster(null, DeletionStage.NONE, true);
    assertThat(world.cluster.reconcile().sent(ProvisionMachine.class)).hasSize(1);
  }

  /** Applied from one file with the Machine first: asked for before it is there, nobody heard. */
  @Test
  void aHostDeclaredByHandIsAskedForOnceItIsThere() {
    Machine machine = World.standalone("m");
    machine.getMetadata().setAnnotations(null);
    machine.getSpec().bootstrap.configRef = null;
    machine.getSpec().bootstrap.dataSecretName = "by-hand";
    world.cluster.put(machine);
    assertThat(world.cluster.reconcile().sent(ProvisionMachine.class)).isEmpty();
    // It carries no label yet that says which cluster it belongs to.
    Meta meta = World.meta("AWSMachine", "m", "uid-host-m", null);
    meta.setCluster("");
    world.cluster.publish(
        InfraMachineDesired.newBuilder().setMeta(meta).setProvider("aws").setMachine("").build());
    assertThat(world.cluster.reconcile().sent(ProvisionMachine.class)).hasSize(1);
    assertThat(world.cluster.reconcile().sent(ProvisionMachine.class)).isEmpty();
  }

  @Test
  void commandsAreSentOnceHoweverOftenItIsPlanned() {
    world.cluster.put(World.standalone("m"));
    String id = world.cluster.reconcile().sent(PrepareBootstrap.class).getFirst().getId();
    for (int i = 0; i < 3; i++) {
      assertThat(world.cluster.reconcile().isIdle()).isTrue();
    }
    // Planned from nothing again, it is the same command to its receiver.
    World other = new World();
    other.cluster.put(World.standalone("m"));
    assertThat(other.cluster.reconcile().sent(PrepareBootstrap.class).getFirst().getId())
        .isEqualTo(id);
  }

  @Test
  void theKubeletOfAMachineWithoutAVersionIsNotCompared() {
    world.nodeInfo = Map.of("kubeletVersion", "v1.30.0");
    MachineDeployment deployment = World.deployment(1, "null");
    deployment.getSpec().template.spec.version = null;
    world.cluster.put(deployment);
    world.settle();

    Machine machine = world.machines().getFirst();
    assertThat(machine.getStatus().nodeInfo.getKubeletVersion()).isEqualTo("v1.30.0");
    assertThat(Conditions.isTrue(machine.getStatus().conditions, "UpToDate")).isTrue();
  }

  @Test
  void aPausedMachineIsLeftAlone() {
    Machine paused = World.standalone("m");
    paused.getMetadata().getAnnotations().put(Labels.PAUSED, "");
    world.cluster.put(paused);
    Reconciliation result = world.cluster.reconcile();
    assertThat(result.transition().commands()).isEmpty();
    assertThat(Conditions.isTrue(machine().getStatus().conditions, "Paused")).isTrue();
  }

  @Test
  void aHostThatVanishedIsReportedAndNotMadeAgain() {
    running();
    world.hostGone("m");
    assertThat(world.cluster.reconcile().sent(ProvisionMachine.class)).isEmpty();
    assertThat(reason("InfrastructureReady")).isEqualTo("ObjectDeleted");
    assertThat(machine().getStatus().initialization.infrastructureProvisioned).isTrue();
  }

  @Test
  void aNodeThatVanishedIsReported() {
    running();
    world.cluster.retract(NodeObserved.class, "Node", "node-m");
    world.cluster.reconcile();
    assertThat(reason("NodeHealthy")).isEqualTo("NodeDeleted");
  }

  @Test
  void anUnhealthyNodeSaysWhy() {
    running();
    world.nodeReady("m", false);
    world.cluster.reconcile();
    assertThat(message("NodeHealthy")).isEqualTo("* Node.Ready: PLEG is not healthy");
    assertThat(Conditions.isTrue(machine().getStatus().conditions, "Ready")).isFalse();
  }

  @Test
  void anotherMachinesNodeIsNotTaken() {
    world.cluster.put(World.standalone("m"));
    world.cluster.reconcile();
    world.bootstrapReady("m");
    world.hostReady("m");
    world.nodeReady("other", true);
    world.cluster.reconcile();
    assertThat(machine().getStatus().nodeRef).isNull();
  }

  @Test
  void minReadySecondsDelayAvailability() {
    Machine slow = World.standalone("m");
    slow.getSpec().minReadySeconds = 30;
    world.cluster.put(slow);
    world.settle();
    assertThat(reason("Available")).isEqualTo("WaitingForMinReadySeconds");
    assertThat(world.cluster.reconcile().nextWake()).contains(world.cluster.now().plusSeconds(30));
    world.cluster.advance(Duration.ofSeconds(30));
    world.cluster.reconcile();
    assertThat(Conditions.isTrue(machine().getStatus().conditions, "Available")).isTrue();
  }

  /** With the clock an hour back it would be ready in an hour, and nothing of it had changed. */
  @Test
  void aMachineStaysAvailableWhenTheClockIsSetBack() {
    world.cluster.put(World.standalone("m"));
    world.settle();
    assertThat(Conditions.isTrue(machine().getStatus().conditions, "Available")).isTrue();
    world.cluster.advance(Duration.ofHours(-1));
    world.cluster.reconcile();
    assertThat(Conditions.isTrue(machine().getStatus().conditions, "Available")).isTrue();
  }

  @Test
  void aMachineThatIsNotAvailableYetDoesNotWaitForAnHourWhenTheClockIsSetBack() {
    Machine slow = World.standalone("m");
    slow.getSpec().minReadySeconds = 30;
    world.cluster.put(slow);
    world.settle();
    world.cluster.advance(Duration.ofHours(-1));
    world.cluster.reconcile();
    assertThat(Conditions.isTrue(machine().getStatus().conditions, "Available")).isTrue();
  }

  @Test
  void aKindNobodyServesIsNamed() {
    Machine odd = World.standalone("m");
    odd.getSpec().infrastructureRef.kind = "OddMachine";
    world.cluster.put(odd);
    world.cluster.reconcile();
    assertThat(reason("InfrastructureReady")).isEqualTo("ObjectDoesNotExist");
    assertThat(message("InfrastructureReady")).contains("OddMachine", "AWSMachine");
  }

  @Test
  void controlPlaneMachinesComeByCommandAndStayUntilTheirOwnerLetsThemGo() {
    Reconciliation result = world.cluster.take(createMachine("cp-1"));
    assertThat(world.machine("cp-1").getMetadata().getOwnerReferences())
        .singleElement()
        .satisfies(owner -> assertThat(owner.getController()).isTrue());
    assertThat(result.reasons()).contains("ScalingUp");
    world.cluster(world.cluster.now(), DeletionStage.WORKERS, true);
    world.cluster.reconcile();
    assertThat(world.machine("cp-1").getMetadata().getDeletionTimestamp()).isNull();
  }

  @Test
  void aClusterThatIsGoingGetsNoFurtherMachines() {
    world.cluster(world.cluster.now(), DeletionStage.WORKERS, true);
    world.cluster.take(createMachine("cp-1"));
    assertThat(world.machines()).isEmpty();
  }

  private static CreateMachine createMachine(String name) {
    return CreateMachine.newBuilder()
        .setId("create-" + name)
        .setAct(
            io.clusterapi.events.Act.newBuilder()
                .setReason("ScalingUp")
                .setMessage("1 of 3")
                .build())
        .setNamespace("default")
        .setCluster(World.CLUSTER)
        .setName(name)
        .setOwner(
            io.clusterapi.events.Owner.newBuilder()
                .setApiVersion("controlplane.cluster.x-k8s.io/v1beta2")
                .setKind("KubeadmControlPlane")
                .setName("kcp")
                .setUid("uid-kcp")
                .setController(true)
                .build())
        .setVersion("v1.35.3")
        .setBootstrapRef(
            io.clusterapi.events.Reference.newBuilder()
                .setApiGroup("bootstrap.cluster.x-k8s.io")
                .setKind("KubeadmConfig")
                .setName(name)
                .build())
        .setInfrastructureTemplate(
            io.clusterapi.events.Reference.newBuilder()
                .setApiGroup("infrastructure.cluster.x-k8s.io")
                .setKind("AWSMachineTemplate")
                .setName("control-plane")
                .build())
        .setLabels(new HashMap<>(Map.of(Labels.CONTROL_PLANE, "")))
        .build();
  }
}
