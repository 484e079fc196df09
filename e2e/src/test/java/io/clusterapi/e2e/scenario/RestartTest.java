package io.clusterapi.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.stack.RawApi.Answer;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.StoredRows;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.schemas.CloudEvents;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.clusterapi.simulation.kafka.Log;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service is killed and started again, and its users do not notice. */
@Tag("ci")
@Simulated
class RestartTest {
  private static final String CORE = "/apis/" + TestCluster.CORE + "/namespaces/";
  private static final String MERGE = "application/merge-patch+json";
  private static final String LABEL = "{\"metadata\": {\"labels\": {\"written\": \"meanwhile\"}}}";
  private static final Duration START = Duration.ofSeconds(15);
  private static final int FLEET = 100;

  private final Stack stack;

  RestartTest(Stack stack) {
    this.stack = stack;
  }

  @Test
  void requestsWaitForTheirServiceAndDeadlinesOutliveIt() throws Exception {
    TestCluster cluster = new TestCluster(stack, "default", "shop").apply(1, 1).awaitReady(1, 1);

    assertServedAfterRestart(Component.CLUSTER, () -> label(CORE + "default/clusters/shop"));
    assertServedAfterRestart(
        Component.CONTROL_PLANE, () -> label("/api/v1/namespaces/default/secrets/shop-ca"));
    assertServedAfterRestart(
        Component.provider("aws"),
        () -> label("/apis/" + TestCluster.AWS + "/namespaces/default/awsclusters/shop"));
    String plan =
        """
        {"cluster": "shop", "changes": [{"action": "patch", "apiVersion": "%s",
          "kind": "MachineDeployment", "name": "shop-md-0", "patch": {"spec": {"replicas": 2}}}]}\
        """
            .formatted(TestCluster.CORE);
    String plans = "/apis/plans.cluster.x-k8s.io/v1alpha1/namespaces/default/plans";
    assertServedAfterRestart(
        Component.MACHINE, () -> stack.http().send("POST", plans, "application/json", plan));
    stack.local().kill(Component.MACHINE);
    CompletableFuture<Void> started = startLater(Component.MACHINE);
    cluster.scaleWorkers(2);
    started.join();
    cluster.awaitReady(1, 2);

    // The renewal of its kubeconfig is months away.
    await().atMost(Settings.patience()).until(() -> findHints().contains("shop"));
    assertLateRecordsChangeNothing();
    cluster.delete();
    cluster.awaitGone();
    assertLateRecordsChangeNothing();
    await().atMost(Settings.patience()).until(() -> !findHints().contains("shop"));
  }

  @Test
  void aChangeOfTheLastClusterDoesNotWaitForTheCheckOfTheFleet() throws Exception {
    String fleet = CORE + "fleet/clusters";
    for (int i = 1; i <= FLEET; i++) {
      String cluster =
          """
          {"apiVersion": "%s", "kind": "Cluster", "metadata": {"name": "c%d"}, "spec": {"paused": true,
            "infrastructureRef": {"apiGroup": "infrastructure.cluster.x-k8s.io", "kind": "AWSCluster", "name": "c%d"}}}\
          """
              .formatted(TestCluster.CORE, i, i);
      Answer created = stack.http().send("POST", fleet, "application/json", cluster);
      assertThat(created.code()).as(created.text()).isEqualTo(201);
    }
    // The oldest cluster is checked last, and the youngest has the lowest rank in the queue.
    for (String last : List.of(fleet + "/c1", fleet + "/c" + FLEET)) {
      await().pollDelay(Duration.ofSeconds(5)).until(() -> isPaused(last));
      stack.local().kill(Component.CLUSTER);
      stack.local().startService(Component.CLUSTER);

      stack.http().send("PATCH", last, MERGE, "{\"spec\": {\"paused\": false}}");
      await().pollInterval(Duration.ofMillis(1)).until(() -> !isPaused(last));
      long before = metric("capi_reconcile_total");
      await().atMost(Settings.patience()).until(() -> metric("capi_reconcile_unchecked") == 0);
      long all = metric("capi_reconcile_total");

      System.out.printf("%s: served after %d of %d reconciliations%n", last, before, all);
      assertThat(before).as("reconciliations until the change is served").isLessThan(FLEET / 4);
      assertThat(all).as("each cluster is checked once").isBetween(FLEET + 0L, FLEET + 15L);
    }
  }

  /** Former leaders deliver the first record of each of the cluster's keys again. */
  private void assertLateRecordsChangeNothing() throws SQLException {
    Log log = stack.plane().log();
    awaitConsumers();
    Set<String> views = findViews();
    Map<String, ConsumerRecord<String, byte[]>> newest = findRecords((_, last) -> last);

    findRecords((first, _) -> first)
        .values()
        .forEach(late -> log.append(late.topic(), late.key(), late.value(), late.headers()));

    awaitConsumers();
    assertThat(findViews()).isEqualTo(views);
    await()
        .atMost(Settings.patience())
        .pollInterval(Duration.ofSeconds(10))
        .untilAsserted(() ->
            findRecords((_, last) -> last)
                .forEach((key, last) -> {
                  assertThat(last.value() == null)
                      .as("%s is deleted", key)
                      .isEqualTo(newest.get(key).value() == null);
                  assertThat(revision(last))
                      .as(key)
                      .isGreaterThanOrEqualTo(revision(newest.get(key)));
                  if (revision(last) == revision(newest.get(key))) {
                    assertThat(last.value()).as(key).isEqualTo(newest.get(key).value());
                  }
                }));
    awaitConsumers();
    assertThat(findViews()).isEqualTo(views);
  }

  private void awaitConsumers() {
    List<String> groups = List.of("cluster-svc", "machine-svc", "controlplane-svc", "provider-aws");
    await()
        .atMost(Settings.patience())
        .during(Duration.ofSeconds(2))
        .until(() ->
            stack.plane().log().lag(groups).values().stream()
                .flatMap(topics -> topics.values().stream())
                .allMatch(lag -> lag == 0));
  }

  private Map<String, ConsumerRecord<String, byte[]>> findRecords(
      BinaryOperator<ConsumerRecord<String, byte[]>> choice) {
    return stack.plane().log().records().stream()
        .filter(record -> Topics.named(record.topic()).kind() == Topic.Kind.STATE)
        .filter(record -> record.key().startsWith("default/shop/"))
        .collect(
            Collectors.toMap(
                record -> record.topic() + " " + record.key(), record -> record, choice));
  }

  private static long revision(ConsumerRecord<String, byte[]> record) {
    return Long.parseLong(CloudEvents.text(record.headers(), "capi-revision"));
  }

  private Set<String> findViews() throws SQLException {
    return Set.copyOf(
        StoredRows.inEachSchema(
            stack.local(),
            "select concat_ws(' ', '%1$s', topic, kind, name) from %1$s.view where cluster = 'shop'"));
  }

  private void assertServedAfterRestart(Component service, Callable<Answer> request)
      throws Exception {
    stack.local().kill(service);
    CompletableFuture<Void> started = startLater(service);
    Answer answer = request.call();
    started.join();
    assertThat(answer.code()).as("without %s: %s", service.id(), answer.text()).isEqualTo(200);
  }

  private CompletableFuture<Void> startLater(Component service) {
    return CompletableFuture.runAsync(
        () -> stack.local().startService(service),
        CompletableFuture.delayedExecutor(START.toSeconds(), TimeUnit.SECONDS));
  }

  private Answer label(String path) throws Exception {
    return stack.http().send("PATCH", path, MERGE, LABEL);
  }

  private boolean isPaused(String path) throws Exception {
    for (JsonNode condition : stack.http().get(path).json().at("/status/conditions")) {
      if (condition.path("type").asText().equals("Paused")) {
        return condition.path("status").asText().equals("True");
      }
    }
    return false;
  }

  private List<String> findHints() throws SQLException {
    return StoredRows.inEachSchema(stack.local(), "select cluster from %s.deadline_hint");
  }

  private long metric(String name) throws IOException {
    try (InputStream metrics =
        stack.local().address(Component.CLUSTER).resolve("/q/metrics").toURL().openStream()) {
      String line =
          new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
              .lines()
              .filter(row -> row.startsWith(name + " "))
              .findFirst()
              .orElseThrow();
      return Math.round(Double.parseDouble(line.substring(name.length())));
    }
  }
}
