package io.clusterapi.loop.messaging;

import io.clusterapi.failure.Contact;
import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.loop.leadership.Ownership;
import io.smallrye.common.annotation.Identifier;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;

/**
 * Whether this process reaches Kafka. A consumer without a broker reports no failure: its polls are
 * just empty. But a member of a group gets answers to its heartbeats, so their number must grow.
 */
@Singleton
class KafkaContact implements Contact {
  private static final String KAFKA = "Kafka";

  private final Map<String, Object> client;
  private final Ownership ownership;
  private final TopicSetup topics;
  private final Relay relay;
  private final List<Metric> answerCounts = new CopyOnWriteArrayList<>();

  // Only the thread of Isolation uses these.
  private long answers;
  private long answeredAt = System.nanoTime();

  KafkaContact(
      @Identifier("default-kafka-broker") Map<String, Object> client,
      Ownership ownership,
      TopicSetup topics,
      Relay relay) {
    this.client = client;
    this.ownership = ownership;
    this.topics = topics;
    this.relay = relay;
  }

  /** Counts the answers that this consumer gets. */
  void follow(Consumer<?, ?> consumer) {
    consumer
        .metrics()
        .forEach(
            (name, metric) -> {
              if (name.group().equals("consumer-metrics") && name.name().equals("response-total")) {
                answerCounts.add(metric);
              }
            });
  }

  @Override
  public boolean knows(String peer) {
    return peer.equals(KAFKA);
  }

  @Override
  public Set<String> doubts() {
    long counted =
        answerCounts.stream().mapToLong(count -> ((Number) count.metricValue()).longValue()).sum();
    // A standby is in no group.
    boolean expectsAnswers = ownership.isServing() || !topics.done().toCompletableFuture().isDone();
    if (counted != answers || !expectsAnswers) {
      answers = counted;
      answeredAt = System.nanoTime();
    }
    // The relay may lack one broker while the others answer. It cannot be made during the start.
    boolean relayWaits = ownership.isServing() && relay.trouble().isPresent();
    return System.nanoTime() - answeredAt > SILENCE.toNanos() || relayWaits
        ? Set.of(KAFKA)
        : Set.of();
  }

  /** Every broker has to answer a listing of the groups. */
  @Override
  public boolean reaches(String peer) {
    Map<String, Object> settings = new HashMap<>(client);
    settings.remove(ConsumerConfig.GROUP_ID_CONFIG);
    try {
      Admin admin = Admin.create(settings);
      try {
        admin.listGroups(new ListGroupsOptions().timeoutMs((int) PROBE.toMillis())).all().get();
      } finally {
        admin.close(Duration.ZERO);
      }
    } catch (ExecutionException | KafkaException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
    answeredAt = System.nanoTime();
    return true;
  }

  @Override
  public Optional<HealthIndicator.Trouble> trouble(String peer, boolean alone) {
    return Optional.of(
        new HealthIndicator.Trouble(
            "kafka",
            alone
                ? "This process does not reach Kafka, so another one does its work. Check the network between this process and the brokers."
                : "Kafka does not answer, so the service reads no records. Check that the brokers of capi.kafka.bootstrap-servers run."));
  }
}
