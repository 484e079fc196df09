package io.clusterapi.e2e.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.TopicContents;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.EmbeddedKafka;
import io.clusterapi.embedded.KafkaSettings;
import io.clusterapi.embedded.Ports;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.Options;
import io.clusterapi.schemas.RecordKey;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three brokers keep three copies of each record. The broker that leads the partition of the writes
 * stands still: it closes no connection and answers nothing, like a lost host. controlplane-svc
 * publishes the writes, and cluster-svc consumes them.
 */
@Tag("long")
class BrokerFailoverTest {
  /** Kafka itself takes 9 s to give up a broker, and some more if it was the controller. */
  private static final Duration LIMIT = Settings.limit(Duration.ofSeconds(20));

  private static final String TOPIC = "capi.resource.changed.v1";
  private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
  private static final int BROKERS = 3;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private final List<EmbeddedKafka> running = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    running.forEach(EmbeddedKafka::kill);
  }

  @Test
  void everyAcknowledgedWriteIsPublishedAndConsumedWhenOneOfThreeBrokersIsLost() throws Exception {
    List<EmbeddedKafka> brokers = startBrokers();
    Options options =
        Options.onFreePorts(Settings.root(), folder.resolve("stack"))
            .withComponents(Set.of(Component.POSTGRES, Component.CONTROL_PLANE, Component.CLUSTER))
            .withServiceSettings(
                Map.of(
                    "capi.kafka.bootstrap-servers", addresses(brokers),
                    "capi.kafka.replication", "3",
                    "capi.kafka.partitions", "1"));
    try (LocalStack local = LocalStack.start(options);
        ConfigMapWriters writers =
            new ConfigMapWriters(local, List.of(local.port(Component.CONTROL_PLANE)))) {
      writers.awaitMoreWrites(100);
      awaitAnswer(brokers, BrokerFailoverTest::consumedOffset, offset -> offset > 0);
      int lostId = awaitAnswer(brokers, BrokerFailoverTest::leaderId, id -> id >= 0);
      List<EmbeddedKafka> others = new ArrayList<>(brokers);
      EmbeddedKafka lost = others.remove(lostId);

      assertThat(new ProcessBuilder("kill", "-STOP", Long.toString(lost.pid())).start().waitFor())
          .isZero();
      long loss = System.nanoTime();
      Duration written = writers.awaitNewWrite();
      awaitAnswer(others, BrokerFailoverTest::leaderId, id -> id != lostId);
      Duration elected = Duration.ofNanos(System.nanoTime() - loss);
      long end = awaitAnswer(others, BrokerFailoverTest::endOffset, _ -> true);
      awaitAnswer(others, BrokerFailoverTest::consumedOffset, offset -> offset > end);
      Duration consumed = Duration.ofNanos(System.nanoTime() - loss);

      lost.kill();
      awaitPublished(others, writers.acknowledged());
      System.out.printf(
          "three brokers: next write %d ms, new leader %d ms, new events consumed %d ms after the loss; %d writes%n",
          written.toMillis(),
          elected.toMillis(),
          consumed.toMillis(),
          writers.acknowledged().size());
      writers.assertNothingIsLost();
      assertThat(writers.refusals()).isEmpty();
      assertThat(consumed).isLessThan(LIMIT);
    }
  }

  /** Starts them together, since none is ready without a quorum. A broker's id is its index. */
  private List<EmbeddedKafka> startBrokers() {
    List<Integer> ports = Stream.generate(Ports::free).distinct().limit(2 * BROKERS).toList();
    String voters =
        IntStream.range(0, BROKERS)
            .mapToObj(id -> id + "@127.0.0.1:" + ports.get(BROKERS + id))
            .collect(Collectors.joining(","));
    String cluster = Uuid.randomUuid().toString();
    List<CompletableFuture<EmbeddedKafka>> starts = new ArrayList<>();
    for (int id = 0; id < BROKERS; id++) {
      Map<String, String> properties =
          Map.of(
              "format.cluster.id",
              cluster,
              "node.id",
              Integer.toString(id),
              "controller.quorum.voters",
              voters,
              "listeners",
              "CLIENTS://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d"
                  .formatted(ports.get(id), ports.get(BROKERS + id)),
              "offsets.topic.replication.factor",
              "3",
              "min.insync.replicas",
              "2");
      KafkaSettings settings =
          KafkaSettings.in(folder.resolve("broker-" + id))
              .withPort(ports.get(id), "")
              .withProperties(properties);
      starts.add(
          CompletableFuture.supplyAsync(
              () -> {
                EmbeddedKafka broker = EmbeddedKafka.start(settings);
                running.add(broker);
                return broker;
              },
              start -> new Thread(start).start()));
    }
    return starts.stream().map(CompletableFuture::join).toList();
  }

  /**
   * Asks until the answer fits. Each try has a new client, which does not wait for a lost broker.
   */
  private static <T> T awaitAnswer(
      List<EmbeddedKafka> brokers, Function<Admin, KafkaFuture<T>> question, Predicate<T> fits) {
    return await()
        .atMost(Settings.patience())
        .pollInterval(Duration.ofMillis(250))
        .ignoreExceptions()
        .until(
            () -> {
              Admin admin = Admin.create(Map.of("bootstrap.servers", addresses(brokers)));
              try {
                return question.apply(admin).get(1, TimeUnit.SECONDS);
              } finally {
                admin.close(Duration.ZERO);
              }
            },
            fits);
  }

  private static KafkaFuture<Integer> leaderId(Admin admin) {
    return admin
        .describeTopics(List.of(TOPIC))
        .allTopicNames()
        .thenApply(topics -> topics.get(TOPIC).partitions().getFirst().leader().id());
  }

  private static KafkaFuture<Long> endOffset(Admin admin) {
    return admin
        .listOffsets(Map.of(PARTITION, OffsetSpec.latest()))
        .partitionResult(PARTITION)
        .thenApply(end -> end.offset());
  }

  private static KafkaFuture<Long> consumedOffset(Admin admin) {
    return admin
        .listConsumerGroupOffsets(Component.CLUSTER.id())
        .partitionsToOffsetAndMetadata()
        .thenApply(offsets -> offsets.get(PARTITION).offset());
  }

  private static void awaitPublished(List<EmbeddedKafka> brokers, Set<String> names) {
    await("all acknowledged writes on " + TOPIC)
        .atMost(Settings.patience())
        .until(() ->
            TopicContents.read(addresses(brokers), TOPIC::equals).stream()
                .map(record -> RecordKey.parse(record.key()).name())
                .collect(Collectors.toSet())
                .containsAll(names));
  }

  private static String addresses(List<EmbeddedKafka> brokers) {
    return brokers.stream().map(EmbeddedKafka::bootstrapServers).collect(Collectors.joining(","));
  }
}
