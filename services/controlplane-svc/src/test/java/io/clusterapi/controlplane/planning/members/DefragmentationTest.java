package io.clusterapi.controlplane.planning.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.snapshot.SnapshotReason;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.EtcdSnapshotSchedule;
import io.clusterapi.planning.Note;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefragmentationTest {
  private FakeCluster cluster;
  private List<String> names;

  @Test
  void membersTakeTurnsWithTheLeaderLastAndAtMostHourly() throws IOException {
    start(3);
    cluster.leader = names.get(0);
    cluster.fragmented.addAll(names);
    pass(10);
    assertThat(cluster.defragmented).as("without a schedule").isEmpty();

    schedule();
    String snapshot = Metadata.uid(cluster.table.all(EtcdSnapshot.class).getFirst());
    cluster.table.apply(
        new Effect.Begin(
            new OperationIntent("take", snapshot, "take", "", "{}"),
            new Note(SnapshotReason.Scheduled, "it is due")));
    pass(0);
    assertThat(cluster.defragmented).as("during a snapshot").isEmpty();
    cluster.table.apply(new Effect.Forget("take"));
    pass(0);
    assertThat(cluster.defragmented).containsExactly(names.get(1), names.get(2), names.get(0));

    cluster.defragmented.clear();
    cluster.fragmented.add(names.get(2));
    pass(59);
    assertThat(cluster.defragmented).isEmpty();
    pass(1);
    assertThat(cluster.defragmented).containsExactly(names.get(2));
  }

  @Test
  void aScheduleWaitsForHealthAndForARollout() throws IOException {
    start(3);
    cluster.fragmented.addAll(names);
    cluster.dead.add(names.getFirst());
    cluster.publishMachines();
    schedule();
    pass(10);
    cluster.stuck = true;
    cluster.change(spec -> spec.version = "v1.35.4");
    cluster.dead.clear();
    cluster.publishMachines();
    pass(10);

    assertThat(cluster.defragmented).isEmpty();
  }

  @Test
  void aScheduledTurnYieldsToARepair() throws IOException {
    start(3);
    cluster.fragmented.addAll(names);
    schedule();
    List.of("operation", "plan").forEach(cluster::act);
    assertThat(running()).hasSize(1);

    cluster.dead.add(names.getFirst());
    cluster.markTheDead();
    cluster.table.settle();

    assertThat(running()).isEmpty();
  }

  @Test
  void aScheduleSaysWhyItSparesASingleMember() throws IOException {
    start(1);
    cluster.fragmented.addAll(names);
    schedule();
    pass(10);

    assertThat(cluster.defragmented).isEmpty();
    assertThat(message("EtcdDefragmented")).contains("Raise spec.replicas");
  }

  @Test
  void aFullEtcdIsCuredWithoutAScheduleSoThatADeadMemberCanBeReplaced() {
    start(3);
    cluster.full = true;
    cluster.dead.add(names.getFirst());
    cluster.markTheDead();
    pass(0);

    assertThat(cluster.full).isFalse();
    assertThat(cluster.members).hasSize(3).doesNotContain(names.getFirst());
    assertThat(message("EtcdClusterHealthy")).isEmpty();
  }

  @Test
  void aFailedCureIsReportedAndRepeatedAfterAPause() {
    start(1);
    OperationIntent cure = beginCure();
    assertThat(message("EtcdClusterHealthy")).contains("NOSPACE", "rejects writes");

    cluster.table.retrying(cure, "no answer");
    cluster.table.settle();
    pass(4);
    assertThat(message("EtcdDefragmented")).isEqualTo("no answer");
    assertThat(cluster.full).isTrue();

    pass(1);
    assertThat(message("EtcdDefragmented") + message("EtcdClusterHealthy")).isEmpty();
  }

  @Test
  void theCureUsesTheQuotaOfTheSpec() throws IOException {
    KubeadmConfigSpec config =
        Mapper.json()
            .readValue(
                """
                {"clusterConfiguration": {"etcd": {"local": {"extraArgs":
                  [{"name": "quota-backend-bytes", "value": "8589934592"}]}}}}
                """,
                KubeadmConfigSpec.class);
    cluster = new FakeCluster(1);
    cluster.change(spec -> spec.kubeadmConfigSpec = config);
    cluster.play();

    assertThat(beginCure().request()).contains("\"quota\":8589934592");
  }

  private OperationIntent beginCure() {
    cluster.full = true;
    cluster.table.now = cluster.table.now.plus(EtcdCheck.INTERVAL);
    List.of("check", "plan", "operation", "plan").forEach(cluster::act);
    return running().getFirst();
  }

  private void start(int replicas) {
    cluster = new FakeCluster(replicas);
    cluster.play();
    names = List.copyOf(cluster.members);
  }

  private void schedule() throws IOException {
    cluster.table.create(
        Mapper.json()
            .readValue(
                """
                {"metadata": {"name": "weekly", "namespace": "default"},
                 "spec": {"clusterSelector": {}, "storeName": "main", "every": "168h",
                          "defragment": {"unusedPercent": 45}}}
                """,
                EtcdSnapshotSchedule.class));
    cluster.table.settle();
  }

  private void pass(int minutes) {
    cluster.table.now = cluster.table.now.plus(Duration.ofMinutes(minutes));
    cluster.play(1, () -> assertThat(running()).hasSizeLessThan(2));
  }

  private List<OperationIntent> running() {
    return cluster.table.operations().values().stream()
        .map(OperationState::intent)
        .filter(intent -> intent.type().equals(Defragmentation.DEFRAGMENT))
        .toList();
  }

  private String message(String type) {
    return Conditions.message(cluster.controlPlane().getStatus().conditions, type);
  }
}
