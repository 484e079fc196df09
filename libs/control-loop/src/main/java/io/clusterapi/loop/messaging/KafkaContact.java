package io.clusterapi.loop.messaging;

import io.clusterapi.failure.Contact;
import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.schemas.kafka.BrokerAnswers;
import io.smallrye.common.annotation.Identifier;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.KafkaException;

/** Whether this process reaches Kafka. It probes when its consumers get no answers. */
@Singleton
class KafkaContact implements Contact {
  private static final String KAFKA = "Kafka";

  /** A standby is in no group, so it gets answers only to its probes. */
  private static final Duration SILENCE_OF_A_STANDBY = Duration.ofSeconds(30);

  private final RecordSampler sampler;
  private final Map<String, Object> client;
  private final Ownership ownership;
  private final TopicSetup topics;
  private final Relay relay;
  private final BrokerAnswers answers = new BrokerAnswers();

  // Only the thread of Isolation uses it.
  private long answeredAt = System.nanoTime();

  KafkaContact(
      @Identifier("default-kafka-broker") Map<String, Object> client,
      Ownership ownership,
      TopicSetup topics,
      Relay relay,
      RecordSampler sampler) {
    this.sampler = sampler;
    this.client = client;
    this.ownership = ownership;
    this.topics = topics;
    this.relay = relay;
  }

  /** Counts the answers that this consumer gets. */
  void follow(Consumer<?, ?> consumer) {
    answers.follow(consumer);
  }

  @Override
  public boolean knows(String peer) {
    return peer.equals(KAFKA);
  }

  @Override
  public Set<String> doubts() {
    if (answers.haveGrown()) {
      answeredAt = System.nanoTime();
    }
    boolean expectsAnswers = ownership.isServing() || !topics.done().toCompletableFuture().isDone();
    Duration silence = expectsAnswers ? SILENCE : SILENCE_OF_A_STANDBY;
    // The relay may lack one broker while the others answer. It cannot be made during the start.
    boolean relayWaits = ownership.isServing() && relay.trouble().isPresent();
    if (answers.haveDisconnected() || relayWaits) {
      sampler.suspectLoss();
    }
    return System.nanoTime() - answeredAt > silence.toNanos() || relayWaits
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
    } catch (ExecutionException | KafkaException _) {
      return false;
    } catch (InterruptedException _) {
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
                ? "This process cannot reach Kafka, so another process has taken over its work."
                    + " Check the network between this process and the brokers."
                : "Kafka does not answer, so the service cannot read records. Check that the"
                    + " brokers in capi.kafka.bootstrap-servers are running."));
  }
}
