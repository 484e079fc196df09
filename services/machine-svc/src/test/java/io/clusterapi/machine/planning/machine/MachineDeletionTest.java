package io.clusterapi.machine.planning.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.loop.runtime.TestCluster.Reconciliation;
import io.clusterapi.machine.planning.MachineFixture;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.operations.EtcdRestore;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Whole plans of one Machine, from its deletion until it is gone. */
class MachineDeletionTest extends MachineFixture {
  @Test
  void deletionGoesInOrderAndEachStepWaitsForTheOneBefore() {
    Machine machine = running();
    annotate(Map.of(Labels.PRE_DRAIN_HOOK + "/a", "", Labels.PRE_TERMINATE_HOOK + "/b", ""));
    world.cluster.delete(machine);
    // 1 pre-drain hook
    Reconciliation result = world.cluster.reconcile();
    assertThat(result.begun()).isEmpty();
    assertThat(reason("Deleting")).isEqualTo("WaitingForPreDrainHook");
    assertThat(message("Deleting")).contains(Labels.PRE_DRAIN_HOOK + "/a");
    // 2 drain
    annotate(Map.of(Labels.PRE_TERMINATE_HOOK + "/b", ""));
    result = world.cluster.reconcile();
    assertThat(result.begun()).containsExactly(uid() + "/drain-node");
    assertThat(reason("Deleting")).isEqualTo("DrainingNode");
    world.cluster.stumble(uid() + "/drain-node", "Evicting", "pod a/b cannot be evicted: PDB");
    world.cluster.reconcile();
    assertThat(message("Deleting")).isEqualTo("pod a/b cannot be evicted: PDB");
    // 3 volumes
    world.cluster.succeed(uid() + "/drain-node", "{}");
    assertThat(world.cluster.reconcile().begun()).containsExactly(uid() + "/detach-volumes");
    assertThat(reason("Deleting")).isEqualTo("WaitingForVolumeDetach");
    // 4 pre-terminate hook
    world.cluster.succeed(uid() + "/detach-volumes", "{}");
    result = world.cluster.reconcile();
    assertThat(reason("Deleting")).isEqualTo("WaitingForPreTerminateHook");
    assertThat(result.transition().commands()).isEmpty();
    // 5 host
    annotate(Map.of());
    world.reconcile();
    assertThat(world.story).containsExactly("deprovision m");
    assertThat(reason("Deleting")).isEqualTo("WaitingForInfrastructureDeletion");
    world.reconcile();
    // 6 bootstrap configuration
    world.hostGone("m");
    world.reconcile();
    assertThat(world.story).containsExactly("deprovision m", "discard m");
    assertThat(reason("Deleting")).isEqualTo("WaitingForBootstrapDeletion");
    // 7 Node
    world.bootstrapGone("m");
    result = world.cluster.reconcile();
    assertThat(result.begun()).containsExactly(uid() + "/delete-node");
    assertThat(reason("Deleting")).isEqualTo("DeletingNode");
    // 8 finalizer
    world.cluster.succeed(uid() + "/delete-node", "{}");
    result = world.cluster.reconcile();
    assertThat(world.machines()).isEmpty();
    assertThat(result.reasons()).contains("DeletionCompleted");
  }

  @Test
  void aHostThatTookItsTimeToGoDoesNotCostTheNodesDeletion() {
    Machine machine = running();
    world.cluster.delete(machine);
    world.cluster.reconcile();
    world.cluster.succeed(uid() + "/drain-node", "{}");
    world.cluster.reconcile();
    // Clouds take minutes; nodeDeletionTimeoutSeconds is 10.
    world.cluster.advance(Duration.ofMinutes(3));
    world.hostGone("m");
    world.cluster.reconcile();
    world.bootstrapGone("m");
    assertThat(world.cluster.reconcile().begun()).containsExactly(uid() + "/delete-node");
    // Nor does one try that a load balancer leads to the host that is gone.
    world.cluster.stumble(uid() + "/delete-node", "Unreachable", "no answer");
    world.cluster.reconcile();
    assertThat(world.machines()).isNotEmpty();
    world.cluster.advance(Duration.ofSeconds(30));
    world.cluster.stumble(uid() + "/delete-node", "Unreachable", "no answer");
    world.cluster.reconcile();
    assertThat(world.machines()).isEmpty();
  }

  @Test
  void theTimeoutOfANodesDeletionCountsFromItsStart() {
    Machine machine = running();
    machine.getSpec().deletion = new MachineSpec.Deletion();
    machine.getSpec().deletion.nodeDeletionTimeoutSeconds = 120;
    world.cluster.delete(world.cluster.put(machine));
    world.cluster.reconcile();
    world.cluster.succeed(uid() + "/drain-node", NodeDrain.DETACHED);
    world.cluster.reconcile();
    world.cluster.advance(Duration.ofMinutes(3));
    world.hostGone("m");
    world.cluster.reconcile();
    world.bootstrapGone("m");
    world.cluster.reconcile();
    Instant start = world.cluster.now();
    world.cluster.stumble(uid() + "/delete-node", "Unreachable", "no answer");

    world.cluster.advance(Duration.ofSeconds(119));
    assertThat(world.cluster.reconcile().nextWake()).contains(start.plusSeconds(120));
    assertThat(world.machine("m").getStatus().deletion.nodeDeletionStartTime)
        .isEqualTo(start.toString());
    world.cluster.advance(Duration.ofSeconds(1));
    world.cluster.reconcile();
    assertThat(world.machines()).isEmpty();
  }

  @Test
  void aNodeIsDrainedAgainAfterARestore() {
    Machine machine = running();
    world.cluster.delete(machine);
    world.cluster.reconcile();
    world.cluster.succeed(uid() + "/drain-node", "{}");
    assertThat(world.cluster.reconcile().begun()).containsExactly(uid() + "/detach-volumes");

    ControlPlaneDesired restored = world.restoreEtcd(false);
    restored.getMeta().setAnnotations(Map.of(EtcdRestore.COUNT, "1"));
    world.cluster.publish(restored);

    assertThat(world.cluster.reconcile().begun()).containsExactly(uid() + "/drain-node");
    world.cluster.succeed(uid() + "/drain-node", "{}");
    assertThat(world.cluster.reconcile().begun()).containsExactly(uid() + "/detach-volumes");
  }

  @Test
  void aDrainIsGivenUpAfterItsTimeout() {
    Machine machine = running();
    machine.getSpec().deletion = new MachineSpec.Deletion();
    machine.getSpec().deletion.nodeDrainTimeoutSeconds = 60;
    machine.getSpec().deletion.nodeVolumeDetachTimeoutSeconds = 1;
    machine = world.cluster.put(machine);
    world.cluster.delete(machine);
    Instant started = world.cluster.now();
    assertThat(world.cluster.reconcile().nextWake()).contains(started.plusSeconds(60));
    world.cluster.advance(Duration.ofSeconds(60));
    assertThat(world.cluster.reconcile().begun()).containsExactly(uid() + "/detach-volumes");
    world.cluster.advance(Duration.ofSeconds(1));
    world.reconcile();
    assertThat(world.story).containsExactly("deprovision m");
  }

  @Test
  void aDrainIsGivenUpAfterItsTimeoutThoughTheClockWasSetBack() {
    Machine machine = running();
    machine.getSpec().deletion = new MachineSpec.Deletion();
    machine.getSpec().deletion.nodeDrainTimeoutSeconds = 60;
    machine.getSpec().deletion.nodeVolumeDetachTimeoutSeconds = 1;
    machine = world.cluster.put(machine);
    world.cluster.delete(machine);
    world.cluster.reconcile();
    world.cluster.advance(Duration.ofHours(-1));
    Instant again = world.cluster.now();
    assertThat(world.cluster.reconcile().nextWake()).contains(again.plusSeconds(60));
    world.cluster.advance(Duration.ofSeconds(60));
    assertThat(world.cluster.reconcile().begun()).containsExactly(uid() + "/detach-volumes");
    world.cluster.advance(Duration.ofSeconds(1));
    world.reconcile();
    assertThat(world.story).containsExactly("deprovision m");
  }

  @Test
  void aNodeThatCannotBeDeletedIsGivenUpThoughTheClockWasSetBack() {
    world.cluster.delete(running());
    world.cluster.reconcile();
    world.cluster.succeed(uid() + "/drain-node", NodeDrain.DETACHED);
    world.cluster.reconcile();
    world.cluster.advance(Duration.ofHours(-1));
    world.hostGone("m");
    world.cluster.reconcile();
    world.bootstrapGone("m");
    assertThat(world.cluster.reconcile().begun()).containsExactly(uid() + "/delete-node");
    world.cluster.advance(Duration.ofSeconds(30));
    world.cluster.stumble(uid() + "/delete-node", "Unreachable", "no answer");
    world.cluster.reconcile();
    assertThat(world.machines()).isEmpty();
  }

  @Test
  void drainingIsLeftOutWhereItIsExcluded() {
    Machine machine = running();
    annotate(Map.of(Labels.EXCLUDE_DRAIN, "", Labels.EXCLUDE_VOLUMES, ""));
    world.cluster.delete(machine);
    Reconciliation result = world.reconcile();
    assertThat(result.begun()).isEmpty();
    assertThat(world.story).containsExactly("deprovision m");
  }

  @Test
  void withTheWholeClusterGoingNeitherDrainNorNodeMatterButHooksDo() {
    Machine machine = running();
    annotate(Map.of(Labels.PRE_DRAIN_HOOK, "", Labels.PRE_TERMINATE_HOOK, ""));
    world.cluster(world.cluster.now(), DeletionStage.WORKERS, true);
    Reconciliation result = world.reconcile();
    assertThat(world.machine("m").getMetadata().getDeletionTimestamp()).isNotNull();
    assertThat(result.reasons()).contains("ClusterDeleting");
    assertThat(result.begun()).isEmpty();
    assertThat(reason("Deleting")).isEqualTo("WaitingForPreTerminateHook");
    annotate(Map.of());
    world.settle();
    assertThat(world.machines()).isEmpty();
    assertThat(world.story).containsExactly("deprovision m", "discard m");
    assertThat(machine.getStatus().nodeRef).isNotNull();
  }

  @Test
  void aMachineThatNeverGotAnythingGoesAtOnce() {
    world.cluster(null, DeletionStage.NONE, false);
    Machine machine = World.standalone("m");
    machine.getSpec().bootstrap.configRef = null;
    machine = world.cluster.put(machine);
    world.cluster.reconcile();
    world.cluster.delete(machine);
    world.cluster.reconcile();
    assertThat(world.machines()).isEmpty();
  }
}
