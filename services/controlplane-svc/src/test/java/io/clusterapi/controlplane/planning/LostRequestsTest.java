package io.clusterapi.controlplane.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.AnnotateMachine;
import io.clusterapi.events.CreateMachine;
import io.clusterapi.events.DeleteMachine;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.planning.FixedPoint;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.avro.specific.SpecificRecord;
import org.junit.jupiter.api.Test;

/** Commands machine-svc never got to see: they may be among the dead letters. */
class LostRequestsTest {

  @Test
  void aMachineThatDoesNotComeIsAskedForAgainAndNoOther() {
    FakeCluster cluster = new FakeCluster(1);
    play(cluster, "plan", "operation");
    String version = cluster.controlPlane().getSpec().version;
    cluster.change(spec -> spec.version = "v1.35.4");
    askedAgainAndMoreSeldom(cluster, CreateMachine.class);
    assertThat(cluster.table.commands)
        .allSatisfy(command ->
            assertThat(((CreateMachine) command).getVersion())
                .as("that of the configuration it starts with")
                .isEqualTo(version));
    play(cluster, "plan", "operation", "command", "machine");
    neverAgain(cluster);
  }

  @Test
  void aMachineThatDoesNotGoIsDeletedAgain() {
    FakeCluster cluster = new FakeCluster(1);
    play(cluster, "plan", "operation", "command", "machine");
    cluster.table.commands.clear();
    cluster.delete(DeletionStage.CONTROL_PLANE);
    cluster.table.settle();
    askedAgainAndMoreSeldom(cluster, DeleteMachine.class);
    assertThat(cluster.table.commands).hasAtLeastOneElementOfType(AnnotateMachine.class);
    play(cluster, "plan", "operation", "command", "machine");
    assertThat(cluster.machines).isEmpty();
  }

  private static void askedAgainAndMoreSeldom(
      FakeCluster cluster, Class<? extends SpecificRecord> command) {
    Set<Object> ids = new HashSet<>();
    int before = sent(cluster, command, ids);
    for (int minutes : new int[] {1, 1, 2, 4}) {
      cluster.table.now = cluster.table.now.plus(Duration.ofMinutes(minutes)).minusSeconds(1);
      cluster.table.settle();
      assertThat(sent(cluster, command, ids)).isEqualTo(before);
      cluster.table.now = cluster.table.now.plusSeconds(1);
      assertThat(cluster.table.wakes).containsValue(cluster.table.now);
      cluster.table.settle();
      assertThat(sent(cluster, command, ids)).isEqualTo(++before);
    }
    assertThat(ids).as("one is taken, however often it is sent").hasSize(1);
  }

  private static void neverAgain(FakeCluster cluster) {
    int before = cluster.table.commands.size();
    cluster.table.now = cluster.table.now.plus(Duration.ofHours(1));
    cluster.table.settle();
    assertThat(cluster.table.commands).hasSize(before);
  }

  private static int sent(
      FakeCluster cluster, Class<? extends SpecificRecord> command, Set<Object> ids) {
    List<SpecificRecord> sent =
        cluster.table.commands.stream().filter(command::isInstance).toList();
    sent.forEach(one -> ids.add(one.get(one.getSchema().getField("id").pos())));
    return sent.size();
  }

  private static void play(FakeCluster cluster, String... actors) {
    new FixedPoint(
            List.of(actors).stream()
                .map(name -> new FixedPoint.Actor(name, cluster.actors().get(name)))
                .toList(),
            () -> {},
            5_000)
        .run(1);
  }
}
