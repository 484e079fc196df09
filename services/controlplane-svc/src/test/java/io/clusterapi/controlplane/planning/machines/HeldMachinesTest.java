package io.clusterapi.controlplane.planning.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.controlplane.planning.FakeCluster.FakeMachine;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.state.EtcdQuorum;
import io.clusterapi.events.ControlPlaneMachinesObserved;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.ReportedCondition;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.model.conditions.Conditions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Users delete Machines that the cluster cannot spare. */
class HeldMachinesTest {
  private FakeCluster cluster;
  private List<String> old;

  @ParameterizedTest
  @CsvSource({"1, 1", "1, 2", "3, 1", "3, 2", "3, 3", "5, 1"})
  void deletingAllMachinesReplacesThemAndAlwaysLeavesAQuorumOfTheReplicas(int replicas, int seed) {
    start(replicas);

    old.forEach(this::delete);
    cluster.play(
        seed,
        () -> {
          assertThat(cluster.members.size()).isGreaterThanOrEqualTo(EtcdQuorum.votes(replicas));
          assertThat(cluster.machines.size()).isLessThanOrEqualTo(Math.max(2, replicas));
        });

    assertReplaced(old);
    assertThat(cluster.done).filteredOn("CreateMachine"::equals).hasSize(replicas);
  }

  @Test
  void theLastMachineStaysHealthyAndSaysWhyItWaits() {
    holdTheOnlyMachine();

    assertThat(hold(0))
        .contains(
            "Deleting this Machine would destroy the cluster",
            "does not have a corresponding Node yet");
    assertThat(List.of("Available", "EtcdClusterHealthy", "ControlPlaneComponentsHealthy"))
        .allMatch(type -> Conditions.isTrue(cluster.controlPlane().getStatus().conditions, type));
  }

  @Test
  void aReplacementWhoseNodeComesBeforeItsVoteReleasesNothing() {
    FakeMachine replacement = holdTheOnlyMachine();

    replacement.joined = true;
    cluster.publishMachines();
    cluster.play();

    assertThat(hold(0)).contains("etcd has no member on Node " + replacement.name());
  }

  @Test
  void aReplacementThatNeverJoinsIsReplacedToo() {
    FakeMachine failed = holdTheOnlyMachine();

    cluster.dead.add(failed.name());
    cluster.markTheDead();
    cluster.stuck = false;
    cluster.play();
    cluster.table.now = cluster.table.now.plusSeconds(60);
    cluster.play();

    assertReplaced(List.of(old.getFirst(), failed.name()));
  }

  @Test
  void aMachineThatTheQuorumCanSpareGoesFirst() {
    start(3);

    delete(old.getFirst());
    cluster.play(1, () -> assertThat(hold(0)).isEmpty());

    assertThat(cluster.done).containsSubsequence("terminate " + old.getFirst(), "CreateMachine");
  }

  /** etcd admits no member while one is down, so the dead one must not wait for the held one. */
  @Test
  void aDeadMachineIsRemediatedWhileTheQuorumNeedsADeletedOne() {
    start(3);
    cluster.dead.add(old.get(1));
    delete(old.get(0));
    cluster.play();
    assertThat(hold(0))
        .contains(
            "quorum needs this Machine", "repair or delete it", old.get(1) + " is not healthy");

    cluster.markTheDead();
    cluster.play();

    assertThat(cluster.done)
        .containsSubsequence("terminate " + old.get(1), "CreateMachine", "terminate " + old.get(0));
    assertReplaced(old.subList(0, 2));
  }

  @Test
  void aDeadLastMachineSaysWhatToDoAndIsReplacedOnceItIsRepaired() {
    start(1);
    cluster.dead.add(old.getFirst());
    delete(old.getFirst());
    cluster.play();
    assertThat(hold(0))
        .as("while the API server answers")
        .contains("Repair its instances", Labels.KCP_HOOK)
        .doesNotContain("EtcdRestore");
    assertThat(cluster.machines).containsOnlyKeys(old);

    cluster.dead.clear();
    cluster.publishMachines();
    cluster.play();

    assertReplaced(old);
  }

  /** Nobody reports the end of the only API server's Pods. */
  @Test
  void anUnreachableLastMachineGoesWhenTheUserRemovesItsHook() {
    start(1);
    WorkloadObserved link = cluster.table.views(WorkloadObserved.class).getFirst();
    cluster.table.see(
        "Cluster", "c1", WorkloadObserved.newBuilder(link).setConnected(false).build());
    delete(old.getFirst());
    cluster.play();
    assertThat(hold(0)).contains("EtcdRestore", "remove its annotation " + Labels.KCP_HOOK);

    cluster.machines.get(old.getFirst()).annotations.remove(Labels.KCP_HOOK);
    cluster.play();

    assertThat(cluster.machines).isEmpty();
    assertThat(Conditions.message(cluster.controlPlane().getStatus().conditions, "ScalingUp"))
        .contains("EtcdRestore");
  }

  @Test
  void theDeletionOfTheClusterEndsAHold() {
    holdTheOnlyMachine();

    cluster.delete(DeletionStage.CONTROL_PLANE);
    cluster.play();

    assertThat(cluster.machines).isEmpty();
    assertThat(cluster.controlPlane()).isNull();
  }

  /** The deletion of a namespace deletes all its objects in any order. */
  @Test
  void theDeletionOfTheControlPlaneEndsAHold() {
    FakeMachine replacement = holdTheOnlyMachine();
    cluster.revoked.add(replacement.name());

    cluster.table.delete("KubeadmControlPlane/cp");
    cluster.play();

    assertThat(cluster.machines).isEmpty();
    assertThat(cluster.controlPlane()).isNull();
  }

  private void start(int replicas) {
    cluster = new FakeCluster(replicas);
    cluster.handsOver = true;
    cluster.play();
    cluster.done.clear();
    old = List.copyOf(cluster.machines.keySet());
  }

  /** Returns its replacement, which does not join. */
  private FakeMachine holdTheOnlyMachine() {
    start(1);
    cluster.stuck = true;
    delete(old.getFirst());
    cluster.play();
    assertThat(cluster.machines).hasSize(2);
    return cluster.machines.values().stream()
        .filter(machine -> !machine.joined)
        .findFirst()
        .orElseThrow();
  }

  private void delete(String name) {
    cluster.machines.get(name).deletedAt = cluster.table.now;
    cluster.publishMachines();
  }

  private String hold(int index) {
    return cluster.table.views(ControlPlaneMachinesObserved.class).getFirst().getMachines().stream()
        .filter(report -> report.getName().equals(old.get(index)))
        .flatMap(report -> report.getConditions().stream())
        .filter(condition -> condition.getType().equals("Deleting"))
        .map(ReportedCondition::getMessage)
        .findFirst()
        .orElse("");
  }

  private void assertReplaced(List<String> names) {
    assertThat(cluster.inits).isOne();
    assertThat(cluster.members)
        .hasSameSizeAs(old)
        .doesNotContainAnyElementsOf(names)
        .isEqualTo(cluster.machines.keySet());
  }
}
