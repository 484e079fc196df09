package io.clusterapi.e2e.fault;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.StoredRows;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.model.recovery.RecoveryState;
import io.clusterapi.schemas.RecordKey;
import io.clusterapi.schemas.Topics;
import io.clusterapi.simulation.Simulation;
import io.clusterapi.simulation.kafka.Log;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kafka loses chosen records while their reader is stopped. {@code SeedsTest} loses random ones.
 */
@Simulated
@Tag("ci")
class KafkaLossTest {
  private final Stack stack;
  private final LocalStack local;
  private final Log log;

  KafkaLossTest(Stack stack) {
    this.stack = stack;
    this.local = stack.local();
    this.log = stack.plane().log();
  }

  @Test
  void lostStatesCommandsAndDeletionsTakeEffect() throws Exception {
    try (Recording run = Recording.start(stack, "loss", Settings.seed())) {
      FaultCluster cluster = run.cluster("aws", 1, 1).apply().awaitReached();
      aRestartWithoutALossRepublishesNothing();
      aLostPauseStopsAScaleDown(cluster);
      aLostCommandArrives(cluster);
      aLogThatHasGrownAgainHidesNothing(cluster);
      anOperatorRemovesAStateWithoutAnObject();
      cluster.delete().awaitGone();
    }
    withdrawnRequestsStayAwayAndOldRowsExpire();
  }

  private void withdrawnRequestsStayAwayAndOldRowsExpire() throws Exception {
    Thread.sleep(5_000);
    int before = log.records().size();
    Commands.clusterctl(local.kubeconfig(), 0, "republish");
    assertThat(
            log.records().stream()
                .skip(before)
                .filter(record -> record.topic().contains(".commands."))
                .map(record -> RecordKey.parse(record.key()).kind()))
        .contains("DeprovisionMachine")
        .doesNotContain("CreateMachine", "ProvisionMachine", "PrepareBootstrap");

    Simulation.current().scheduler().jump(Duration.ofDays(15));
    Thread.sleep(70_000);
    assertThat(
            query("select name from %1$s.sent_command union select name from %1$s.sent_tombstone"))
        .isEmpty();
    assertThat(query("select count(*) from %s.record_sample group by topic, number"))
        .containsOnly("1");
  }

  private void aRestartWithoutALossRepublishesNothing() throws Exception {
    local.kill(Component.KAFKA);
    local.startKafka();
    Thread.sleep(70_000);
    assertThat(query("select round from %s.kafka_recovery")).containsOnly("0");
  }

  private void aLostPauseStopsAScaleDown(FaultCluster cluster) throws Exception {
    local.stop(Component.MACHINE);
    cluster.setPaused(true);
    Thread.sleep(5_000);
    local.stop(Component.CLUSTER);
    lose(log::loseEverything);
    local.startService(Component.MACHINE);
    cluster
        .cluster()
        .await(
            "health that names the missing service",
            () -> health().contains("is waiting for cluster-svc."));
    cluster.cluster().scaleWorkers(0);
    String keys =
        "/api/v1/namespaces/%s/secrets/%s-ca"
            .formatted(cluster.cluster().namespace(), cluster.name());
    assertThat(stack.http().send("DELETE", keys, "application/json", "").text())
        .contains("503", "Kafka is being rebuilt");
    Thread.sleep(30_000);
    assertThat(Commands.clusterctl(local.kubeconfig(), 3, "republish --status"))
        .contains("cluster-svc: NoAnswer", "machine-svc: Prepared");
    assertThat(Commands.clusterctl(local.kubeconfig(), 1, "republish"))
        .contains("do not answer: cluster-svc");

    local.startService(Component.CLUSTER);
    cluster.awaitPaused();
    StoreInvariant.await(stack);
    assertThat(health()).doesNotContain("DOWN");
    assertThat(cluster.cluster().workerMachines())
        .singleElement()
        .matches(machine -> !machine.path("metadata").has("deletionTimestamp"));
    cluster.cluster().scaleWorkers(1);
    cluster.setPaused(false).awaitReached();
  }

  /** The pause keeps the planner from repeating its command. */
  private void aLostCommandArrives(FaultCluster cluster) throws Exception {
    local.stop(Component.CONTROL_PLANE);
    cluster.scale(1, 2);
    Thread.sleep(3_000);
    cluster.setPaused(true).awaitPaused();
    Thread.sleep(3_000);
    lose(log::loseEverything);
    local.startService(Component.CONTROL_PLANE);
    StoreInvariant.await(stack);
    assertThat(query("select name from %s.resource where kind like 'KubeadmConfig.%%'")).hasSize(3);
    cluster.setPaused(false).awaitReached();
  }

  /**
   * The tombstones are lost with records that the reader had committed, and others take their
   * offsets.
   */
  private void aLogThatHasGrownAgainHidesNothing(FaultCluster cluster) throws Exception {
    String namespace = cluster.cluster().namespace();
    ObjectNode note =
        JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Secret");
    note.putObject("metadata").put("name", "note").put("namespace", namespace);
    stack.api().apply(note);
    Thread.sleep(5_000);
    assertThat(query("select name from %s.view where name = 'note'")).isNotEmpty();
    local.stop(Component.CLUSTER);
    stack.api().delete("v1", "Secret", namespace, "note");
    Thread.sleep(5_000);
    var tombstone =
        stack.events().records(Topics.RESOURCE_CHANGED.name()).stream()
            .filter(record -> record.key().endsWith("/note") && record.value() == null)
            .findFirst()
            .orElseThrow();
    lose(() -> {
      log.truncate(new TopicPartition(tombstone.topic(), tombstone.partition()), 2);
      for (int i = 0; i < 5; i++) {
        log.append(tombstone.topic(), namespace + "//Secret/other-" + i, null, tombstone.headers());
      }
    });
    local.startService(Component.CLUSTER);
    StoreInvariant.await(stack);
    assertThat(query("select name from %s.view where name = 'note'")).isEmpty();
    assertThat(
            query(
                "select name from %s.tombstone where name = 'other-0' and '%1$s' = 'cluster_svc'"))
        .as("the record before the stale offset")
        .hasSize(1);
  }

  private void anOperatorRemovesAStateWithoutAnObject() throws Exception {
    var state = stack.events().records(Topics.MACHINESET_DESIRED.name()).getFirst();
    // The leader's search for late records would find an old revision.
    RecordHeaders headers = new RecordHeaders(state.headers().toArray());
    headers.remove("capi-revision").add("capi-revision", "999999".getBytes(StandardCharsets.UTF_8));
    log.append(state.topic(), "other/gone/MachineSet/gone", state.value(), headers);
    assertThat(StoreInvariant.findDifferences(stack))
        .singleElement()
        .asString()
        .contains("no store has");
    assertThat(
            stack
                .http()
                .send("POST", RecoveryState.PATH, "application/json", "{\"start\":\"yes\"}")
                .code())
        .isEqualTo(400);
    var resources = stack.ledger().live();

    assertThat(Commands.clusterctl(local.kubeconfig(), 0, "republish"))
        .contains("machine-svc: Finished");

    assertThat(StoreInvariant.findDifferences(stack)).isEmpty();
    assertThat(stack.ledger().live()).isEqualTo(resources);
  }

  private void lose(Runnable damage) {
    local.kill(Component.KAFKA);
    damage.run();
    local.startKafka();
  }

  private List<String> query(String sql) throws SQLException {
    return StoredRows.inEachSchema(local, sql);
  }

  private String health() {
    try {
      return stack
          .http()
          .get("http://127.0.0.1:%d/q/health/well".formatted(local.port(Component.MACHINE)))
          .text();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
