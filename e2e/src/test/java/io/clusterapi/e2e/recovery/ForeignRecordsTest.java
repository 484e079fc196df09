package io.clusterapi.e2e.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.StoredRows;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.schemas.Topics;
import io.clusterapi.simulation.kafka.Log;
import java.sql.SQLException;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A management plane finds the records of another one in its Kafka. */
@Simulated
@Tag("ci")
class ForeignRecordsTest {
  private static final String CONFLICT = "Another management plane";

  private final Stack stack;

  ForeignRecordsTest(Stack stack) {
    this.stack = stack;
  }

  @Test
  void noServiceActsOnTheRecordsOfAnotherStore() throws Exception {
    TestCluster own = new TestCluster(stack, "default", "own").apply(1, 1).awaitReady(1, 1);
    List<ConsumerRecord<String, byte[]>> earlier = stack.plane().log().records();
    // Only a leader with a predecessor searches for late records.
    stack.local().kill(Component.MACHINE);
    stack.local().startService(Component.MACHINE);

    List<ConsumerRecord<String, byte[]>> foreign;
    try (Stack other = stack.secondPlane()) {
      append(earlier, other.plane().log());
      new TestCluster(other, "default", "shop").apply(1, 1).awaitReady(1, 1);
      foreign = about("shop", other.plane().log().records());

      append(foreign, stack.plane().log());
      int appended = stack.plane().log().records().size();
      Thread.sleep(130_000);

      assertThat(rowsOf("shop", stack)).as("of the other management plane").isEmpty();
      assertThat(about("shop", stack.plane().log().records().stream().skip(appended).toList()))
          .as("corrections of the other's records")
          .isEmpty();
      assertThat(ServicePages.health(stack, Component.MACHINE)).contains(CONFLICT);
      assertThat(rowsOf("own", other)).as("of an earlier installation").isEmpty();
      assertThat(ServicePages.health(other, Component.MACHINE))
          .as("after a new installation on a used Kafka")
          .contains("UP")
          .doesNotContain("DOWN");
    }

    own.scaleWorkers(2);
    own.awaitReady(1, 2);
    Thread.sleep(15 * 60_000);
    assertThat(ServicePages.health(stack, Component.MACHINE)).doesNotContain(CONFLICT);
    aRecordOfRelease07IsAccepted(foreign);
  }

  private void aRecordOfRelease07IsAccepted(List<ConsumerRecord<String, byte[]>> records)
      throws Exception {
    ConsumerRecord<String, byte[]> record =
        records.stream()
            .filter(one -> one.topic().equals(Topics.CLUSTER_DESIRED.name()))
            .findFirst()
            .orElseThrow();
    stack
        .plane()
        .log()
        .append(
            record.topic(),
            record.key(),
            record.value(),
            new RecordHeaders(record.headers().toArray()).remove("capi-store"));
    Thread.sleep(5_000);
    assertThat(rowsOf("shop", stack)).contains("machine_svc Cluster");
  }

  private static List<ConsumerRecord<String, byte[]>> about(
      String cluster, List<ConsumerRecord<String, byte[]>> records) {
    return records.stream()
        .filter(one -> one.key() != null && one.key().startsWith("default/" + cluster + "/"))
        .toList();
  }

  private static void append(List<ConsumerRecord<String, byte[]>> records, Log log) {
    records.forEach(one -> log.append(one.topic(), one.key(), one.value(), one.headers()));
  }

  private static List<String> rowsOf(String cluster, Stack plane) throws SQLException {
    return StoredRows.inEachSchema(
        plane.local(),
        "select distinct '%1$s ' || kind from (select cluster, kind from %1$s.resource"
            + " union all select cluster, kind from %1$s.view"
            + " union all select cluster, kind from %1$s.history_entry) stored"
            + " where cluster = '"
            + cluster
            + "'");
  }
}
