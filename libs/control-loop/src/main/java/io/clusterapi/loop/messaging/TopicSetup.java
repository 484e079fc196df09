package io.clusterapi.loop.messaging;

import io.clusterapi.failure.ServerWait;
import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.RecordKey;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.TopicCreation;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.kafka.KafkaSetup;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Prepares the topics before the channels connect, see {@link KafkaSetup}. Nothing is published
 * before: a topic that came to be by a first record would lose states after a week.
 */
@ApplicationScoped
public class TopicSetup {
  private static final Logger LOG = Logger.getLogger(TopicSetup.class);
  private static final Duration AGAIN = Duration.ofSeconds(5);

  /** The setup blocks while Kafka is away. A pool of Quarkus would make a shutdown wait for it. */
  public static final Executor OWN_THREAD = work -> new Thread(work, "capi-topics").start();

  private final KafkaSetup setup;
  private final Set<Topic> needed;

  /** The topics of other providers, which exist only if Kafka permits it or they are installed. */
  private final Set<String> optional;

  /** Whether each optional topic existed when this process last asked. */
  private final Map<String, Boolean> optionalExists = new ConcurrentHashMap<>();

  private final Set<String> reportedAbsent = ConcurrentHashMap.newKeySet();

  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private volatile CompletableFuture<Void> placesFree = CompletableFuture.completedFuture(null);
  private volatile boolean stopped;

  /** The most partitions that this process has seen each topic have. */
  private final Map<String, Integer> partitionCounts = new ConcurrentHashMap<>();

  /**
   * @param partitions {@code capi.kafka.partitions}: partitions of each topic that this service
   *     creates
   * @param replication {@code capi.kafka.replication}: copies of each record; -1 takes the broker's
   *     default
   */
  public TopicSetup(
      @Identifier("default-kafka-broker") Map<String, Object> client,
      @ConfigProperty(name = "capi.kafka.partitions", defaultValue = "6") int partitions,
      @ConfigProperty(name = "capi.kafka.replication", defaultValue = "-1") short replication,
      Channels channels) {
    this.setup = new KafkaSetup(client, partitions, replication, channels.groups());
    this.needed = channels.commandTopics();
    this.optional = TopicCreation.optionalTopics(needed);
  }

  /**
   * Blocking. A broker that does not answer in time is asked again in the background, while the
   * service goes on without it.
   *
   * @param leads whether this process takes the places of a predecessor at once; may block
   * @throws ConfigurationException when this cannot work until somebody changes a setting or a
   *     topic
   */
  public void run(Duration timeout, BooleanSupplier leads) {
    try {
      attempt(timeout, leads);
    } catch (WrongSetting e) {
      throw new ConfigurationException(e.getMessage());
    } catch (TimeoutException e) {
      LOG.warnf(
          "Kafka at %s does not answer (%s). Nothing is published until it does."
              + " If Kafka is running, check that capi.kafka.security-protocol matches the protocol of that port",
          setup.client().get("bootstrap.servers"), e.getMessage());
      again(timeout, leads);
    }
  }

  /** Blocks until clients of Kafka can be made. Before that, the channels would fail the start. */
  public void awaitClients() {
    if (!ServerWait.await(setup::findObstacle, LOG::warn)) {
      throw new ConfigurationException("stopped while waiting for Kafka");
    }
  }

  /**
   * Takes the places of the predecessor in the consumer groups, if it has not left them. Kafka
   * would wait for it.
   */
  public void takePlaces(Duration timeout) {
    placesFree =
        CompletableFuture.runAsync(
            () -> {
              try {
                setup.takePlaces(timeout);
              } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
              }
            },
            OWN_THREAD);
  }

  /** Ends when {@link #takePlaces} would no longer remove the consumers of this process. */
  CompletionStage<Void> placesFree() {
    return placesFree.minimalCompletionStage();
  }

  /** Ends when the topics are as they have to be. */
  public CompletionStage<Void> done() {
    return done.minimalCompletionStage();
  }

  /** Notes the existing partitions. Answers whether no topic is missing or has shrunk. */
  public boolean notePartitions(Set<TopicPartition> existing) {
    Map<String, Integer> counts = new HashMap<>();
    existing.forEach(partition -> counts.merge(partition.topic(), 1, Integer::sum));
    counts.forEach((topic, count) -> partitionCounts.merge(topic, count, Math::max));
    boolean complete = true;
    for (String topic : TopicCreation.settingsByTopic().keySet()) {
      boolean exists = counts.containsKey(topic);
      boolean expected =
          !optional.contains(topic) || Boolean.TRUE.equals(optionalExists.put(topic, exists));
      complete &= exists ? counts.get(topic).equals(partitionCounts.get(topic)) : !expected;
    }
    return complete;
  }

  /**
   * Those of the topics that belong to a provider and do not exist. A record for one would hold up
   * all others, and any user can name the kind of a provider that is not installed.
   */
  Uni<Set<String>> findAbsent(Set<String> topics) {
    List<String> doubtful =
        topics.stream()
            .filter(topic -> optional.contains(topic) && !optionalExists.getOrDefault(topic, false))
            .toList();
    if (doubtful.isEmpty()) {
      return Uni.createFrom().item(Set.of());
    }
    Context caller = Vertx.currentContext();
    return Uni.createFrom()
        .item(() -> doubtful.stream().filter(topic -> !exists(topic)).collect(Collectors.toSet()))
        .runSubscriptionOn(OWN_THREAD)
        .emitOn(caller == null ? Runnable::run : work -> caller.runOnContext(_ -> work.run()));
  }

  /** Blocks. */
  private boolean exists(String topic) {
    try {
      boolean exists = setup.hasTopic(topic, AGAIN);
      optionalExists.put(topic, exists);
      if (!exists && reportedAbsent.add(topic)) {
        LOG.warnf(
            "commands cannot be published yet, because topic %s does not exist or has no ACL."
                + " If the provider that uses this topic is installed, run capi topics, and create the"
                + " topics and ACLs that it lists",
            KafkaPrefix.of(setup.client()).add(topic));
      }
      return exists;
    } catch (TimeoutException e) {
      throw new KafkaException(e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new KafkaException(e);
    }
  }

  /**
   * Creates lost topics as they were, and corrects those that a broker has created instead. Blocks.
   *
   * @throws WrongSetting if Kafka does not permit that
   */
  public void repair(Duration timeout) throws TimeoutException, InterruptedException {
    setup.repair(Map.copyOf(partitionCounts), timeout, needed);
  }

  /**
   * The partition of a key; -1 leaves it to the producer. The producer alone would also use a topic
   * that a broker has created with too few partitions, and the key would end up in two of them.
   */
  int choosePartition(String topic, String key) {
    Integer count = partitionCounts.get(topic);
    return count == null ? -1 : RecordKey.partition(key, count);
  }

  private void attempt(Duration timeout, BooleanSupplier leads) throws TimeoutException {
    try {
      int created = setup.run(timeout, leads, needed);
      if (created > 0) {
        LOG.infof("created %d topics", created);
      }
      done.complete(null);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void again(Duration timeout, BooleanSupplier leads) {
    Executor later =
        CompletableFuture.delayedExecutor(AGAIN.toMillis(), TimeUnit.MILLISECONDS, OWN_THREAD);
    later.execute(() -> {
      if (stopped) {
        return;
      }
      try {
        attempt(timeout, leads);
      } catch (WrongSetting e) {
        LOG.error(e.getMessage());
        Quarkus.asyncExit(1);
      } catch (TimeoutException _) {
        again(timeout, leads);
      }
    });
  }

  @PreDestroy
  void stop() {
    stopped = true;
  }
}
