package io.clusterapi.controlplane.planning.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.controlplane.planning.FakeCluster.FakeMachine;
import io.clusterapi.controlplane.planning.machines.EtcdMembers;
import io.clusterapi.events.AnnotateMachine;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.CreateMachine;
import io.clusterapi.loop.plan.OperationState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Machines that users delete at bad moments, and members that no Machine stands behind. */
class MembersGoSafelyTest {

  /** Gone before the other has joined, it would take the only copy of the cluster's data along. */
  @Test
  void theOnlyMachineWithANodeStaysUntilItsSuccessorHasJoined() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.play();
    FakeMachine old = cluster.machines.values().iterator().next();
    cluster.change(spec -> spec.version = "v1.35.4");
    FakeMachine successor = joining(cluster);
    delete(cluster, old);
    cluster.table.settle();
    assertThat(released(cluster)).isEmpty();
    cluster.act("machine");
    assertThat(successor.joined).isTrue();
    // As the operation does that removes a leading member.
    cluster.leader = successor.name();
    cluster.play();
    assertThat(cluster.machines).containsOnlyKeys(successor.name());
    assertThat(cluster.members).containsExactly(successor.name());
  }

  @Test
  void aDeadMachineLeavesTheMemberOfTheMachineThatHasItsHost() {
    FakeCluster cluster = new FakeCluster(3);
    cluster.play();
    List<FakeMachine> followers =
        cluster.machines.values().stream()
            .filter(machine -> !machine.name().equals(cluster.leader))
            .toList();
    FakeMachine dead = followers.get(0);
    dead.node = followers.get(1).node;
    cluster.vanished.add(dead.name());
    cluster.members.remove(dead.name());

    delete(cluster, dead);
    cluster.play();

    assertThat(cluster.done).doesNotContain(EtcdMembers.REMOVE);
    assertThat(cluster.machines).hasSize(3).doesNotContainKey(dead.name());
    assertThat(cluster.members).isEqualTo(cluster.machines.keySet());
  }

  /** kubeadm makes the member before there is a Node: of two members both are needed. */
  @Test
  void aMachineDeletedBetweenItsMemberAndItsNodeLeavesNoMemberBehind() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.play();
    cluster.change(spec -> spec.replicas = 3);
    FakeMachine joining = joining(cluster);
    cluster.members.add(joining.name());
    delete(cluster, joining);
    cluster.play();
    assertThat(cluster.machines).hasSize(3).doesNotContainKey(joining.name());
    assertThat(cluster.members).isEqualTo(cluster.machines.keySet());
  }

  @Test
  void aSecondMachineThatIsDeletedWhileItBootsGoesOnceItCannotJoin() {
    FakeCluster cluster = new FakeCluster(1);
    FakeMachine booting = deletedWhileBooting(cluster, 3);

    assertThat(cluster.revoked).containsExactly(booting.name());
    assertThat(released(cluster)).isEmpty();

    cluster.table.now = cluster.table.now.plusSeconds(60);
    cluster.play();

    assertThat(cluster.machines).hasSize(3).doesNotContainKey(booting.name());
  }

  /** Its kubeadm had used the token already. */
  @Test
  void aMemberThatJoinsLateIsRemovedBeforeItsHostEnds() {
    FakeCluster cluster = new FakeCluster(1);
    FakeMachine booting = deletedWhileBooting(cluster, 3);

    cluster.members.add(booting.name());
    cluster.table.now = cluster.table.now.plusSeconds(60);
    cluster.play();

    assertThat(cluster.done).containsSubsequence(EtcdMembers.REMOVE, "terminate " + booting.name());
    assertThat(cluster.members).hasSize(3).isEqualTo(cluster.machines.keySet());
  }

  @Test
  void aBootingMachineGoesAtOnceIfEtcdCanLoseItsVote() {
    FakeCluster cluster = new FakeCluster(3);
    FakeMachine booting = deletedWhileBooting(cluster, 5);

    assertThat(cluster.machines).hasSize(5).doesNotContainKey(booting.name());
  }

  private static FakeMachine deletedWhileBooting(FakeCluster cluster, int replicas) {
    cluster.play();
    cluster.stuck = true;
    cluster.change(spec -> spec.replicas = replicas);
    FakeMachine booting = joining(cluster);
    cluster.play();
    delete(cluster, booting);
    cluster.stuck = false;
    cluster.play();
    return booting;
  }

  /** etcd admits no further member while one is down or was never started. */
  @Test
  void aMemberWithoutAMachineIsRemovedBeforeAnotherJoins() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.play();
    cluster.learners.add("never-started");
    cluster.change(spec -> spec.replicas = 3);
    cluster.play();
    assertThat(cluster.machines).as("what tells of its Machine may be on its way").hasSize(1);
    for (int minute = 0; minute < 5; minute++) {
      cluster.table.now = cluster.table.now.plusSeconds(60);
      cluster.play();
    }
    assertThat(cluster.learners).isEmpty();
    assertThat(cluster.members).hasSize(3).isEqualTo(cluster.machines.keySet());
  }

  /** Somebody joins it by hand, or what tells of its Machine is on its way. */
  @Test
  void aNewMemberWithoutAMachineStaysAtFirstThoughNothingElseHasChangedForLong() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.play();
    cluster.table.now = cluster.table.now.plusSeconds(660);
    cluster.play();
    cluster.learners.add("not-started-yet");
    cluster.done.clear();
    cluster.table.now = cluster.table.now.plusSeconds(660);
    cluster.play();
    assertThat(cluster.done).contains(EtcdMembers.OBSERVE).doesNotContain(EtcdMembers.REMOVE);
    for (int minute = 0; minute < 5; minute++) {
      cluster.table.now = cluster.table.now.plusSeconds(60);
      cluster.play();
    }
    assertThat(cluster.learners).isEmpty();
  }

  /** A host takes minutes to boot, and its member is added before etcd has started on it. */
  @Test
  void theMemberOfAMachineThatIsJoiningStays() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.play();
    cluster.change(spec -> spec.replicas = 3);
    joining(cluster);
    cluster.learners.add("not-started-yet");
    cluster.done.clear();
    for (int minute = 0; minute < 15; minute++) {
      cluster.table.now = cluster.table.now.plusSeconds(60);
      cluster.table.settle();
      look(cluster);
      assertThat(removals(cluster)).isEmpty();
    }
    assertThat(cluster.done).contains(EtcdMembers.OBSERVE);
  }

  /** The kubelet may register its Node before kubeadm has started etcd. */
  @Test
  void aLearnerStaysWhileAMachineWithANodeHasNoNamedMember() {
    FakeCluster cluster = new FakeCluster(3);
    cluster.play();
    cluster.members.remove(
        cluster.machines.keySet().stream()
            .filter(name -> !name.equals(cluster.leader))
            .findFirst()
            .orElseThrow());
    cluster.learners.add("not-started-yet");
    cluster.change(spec -> spec.replicas = 5);
    cluster.done.clear();
    for (int minute = 0; minute < 15; minute++) {
      cluster.table.now = cluster.table.now.plusSeconds(60);
      cluster.table.settle();
      look(cluster);
      assertThat(removals(cluster)).isEmpty();
    }
    assertThat(cluster.done).contains(EtcdMembers.OBSERVE);
  }

  /** Somebody joined it by hand; it does no harm. */
  @Test
  void aLivingMemberWithoutAMachineIsLeftAlone() {
    FakeCluster cluster = new FakeCluster(3);
    cluster.play();
    cluster.members.add("by-hand");
    cluster.publishNode("by-hand", ConditionStatus.TRUE);
    for (int minute = 0; minute < 15; minute++) {
      cluster.table.now = cluster.table.now.plusSeconds(60);
      cluster.play();
    }
    assertThat(cluster.members).contains("by-hand");
  }

  /** The healthy one may not go while another fails, and would be waited for without an end. */
  @Test
  void aFailedMemberGoesBeforeAHealthyOneThatWasDeletedEarlier() {
    FakeCluster cluster = new FakeCluster(3);
    cluster.play();
    List<FakeMachine> machines = List.copyOf(cluster.machines.values());
    cluster.publishNode(machines.get(1).name(), ConditionStatus.FALSE);
    delete(cluster, machines.get(0));
    cluster.table.now = cluster.table.now.plusSeconds(60);
    delete(cluster, machines.get(1));
    cluster.publishNode(machines.get(1).name(), ConditionStatus.FALSE);
    cluster.table.settle();
    look(cluster);
    assertThat(removals(cluster))
        .singleElement()
        .satisfies(removal -> assertThat(removal.id()).endsWith(machines.get(1).uid));
  }

  /** Its tries go on for as long as the cluster is hard to reach; what was safe then is not now. */
  @Test
  void aRemovalUnderWayIsTakenBackWhenAnotherMemberFails() {
    FakeCluster cluster = new FakeCluster(3);
    cluster.play();
    List<FakeMachine> machines = List.copyOf(cluster.machines.values());
    delete(cluster, machines.get(0));
    cluster.table.settle();
    look(cluster);
    assertThat(removals(cluster)).hasSize(1);
    cluster.publishNode(machines.get(1).name(), ConditionStatus.FALSE);
    cluster.table.settle();
    look(cluster);
    assertThat(removals(cluster)).isEmpty();
    cluster.publishNode(machines.get(1).name(), ConditionStatus.TRUE);
    cluster.table.settle();
    look(cluster);
    assertThat(removals(cluster)).hasSize(1);
  }

  /** Somebody may have paused it to mend etcd by hand. */
  @Test
  void noMemberIsRemovedWhileTheClusterIsPaused() {
    FakeCluster cluster = new FakeCluster(3);
    cluster.play();
    delete(cluster, cluster.machines.values().iterator().next());
    cluster.table.settle();
    look(cluster);
    assertThat(removals(cluster)).hasSize(1);
    pause(cluster, true);
    assertThat(removals(cluster)).isEmpty();
    pause(cluster, false);
    look(cluster);
    assertThat(removals(cluster)).hasSize(1);
  }

  private static void pause(FakeCluster cluster, boolean paused) {
    ClusterDesired desired = cluster.table.view(ClusterDesired.class).orElseThrow();
    cluster.table.see(
        "Cluster", "c1", ClusterDesired.newBuilder(desired).setPaused(paused).build());
    cluster.table.settle();
  }

  /** Plays until another Machine exists that has no Node yet. */
  private static FakeMachine joining(FakeCluster cluster) {
    long before = asked(cluster);
    while (asked(cluster) == before) {
      cluster.table.settle();
      cluster.act("operation");
    }
    while (cluster.actors().get("command").getAsBoolean()) {}
    return cluster.machines.values().stream()
        .filter(machine -> !machine.joined)
        .findFirst()
        .orElseThrow();
  }

  private static void delete(FakeCluster cluster, FakeMachine machine) {
    machine.deletedAt = cluster.table.now;
    cluster.publishMachines();
  }

  private static void look(FakeCluster cluster) {
    cluster.table.operations().values().stream()
        .filter(operation -> operation.type().equals(EtcdMembers.OBSERVE))
        .map(OperationState::intent)
        .toList()
        .forEach(cluster::run);
    cluster.table.settle();
  }

  private static List<OperationState> removals(FakeCluster cluster) {
    return cluster.table.operations().values().stream()
        .filter(operation -> operation.type().equals(EtcdMembers.REMOVE))
        .toList();
  }

  private static long asked(FakeCluster cluster) {
    return cluster.table.commands.stream().filter(CreateMachine.class::isInstance).count();
  }

  private static List<String> released(FakeCluster cluster) {
    return cluster.table.commands.stream()
        .filter(AnnotateMachine.class::isInstance)
        .map(command -> ((AnnotateMachine) command).getName())
        .toList();
  }
}
