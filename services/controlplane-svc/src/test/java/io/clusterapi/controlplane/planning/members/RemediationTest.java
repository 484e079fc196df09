package io.clusterapi.controlplane.planning.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.controlplane.planning.FakeCluster.FakeMachine;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.machines.EtcdMembers;
import io.clusterapi.controlplane.planning.machines.MachineHealth;
import io.clusterapi.controlplane.planning.machines.RemediationData;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.ControlPlaneMachinesObserved;
import io.clusterapi.events.CreateMachine;
import io.clusterapi.events.DeleteMachine;
import io.clusterapi.events.MachineReport;
import io.clusterapi.events.ReportedCondition;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.controlplane.KubeadmControlPlaneStatus.LastRemediation;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.operations.PreflightWaiver;
import io.clusterapi.planning.FixedPoint;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Machines that a health check marked, and what becomes of them. */
class RemediationTest {

  @Test
  void anUnhealthyMachineIsReplacedByOneThatKnowsWhatItReplaces() {
    FakeCluster cluster = grown(3);
    Set<String> before = Set.copyOf(cluster.machines.keySet());
    String victim = mark(cluster, 1);
    play(cluster);
    Set<String> kept = new HashSet<>(before);
    kept.remove(victim);
    assertThat(cluster.machines).hasSize(3).containsKeys(kept.toArray(String[]::new));
    assertThat(cluster.members).isEqualTo(cluster.machines.keySet());
    FakeMachine replacement = newest(cluster, before);
    RemediationData data =
        RemediationData.of(replacement.annotations.get(Labels.REMEDIATION_FOR)).orElseThrow();
    assertThat(data.machine()).isEqualTo(victim);
    assertThat(data.retryCount()).isZero();
    assertThat(Metadata.annotations(cluster.controlPlane()))
        .doesNotContainKey(Labels.REMEDIATION_IN_PROGRESS);
    LastRemediation last = cluster.controlPlane().getStatus().lastRemediation;
    assertThat(last.machine).isEqualTo(victim);
    assertThat(last.time).isEqualTo(data.time().toString());
  }

  @Test
  void anObservationThatWaitedForItsPlannerJustifiesNoDeletion() {
    FakeCluster cluster = grown(3);
    String victim = mark(cluster, 1);
    cluster.table.settle();

    for (int turn = 0; turn < 5; turn++) {
      List.copyOf(cluster.table.operations().values()).stream()
          .filter(OperationState::inFlight)
          .forEach(operation -> cluster.run(operation.intent()));
      cluster.table.now = cluster.table.now.plusSeconds(16);
      cluster.table.settle();
    }

    assertThat(deleted(cluster)).isEmpty();
    assertThat(cluster.table.operations().values())
        .anyMatch(operation -> operation.intent().request().contains("\"expiring\":true"));
    deleteNext(cluster);
    assertThat(deleted(cluster)).containsExactly(victim);
  }

  /** Users and their tools read the progress there, as with upstream. */
  @Test
  void theControlPlaneSaysThatAReplacementIsUnderWay() {
    FakeCluster cluster = grown(3);
    String victim = mark(cluster, 0);
    deleteNext(cluster);
    assertThat(deleted(cluster)).containsExactly(victim);
    assertThat(Metadata.annotations(cluster.controlPlane()).get(Labels.REMEDIATION_IN_PROGRESS))
        .isEqualTo(
            "{\"machine\":\"%s\",\"timestamp\":\"%s\",\"retryCount\":0}"
                .formatted(victim, cluster.table.now));
    assertThat(said(cluster, victim).getReason()).isEqualTo("MachineDeleting");
    assertThat(Conditions.isTrue(cluster.controlPlane().getStatus().conditions, "Remediating"))
        .isTrue();
  }

  @Test
  void aMachineIsNotReplacedUntilTheUpgradeToTheTopologysVersionHasBegun() {
    FakeCluster cluster = grown(3);
    cluster.setTopology("v1.99.0");
    String victim = mark(cluster, 1);
    play(cluster);
    assertThat(cluster.machines).containsKey(victim);
    assertThat(said(cluster, victim).getMessage()).contains("upgrade to v1.99.0");

    cluster.setTopology("v1.99.0", "v1.98.0", "v1.99.0");
    play(cluster);
    assertThat(cluster.machines).hasSize(3).doesNotContainKey(victim);
  }

  @Test
  void aMemberThatStillServesStaysUntilItsSuccessorCanStart() {
    FakeCluster cluster = grown(3);
    cluster.stalled.add(SuccessorCheck.AWAIT);
    String victim = mark(cluster, 1);
    play(cluster);
    assertThat(cluster.members).hasSize(3).contains(victim);

    cluster.table.retrying(successorChecks(cluster).getFirst().intent(), "ami-1 is gone");
    play(cluster);
    assertThat(said(cluster, victim).getReason()).isEqualTo("RemediationDeferred");
    assertThat(said(cluster, victim).getMessage())
        .contains("ami-1 is gone", PreflightWaiver.ANNOTATION + "=image");

    cluster.stalled.clear();
    play(cluster);
    assertThat(cluster.members).hasSize(3).doesNotContain(victim);
    assertThat(successorChecks(cluster)).isEmpty();
  }

  @Test
  void aDeadMemberGoesWithoutAWordFromTheCloud() {
    FakeCluster cluster = grown(3);
    cluster.stalled.add(SuccessorCheck.AWAIT);
    String victim = List.copyOf(cluster.machines.keySet()).get(1);
    cluster.dead.add(victim);
    cluster.markTheDead();
    play(cluster);
    assertThat(cluster.members).hasSize(3).doesNotContain(victim);
  }

  @Test
  void aMachineThatRecoversNeedsNoSuccessor() {
    FakeCluster cluster = grown(3);
    cluster.stalled.add(SuccessorCheck.AWAIT);
    String victim = mark(cluster, 1);
    play(cluster);

    cluster.sick.clear();
    cluster.publishMachines();
    play(cluster);
    assertThat(cluster.members).contains(victim);
    assertThat(successorChecks(cluster)).isEmpty();
  }

  @Test
  void theControlPlaneDoesNotGrowUntilItHasTheTopologysVersion() {
    FakeCluster cluster = grown(1);
    cluster.setTopology("v1.99.0");
    cluster.change(spec -> spec.replicas = 3);
    play(cluster);
    assertThat(cluster.machines).hasSize(1);
    assertThat(Conditions.message(cluster.controlPlane().getStatus().conditions, "ScalingUp"))
        .contains("upgrade to v1.99.0");

    cluster.setTopology(cluster.controlPlane().getSpec().version);
    play(cluster);
    assertThat(cluster.machines).hasSize(3);
  }

  @Test
  void theOnlyMachineOfAnInitializedClusterStays() {
    FakeCluster cluster = grown(1);
    String only = mark(cluster, 0);
    play(cluster);
    assertThat(cluster.machines).containsOnlyKeys(only);
    assertThat(said(cluster, only).getReason()).isEqualTo("CannotBeRemediated");
    assertThat(Conditions.message(cluster.controlPlane().getStatus().conditions, "Remediating"))
        .contains("the only control-plane Machine");
  }

  @Test
  void theFirstMachineIsReplacedUntilOneInitializesTheCluster() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.stuck = true;
    play(cluster);
    String first = mark(cluster, 0);
    play(cluster);
    assertThat(cluster.machines).hasSize(1).doesNotContainKey(first);
    cluster.stuck = false;
    play(cluster);
    assertThat(cluster.inits).isEqualTo(1);
    assertThat(cluster.members).isEqualTo(cluster.machines.keySet());
  }

  /** Otherwise no Machine would be left of a cluster that counts as initialized. */
  @Test
  void aFirstMachineThatInitializesWhileItIsReplacedDoesNotCount() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.stuck = true;
    play(cluster);
    String first = mark(cluster, 0);
    cluster.act("plan");
    cluster.stuck = false;
    cluster.act("machine");
    assertThat(cluster.members).containsExactly(first);
    play(cluster);
    assertThat(cluster.machines).hasSize(1).doesNotContainKey(first);
    assertThat(cluster.members).isEqualTo(cluster.machines.keySet());
    assertThat(cluster.inits).isEqualTo(2);
    assertThat(cluster.controlPlane().getStatus().initialization.controlPlaneInitialized).isTrue();
  }

  /** The cloud controller manager is an add-on, which waits for the initialized control plane. */
  @Test
  void aReplacedFirstMachineInitializesBeforeItsNodeHasAProviderId() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.lacksCloudController = true;
    cluster.stuck = true;
    play(cluster);
    String first = mark(cluster, 0);
    play(cluster);
    cluster.stuck = false;
    play(cluster);
    assertThat(cluster.machines).hasSize(1).doesNotContainKey(first);
    assertThat(cluster.controlPlane().getStatus().initialization)
        .returns(true, initialization -> initialization.controlPlaneInitialized);
  }

  @Test
  void aMachineIsReplacedWithoutAnObservationOfExternalEtcd() {
    FakeCluster cluster = new FakeCluster(3);
    cluster.change(spec ->
        spec.kubeadmConfigSpec =
            Mapper.value(
                Manifests.value(
                    "clusterConfiguration: {etcd: {external: {endpoints: ['https://etcd.test'], caFile: /a, certFile: /b, keyFile: /c}}}",
                    Limits.DEFAULT),
                KubeadmConfigSpec.class));
    ClusterSecrets.Scope users =
        new ClusterSecrets.Scope(
            "default", "c1", Metadata.controllerReference(cluster.controlPlane()));
    for (CertificatePurpose purpose :
        List.of(CertificatePurpose.ETCD_CA, CertificatePurpose.API_SERVER_ETCD_CLIENT)) {
      cluster.table.create(
          ClusterSecrets.certificate(
              users,
              purpose,
              FakeCluster.CERTIFICATES.get(CertificatePurpose.ETCD_CA).orElseThrow()));
    }
    play(cluster);
    assertThat(cluster.machines).hasSize(3);

    String victim = mark(cluster, 1);
    // The fake gives each Machine a member.
    cluster.members.remove(victim);
    play(cluster);

    assertThat(cluster.machines).hasSize(3).doesNotContainKey(victim);
    assertThat(cluster.done).doesNotContain(EtcdMembers.OBSERVE, EtcdMembers.REMOVE);
  }

  @Test
  void noMachineIsReplacedWhileEtcdWouldLoseItsQuorum() {
    FakeCluster cluster = grown(3);
    List<String> names = List.copyOf(cluster.machines.keySet());
    cluster.dead.add(names.getFirst());
    String sick = mark(cluster, 1);
    play(cluster);
    assertThat(cluster.machines).containsOnlyKeys(names);
    assertThat(said(cluster, sick).getReason()).isEqualTo("CannotBeRemediated");
    assertThat(said(cluster, sick).getMessage()).contains("would leave 1 of 2 members healthy");
    cluster.dead.clear();
    cluster.publishMachines();
    play(cluster);
    assertThat(cluster.machines).hasSize(3).doesNotContainKey(sick);
  }

  /** Its Pod was last heard to be ready; only the member itself can tell. */
  @Test
  void aMemberThatDoesNotAnswerCountsAsLostWhateverWasHeardOfIt() {
    FakeCluster cluster = grown(3);
    List<String> names = List.copyOf(cluster.machines.keySet());
    mark(cluster, 1);
    cluster.dead.add(names.getFirst());
    play(cluster);
    assertThat(deleted(cluster)).isEmpty();
  }

  /** All at once they would take the cluster's data along. */
  @Test
  void ofTwoUnhealthyMachinesTheWorseOneGoesFirstAndTheOtherWaits() {
    FakeCluster cluster = grown(5);
    List<String> names = List.copyOf(cluster.machines.keySet());
    cluster.dead.add(names.get(3));
    mark(cluster, 1);
    mark(cluster, 3);
    deleteNext(cluster);
    assertThat(deleted(cluster)).containsExactly(names.get(3));
    cluster.act("command");
    cluster.table.settle();
    assertThat(said(cluster, names.get(1)).getReason()).isEqualTo("RemediationDeferred");
    play(cluster);
    assertThat(cluster.machines).hasSize(5).doesNotContainKeys(names.get(1), names.get(3));
    assertThat(cluster.members).isEqualTo(cluster.machines.keySet());
  }

  @Test
  void nothingIsReplacedWhileAnotherMachineJoins() {
    FakeCluster cluster = grown(3);
    cluster.stuck = true;
    cluster.change(spec -> spec.replicas = 5);
    play(cluster);
    assertThat(cluster.machines).hasSize(4);
    List<FakeMachine> joined = cluster.machines.values().stream().filter(m -> m.joined).toList();
    String sick = joined.getFirst().name();
    cluster.sick.add(sick);
    cluster.publishMachines();
    play(cluster);
    assertThat(deleted(cluster)).isEmpty();
    assertThat(said(cluster, sick).getMessage()).contains("has its Node");
  }

  /** An annotation nobody takes away would keep all others from being replaced. */
  @Test
  void aReplacementThatIsNotNeededAnyMoreIsOver() {
    FakeCluster cluster = grown(3);
    cluster.stuck = true;
    String victim = mark(cluster, 0);
    deleteNext(cluster);
    assertThat(deleted(cluster)).containsExactly(victim);
    // Somebody takes back a third Machine before the victim is gone
    cluster.change(spec -> spec.replicas = 1);
    play(cluster);
    assertThat(cluster.machines).hasSize(1);
    assertThat(Metadata.annotations(cluster.controlPlane()))
        .doesNotContainKey(Labels.REMEDIATION_IN_PROGRESS);
  }

  @Test
  void aRequestThatIsSentAgainKnowsWhatIsReplaced() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.stuck = true;
    play(cluster);
    mark(cluster, 0);
    cluster.table.settle();
    while (asked(cluster).size() == 1) {
      cluster.act("command");
      cluster.act("machine");
      cluster.table.settle();
    }
    CreateMachine first = asked(cluster).get(1);
    assertThat(first.getAnnotations()).containsKey(Labels.REMEDIATION_FOR);
    cluster.table.now = cluster.table.now.plus(Duration.ofHours(1));
    cluster.table.settle();
    assertThat(cluster.table.commands.getLast())
        .isInstanceOfSatisfying(
            CreateMachine.class,
            again -> {
              assertThat(again.getId()).isEqualTo(first.getId());
              assertThat(again.getAnnotations()).isEqualTo(first.getAnnotations());
            });
  }

  /** Two in a row without a replacement between them would leave one member of three. */
  @Test
  void theNextWaitsForTheReplacementWhileHealthIsUnknown() {
    FakeCluster cluster = grown(3);
    mark(cluster, 0);
    mark(cluster, 1);
    deleteNext(cluster);
    String first = deleted(cluster).getFirst();
    while (cluster.machines.containsKey(first)) {
      cluster.table.settle();
      cluster.act("operation");
      cluster.act("command");
      cluster.act("machine");
    }
    cluster.machines.keySet().forEach(name -> cluster.publishNode(name, ConditionStatus.UNKNOWN));
    cluster.table.settle();
    assertThat(Metadata.annotations(cluster.controlPlane()))
        .containsKey(Labels.REMEDIATION_IN_PROGRESS);
    assertThat(deleted(cluster)).containsExactly(first);
  }

  @Test
  void healthIsReportedForEachMachine() {
    FakeCluster cluster = grown(1);
    assertThat(report(cluster, cluster.machines.keySet().iterator().next()).getConditions())
        .extracting(ReportedCondition::getType, condition -> condition.getStatus().name())
        .containsExactlyElementsOf(
            MachineHealth.types(true).stream()
                .map(type -> org.assertj.core.groups.Tuple.tuple(type, "TRUE"))
                .toList());
  }

  private static List<OperationState> successorChecks(FakeCluster cluster) {
    return cluster.table.operations().values().stream()
        .filter(operation -> operation.type().equals(SuccessorCheck.AWAIT))
        .toList();
  }

  static ReportedCondition said(FakeCluster cluster, String machine) {
    return report(cluster, machine).getConditions().stream()
        .filter(condition -> condition.getType().equals("OwnerRemediated"))
        .findFirst()
        .orElseThrow();
  }

  private static MachineReport report(FakeCluster cluster, String machine) {
    return cluster
        .table
        .view(ControlPlaneMachinesObserved.class)
        .orElseThrow()
        .getMachines()
        .stream()
        .filter(report -> report.getName().equals(machine))
        .findFirst()
        .orElseThrow();
  }

  static FakeMachine newest(FakeCluster cluster, Set<String> before) {
    return cluster.machines.entrySet().stream()
        .filter(entry -> !before.contains(entry.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElseThrow();
  }

  private static List<CreateMachine> asked(FakeCluster cluster) {
    return cluster.table.commands.stream()
        .filter(CreateMachine.class::isInstance)
        .map(CreateMachine.class::cast)
        .toList();
  }

  /** Plays until the deletion of a Machine is asked for, and no further. */
  private static void deleteNext(FakeCluster cluster) {
    cluster.table.settle();
    while (deleted(cluster).isEmpty()) {
      cluster.act("operation");
      cluster.table.settle();
    }
  }

  private static List<String> deleted(FakeCluster cluster) {
    return cluster.table.commands.stream()
        .filter(DeleteMachine.class::isInstance)
        .map(command -> ((DeleteMachine) command).getName())
        .toList();
  }

  /** Marks a Machine as a MachineHealthCheck does. */
  static String mark(FakeCluster cluster, int index) {
    String name = List.copyOf(cluster.machines.keySet()).get(index);
    cluster.sick.add(name);
    cluster.publishMachines();
    return name;
  }

  static FakeCluster grown(int replicas) {
    FakeCluster cluster = new FakeCluster(replicas);
    play(cluster);
    return cluster;
  }

  static void play(FakeCluster cluster) {
    new FixedPoint(
            cluster.actors().entrySet().stream()
                .map(actor -> new FixedPoint.Actor(actor.getKey(), actor.getValue()))
                .toList(),
            () -> {},
            5_000)
        .run(1);
  }
}
