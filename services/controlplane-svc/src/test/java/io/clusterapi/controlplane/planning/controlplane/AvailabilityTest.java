package io.clusterapi.controlplane.planning.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.controlplane.planning.FakeCluster.FakeMachine;
import io.clusterapi.events.ComponentHealth;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.ControlPlaneMachinesObserved;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.ReportedCondition;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.planning.FixedPoint;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The health conditions of a control plane, with the order of events that real nodes show. */
class AvailabilityTest {
  @Test
  void aSecondMemberThatVotesBeforeItsNodeAndItsPodExistKeepsTheControlPlaneAvailable() {
    FakeCluster cluster = running(1);
    cluster.stuck = true;
    cluster.change(spec -> spec.replicas = 3);
    playAvailable(cluster, 1);
    FakeMachine second =
        cluster.machines.values().stream().filter(machine -> !machine.joined).findAny().get();

    cluster.members.add(second.name());
    cluster.table.now = cluster.table.now.plusSeconds(660);
    playAvailable(cluster, 1);
    assertThat(message(cluster, "EtcdClusterHealthy")).doesNotContain("has no Machine");

    second.joined = true;
    cluster.publishMachines();
    setPods(cluster, second.name(), ConditionStatus.FALSE, "DoesNotExist");
    playAvailable(cluster, 1);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void upgradesAndScalingKeepItAvailableAndNoRemovedMemberIsReported(long seed) {
    FakeCluster cluster = running(1);

    cluster.change(spec -> spec.version = "v1.35.4");
    playAvailable(cluster, seed);
    cluster.change(spec -> spec.replicas = 3);
    playAvailable(cluster, seed);
    cluster.change(spec -> spec.replicas = 1);
    playAvailable(cluster, seed);

    assertThat(cluster.members).hasSize(1);
  }

  /** kubeadm init ends with a restart of the kubelet, which marks all its Pods as not ready. */
  @Test
  void podsThatAreNotReadyEndAvailabilityOnlyAfterAMinute() {
    FakeCluster cluster = running(1);
    String node = cluster.leader;

    for (int restart = 0; restart < 2; restart++) {
      setPods(cluster, node, ConditionStatus.TRUE, "Running");
      playAvailable(cluster, 1);
      setPods(cluster, node, ConditionStatus.FALSE, "Provisioning");
      playAvailable(cluster, 1);
      cluster.table.now = cluster.table.now.plusSeconds(20);
      playAvailable(cluster, 1);
    }
    assertThat(message(cluster, "ControlPlaneComponentsHealthy")).contains("APIServerPodHealthy");

    cluster.table.now = cluster.table.now.plusSeconds(60);
    cluster.table.settle();
    assertThat(message(cluster, "Available")).contains("no Machines with healthy control plane");
  }

  @Test
  void theOnlyMachineServesAfterItsDeletionUntilItsSuccessorHasJoined() {
    FakeCluster cluster = running(1);
    cluster.stuck = true;
    cluster.change(spec -> spec.version = "v1.35.4");
    playAvailable(cluster, 1);

    cluster.machines.get(cluster.leader).deletedAt = cluster.table.now;
    cluster.publishMachines();
    playAvailable(cluster, 1);
    cluster.table.now = cluster.table.now.plusSeconds(300);
    playAvailable(cluster, 1);
  }

  @Test
  void theMemberOfAnUnreachableNodeIsNotCalledHealthy() {
    FakeCluster cluster = running(3);
    String node = cluster.leader;

    cluster.dead.add(node);
    setPods(cluster, node, ConditionStatus.UNKNOWN, "InspectionFailed");
    cluster.table.settle();
    assertThat(memberHealth(cluster, node).getStatus()).isEqualTo(ConditionStatus.UNKNOWN);

    playAvailable(cluster, 1);
    assertThat(memberHealth(cluster, node).getStatus()).isEqualTo(ConditionStatus.UNKNOWN);
    assertThat(message(cluster, "EtcdClusterHealthy")).contains("Node " + node + " is unreachable");
  }

  @Test
  void aMemberThatDoesNotAnswerIsNotHealthyUntilItAnswersAgain() {
    FakeCluster cluster = running(3);
    String node = cluster.leader;

    cluster.dead.add(node);
    setPods(cluster, node, ConditionStatus.FALSE, "Failed");
    playAvailable(cluster, 1);
    assertThat(memberHealth(cluster, node).getStatus()).isEqualTo(ConditionStatus.FALSE);

    setPods(cluster, node, ConditionStatus.TRUE, "Running");
    playAvailable(cluster, 1);
    assertThat(memberHealth(cluster, node).getMessage()).contains("does not answer");

    cluster.dead.clear();
    cluster.table.now = cluster.table.now.plusSeconds(60);
    playAvailable(cluster, 1);
    assertThat(memberHealth(cluster, node).getStatus()).isEqualTo(ConditionStatus.TRUE);
  }

  @Test
  void aLostQuorumEndsAvailability() {
    FakeCluster cluster = running(3);

    cluster.dead.addAll(List.copyOf(cluster.members).subList(0, 2));
    cluster.publishMachines();
    play(cluster, 1, () -> {});

    assertThat(message(cluster, "Available")).contains("etcd has no quorum");
  }

  @Test
  void failedMembersAreCountedWhileEtcdCannotBeAsked() {
    FakeCluster cluster = running(3);

    List.copyOf(cluster.members)
        .subList(0, 2)
        .forEach(node -> setPods(cluster, node, ConditionStatus.FALSE, "Failed"));
    cluster.table.settle();
    List.copyOf(cluster.table.operations().values())
        .forEach(operation -> cluster.table.retrying(operation.intent(), "no etcd member answers"));
    cluster.table.settle();

    assertThat(message(cluster, "Available")).contains("1 of 3 etcd members are healthy");
  }

  @Test
  void theLargestReplicaCountRequestsOneMachineAndDeletesNone() {
    FakeCluster cluster = running(3);
    cluster.stuck = true;

    cluster.change(spec -> {
      spec.replicas = Integer.MAX_VALUE;
      spec.version = "v1.35.4";
    });
    playAvailable(cluster, 1);

    assertThat(cluster.done).doesNotContain("DeleteMachine");
    assertThat(cluster.machines).hasSize(4);
  }

  @Test
  void aControlPlaneIsUnavailableAsSoonAsItsLastHostHasVanished() {
    FakeCluster cluster = running(3);
    cluster.vanished.add(cluster.leader);
    cluster.publishMachines();
    playAvailable(cluster, 1);

    cluster.vanished.addAll(cluster.machines.keySet());
    cluster.publishMachines();
    cluster.table.settle();

    for (String type :
        List.of("Available", "EtcdClusterHealthy", "ControlPlaneComponentsHealthy")) {
      assertThat(Conditions.get(cluster.controlPlane().getStatus().conditions, type))
          .hasValueSatisfying(found -> assertThat(found.getStatus()).as(type).isEqualTo("False"));
    }
    assertThat(message(cluster, "Available")).contains("still answers").doesNotContain("restore");

    WorkloadObserved link = cluster.table.views(WorkloadObserved.class).getFirst();
    cluster.table.see(
        "Cluster", "c1", WorkloadObserved.newBuilder(link).setConnected(false).build());
    cluster.table.settle();
    // A fenced management plane sees the same, so only the diagnosis may advise a restore.
    assertThat(message(cluster, "Available"))
        .contains(
            "the etcd data on those hosts is lost", "clusterctl describe cluster c1 -n default")
        .doesNotContain("restore");
  }

  private static FakeCluster running(int replicas) {
    FakeCluster cluster = new FakeCluster(replicas);
    play(cluster, 1, () -> {});
    return cluster;
  }

  private static void setPods(
      FakeCluster cluster, String name, ConditionStatus status, String reason) {
    NodeObserved node = cluster.table.view(NodeObserved.class, "Node", name).orElseThrow();
    cluster.table.see(
        "Node",
        name,
        NodeObserved.newBuilder(node)
            .setReady(status == ConditionStatus.UNKNOWN ? status : ConditionStatus.TRUE)
            .setComponents(
                node.getComponents().stream()
                    .map(pod ->
                        ComponentHealth.newBuilder(pod).setStatus(status).setReason(reason).build())
                    .toList())
            .build());
  }

  private static ReportedCondition memberHealth(FakeCluster cluster, String machine) {
    return cluster
        .table
        .view(ControlPlaneMachinesObserved.class)
        .orElseThrow()
        .getMachines()
        .stream()
        .filter(report -> report.getName().equals(machine))
        .flatMap(report -> report.getConditions().stream())
        .filter(condition -> condition.getType().equals("EtcdMemberHealthy"))
        .findAny()
        .orElseThrow();
  }

  private static String message(FakeCluster cluster, String type) {
    return Conditions.message(cluster.controlPlane().getStatus().conditions, type);
  }

  /** Plays to the end, and checks after each step. */
  private static void playAvailable(FakeCluster cluster, long seed) {
    play(
        cluster,
        seed,
        () -> {
          assertThat(message(cluster, "Available")).isEmpty();
          assertThat(message(cluster, "EtcdClusterHealthy")).doesNotContain("has no Machine");
        });
  }

  private static void play(FakeCluster cluster, long seed, Runnable check) {
    new FixedPoint(
            cluster.actors().entrySet().stream()
                .map(actor -> new FixedPoint.Actor(actor.getKey(), actor.getValue()))
                .toList(),
            check,
            5_000)
        .run(seed);
  }
}
