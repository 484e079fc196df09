package io.clusterapi.e2e.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.e2e.stack.ManifestTopic;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.StoredRows;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.schemas.Topics;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A real broker loses its tail, a topic, and everything: with a standby, and with active replicas.
 */
@Tag("long")
class BrokerLossTest {
  private Stack stack;
  private LocalStack local;
  private TestCluster cluster;

  @Test
  void servicesWithAStandbyRebuildKafka() throws Exception {
    try (Stack _ = start(1);
        Standby standby = Standby.start(local, Component.MACHINE)) {
      loseEverything();
      loseATopic();
      // The standby, which has never read or written a record, takes over. The gateway reaches it
      // through the other process.
      loseTheTail(() -> {
        local.kill(Component.MACHINE);
        Standby.awaitLeader(standby.port());
        local.startService(Component.MACHINE);
      });
      aStaleOffsetSkipsNoSubmission();
    }
  }

  @Test
  void activeReplicasRebuildKafka() throws Exception {
    try (Stack _ = start(2)) {
      loseTheTail(() -> {});
      loseATopic();
      loseEverything();
      cluster.delete();
      cluster.awaitGone();
      StoreInvariant.await(stack);
      assertThat(stack.ledger().live(cluster.name())).isEmpty();
    }
  }

  private Stack start(int replicas) throws InterruptedException {
    Path state = Path.of("target", "broker-loss-" + replicas).toAbsolutePath();
    BenchStack.deleteTree(state);
    stack =
        Stack.start(
            state,
            List.of("aws"),
            Map.of(),
            options ->
                options
                    .withReplicas(replicas)
                    .withServiceSettings(Map.of("capi.kafka.partitions", "2")));
    local = stack.local();
    cluster = new TestCluster(stack, "loss", "demo").apply(1, 0).awaitReady(1, 0);
    return stack;
  }

  private void loseEverything() throws Exception {
    recoverFrom(
        "everything",
        () -> {
          cluster.scaleWorkers(1);
          local.kill(Component.KAFKA);
          BenchStack.deleteTree(local.options().state().data(Component.KAFKA));
          local.startKafka();
        });
    cluster.awaitReady(1, 1);
    assertThat(
            stack.ledger().history(cluster.name()).stream()
                .filter(entry -> entry.isInstance() && entry.isCreate()))
        .hasSize(2);
  }

  private void loseTheTail(Runnable meanwhile) throws Exception {
    recoverFrom(
        "its tail",
        () -> {
          local.kill(Component.KAFKA);
          truncate("capi\\..*\\.(desired|observed|changed|commands)\\.v1-\\d+");
          meanwhile.run();
          local.startKafka();
        });
  }

  /** The topic comes back as a broker creates it for a first record, unless a service is faster. */
  private void loseATopic() throws Exception {
    String topic = Topics.MACHINE_OBSERVED.name();
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", stack.kafkaAddress()))) {
      recoverFrom(
          "a topic",
          () -> {
            admin.deleteTopics(List.of(topic)).all().get();
            admin
                .createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                .all()
                .toCompletionStage()
                .exceptionally(_ -> null)
                .toCompletableFuture()
                .get();
          });
      ConfigResource settings = new ConfigResource(ConfigResource.Type.TOPIC, topic);
      assertThat(
              admin
                  .describeConfigs(List.of(settings))
                  .all()
                  .get()
                  .get(settings)
                  .get("cleanup.policy")
                  .value())
          .isEqualTo("compact");
      assertThat(admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions())
          .hasSize(2);
    }
  }

  private void aStaleOffsetSkipsNoSubmission() throws Exception {
    List<String> before = List.of("a", "b", "c", "d");
    List<String> after = List.of("e", "f", "g", "h");
    submit(before);
    awaitConfigMaps(before);
    local.stop(Component.GATEWAY);
    local.kill(Component.KAFKA);
    truncate("capi\\.manifests\\.v1-\\d+");
    local.startKafka();
    submit(after);
    local.startService(Component.GATEWAY);
    awaitConfigMaps(after);
  }

  private void submit(List<String> names) {
    names.forEach(name ->
        new ManifestTopic(stack)
            .submit(
                "notes",
                "apply",
                "{apiVersion: v1, kind: ConfigMap, metadata: {namespace: loss, name: %s}}"
                    .formatted(name)
                    .replaceAll("(\\w+)", "\"$1\""),
                0));
  }

  private void awaitConfigMaps(List<String> names) {
    Awaitility.await("the ConfigMaps " + names)
        .atMost(Settings.patience())
        .until(() ->
            names.stream()
                .allMatch(name -> stack.api().get("v1", "ConfigMap", "loss", name).isPresent()));
  }

  /** Halves the logs of these partitions, as a power cut may. The groups keep their offsets. */
  private void truncate(String partitions) throws IOException {
    try (Stream<Path> files = Files.walk(local.options().state().data(Component.KAFKA))) {
      for (Path file : files.toList()) {
        if (file.toString().endsWith(".log")
            && file.getParent().getFileName().toString().matches(partitions)) {
          try (FileChannel segment = FileChannel.open(file, StandardOpenOption.WRITE)) {
            segment.truncate(segment.size() / 2);
          }
        }
      }
    }
  }

  private void recoverFrom(String loss, Recording.FaultAct fault) throws Exception {
    List<String> before = readRounds();
    fault.run();
    long start = System.nanoTime();
    Awaitility.await("all services notice the loss of " + loss)
        .atMost(Settings.patience())
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> Collections.disjoint(readRounds(), before));
    long noticed = System.nanoTime();
    StoreInvariant.await(stack);
    System.out.printf(
        "Kafka lost %s: noticed after %.0f s, rebuilt %.0f s later, rounds %s%n",
        loss, (noticed - start) / 1e9, (System.nanoTime() - noticed) / 1e9, readRounds());
  }

  private List<String> readRounds() throws SQLException {
    return StoredRows.inEachSchema(local, "select round from %s.kafka_recovery");
  }
}
