package io.clusterapi.loop.messaging;

import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.loop.contact.Isolation;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.kafka.LeaderEpochs;
import io.clusterapi.schemas.kafka.PrefixedClients;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.kafka.KafkaClientMetrics;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.eclipse.microprofile.config.Config;
import org.jboss.logging.Logger;

/**
 * Reads the states and commands of an active replica with one consumer, so that one assignment
 * covers both. It takes the place of the two channels, with their settings and their offsets.
 */
@ApplicationScoped
public class ReplicaConsumer implements HealthIndicator {
  private static final Logger LOG = Logger.getLogger(ReplicaConsumer.class);
  private static final Duration TRY_AGAIN = Duration.ofMillis(300);
  private static final Duration LEAVE = Duration.ofSeconds(1);
  private static final Duration WARN_EVERY = Duration.ofSeconds(30);

  /** A member learns of a rebalance by its heartbeat, and a hand-over takes two rebalances. */
  private static final int HEARTBEAT_MILLIS = 500;

  /** A partition that is resumed waits for the fetch under way. */
  private static final int FETCH_WAIT_MILLIS = 1000;

  private final ConsumerRewinds rewinds;
  private final RecordSampler sampler;
  private final Map<String, Object> client;
  private final Config config;
  private final ServiceDefinition definition;
  private final Channels channels;
  private final TopicSetup topics;
  private final Ownership ownership;
  private final Isolation isolation;
  private final KafkaContact contact;
  private final StatesConsumer states;
  private final CommandsConsumer commands;
  private final MeterRegistry metrics;
  private final Thread thread = new Thread(this::run, "capi-consumer");
  private final Progress progress = new Progress("consumer", "read its topics");
  private volatile boolean stopped;

  ReplicaConsumer(
      @Identifier("default-kafka-broker") Map<String, Object> client,
      Config config,
      ServiceDefinition definition,
      Channels channels,
      TopicSetup topics,
      Ownership ownership,
      Isolation isolation,
      KafkaContact contact,
      StatesConsumer states,
      CommandsConsumer commands,
      MeterRegistry metrics,
      RecordSampler sampler,
      ConsumerRewinds rewinds) {
    this.rewinds = rewinds;
    this.sampler = sampler;
    this.client = client;
    this.config = config;
    this.definition = definition;
    this.channels = channels;
    this.topics = topics;
    this.ownership = ownership;
    this.isolation = isolation;
    this.contact = contact;
    this.states = states;
    this.commands = commands;
    this.metrics = metrics;
  }

  /** Joins the group once the topics exist. */
  public void start() {
    thread.setDaemon(true);
    thread.setUncaughtExceptionHandler((_, failure) -> progress.fail(failure));
    thread.setContextClassLoader(ReplicaConsumer.class.getClassLoader());
    topics.done().thenRun(thread::start);
  }

  /** Leaves the group, so that the other replicas get the partitions at once. Blocks. */
  public void stop() {
    stopped = true;
    try {
      thread.join(LEAVE.multipliedBy(2).toMillis());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public Optional<Trouble> trouble() {
    return progress.trouble();
  }

  @Override
  public boolean delaysChanges() {
    return true;
  }

  private void run() {
    topics.awaitClients();
    Consumer<String, byte[]> consumer = connect(Channels.STATES, channels.statesGroup());
    // It neither joins its group nor reads.
    try (Consumer<String, byte[]> keeper = connect(Channels.COMMANDS, channels.commandsGroup());
        KafkaClientMetrics meters = new KafkaClientMetrics(consumer)) {
      meters.bindTo(metrics);
      contact.follow(consumer);
      LeaderEpochs.forgetLostPartitions(consumer);
      try {
        poll(
            new GroupMember(
                consumer,
                ownership,
                isolation::standsAside,
                new GroupMember.Feed(
                    namesOf(definition.subscriptions()),
                    consumer,
                    states::consume,
                    new HandledOffsets()),
                new GroupMember.Feed(
                    namesOf(definition.commandTopics()),
                    keeper,
                    commands::consumeInOrder,
                    new HandledOffsets()),
                sampler::save));
      } finally {
        consumer.close(CloseOptions.timeout(LEAVE));
      }
    }
  }

  private void poll(GroupMember member) {
    Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    rewinds.register(toStart ->
        Uni.createFrom().item(() -> member.rewind(toStart)).runSubscriptionOn(tasks::add));
    // The first calls of a cold client may time out.
    long warnFrom = System.nanoTime() + WARN_EVERY.toNanos();
    while (!stopped) {
      try {
        Optional.ofNullable(tasks.poll()).ifPresent(Runnable::run);
        member.step();
        progress.advance(() -> !stopped);
      } catch (KafkaException e) {
        sampler.suspectLoss();
        if (System.nanoTime() - warnFrom >= 0) {
          warnFrom = System.nanoTime() + WARN_EVERY.toNanos();
          LOG.warnf("this replica is waiting for its consumer group: %s", e.getMessage());
        }
        LockSupport.parkNanos(TRY_AGAIN.toNanos());
      } catch (WrongSetting e) {
        ownership.superseded(e.getMessage());
        return;
      } catch (RuntimeException e) {
        LOG.error("the Kafka consumer failed", e);
        ownership.superseded("this replica cannot read its topics");
        return;
      }
    }
  }

  private Consumer<String, byte[]> connect(String channel, String group) {
    Map<String, Object> settings = new HashMap<>(client);
    settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, FETCH_WAIT_MILLIS);
    for (String name : ConsumerConfig.configNames()) {
      config
          .getOptionalValue("mp.messaging.incoming." + channel + "." + name, String.class)
          .ifPresent(value -> settings.put(name, value));
    }
    // The channel's own client exists too, though it never joins.
    settings.merge(
        ConsumerConfig.CLIENT_ID_CONFIG, "replica-" + channel, (own, mark) -> own + "-" + mark);
    settings.put(ConsumerConfig.GROUP_ID_CONFIG, group);
    settings.put(ConsumerConfig.GROUP_PROTOCOL_CONFIG, "classic");
    settings.put(
        ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG, ClusterAssignor.class.getName());
    settings.put(ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, HEARTBEAT_MILLIS);
    settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    return PrefixedClients.consumer(
        settings, new StringDeserializer(), new ByteArrayDeserializer());
  }

  private static Set<String> namesOf(Set<Topic> topics) {
    return topics.stream().map(Topic::name).collect(Collectors.toSet());
  }
}
