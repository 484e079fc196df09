package io.clusterapi.loop.messaging;

import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.kafka.PrefixedClients;
import io.smallrye.common.annotation.Identifier;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Finds records that this service has not acknowledged yet. It reads them itself. A comparison of
 * offsets would wait for other namespaces, and for ever for tombstones that compaction has removed.
 */
@ApplicationScoped
public class Backlog {
  private static final Duration POLL = Duration.ofMillis(100);

  private final Map<String, Object> client;
  private final Channels channels;

  Backlog(@Identifier("default-kafka-broker") Map<String, Object> client, Channels channels) {
    this.client = client;
    this.channels = channels;
  }

  /** Whether no record of these namespaces waits; false if Kafka does not say in time. Blocks. */
  public boolean isEmpty(Set<String> namespaces, Duration wait) {
    return !find(within(namespaces), false, wait).orElse(true);
  }

  /**
   * Whether the topics have any record of these namespaces; empty if Kafka does not say in time.
   */
  public Optional<Boolean> hasRecords(Set<String> namespaces, Duration wait) {
    return find(within(namespaces), true, wait);
  }

  /** Whether no record before these offsets waits; false if Kafka does not say in time. Blocks. */
  public boolean hasReached(Map<TopicPartition, Long> ends, Duration wait) {
    return !find(
            record ->
                record.offset()
                    < ends.getOrDefault(new TopicPartition(record.topic(), record.partition()), 0L),
            false,
            wait)
        .orElse(true);
  }

  private static Predicate<ConsumerRecord<String, byte[]>> within(Set<String> namespaces) {
    return record -> record.key() != null && namespaces.contains(record.key().split("/", 2)[0]);
  }

  private Optional<Boolean> find(
      Predicate<ConsumerRecord<String, byte[]>> wanted, boolean fromStart, Duration wait) {
    for (Map.Entry<String, Set<Topic>> group : channels.topics().entrySet()) {
      try (Consumer<String, byte[]> reader = reader(group.getKey(), wait)) {
        if (!isEmpty(reader, group.getValue(), wanted, fromStart, wait)) {
          return Optional.of(true);
        }
      } catch (TimeoutException _) {
        return Optional.empty();
      }
    }
    return Optional.of(false);
  }

  private static boolean isEmpty(
      Consumer<String, byte[]> reader,
      Set<Topic> topics,
      Predicate<ConsumerRecord<String, byte[]>> wanted,
      boolean fromStart,
      Duration wait) {
    List<TopicPartition> partitions =
        topics.stream()
            .flatMap(topic -> reader.partitionsFor(topic.name()).stream())
            .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
            .toList();
    reader.assign(partitions);
    if (fromStart) {
      reader.seekToBeginning(partitions);
    }
    Map<TopicPartition, Long> ends = reader.endOffsets(partitions);
    long deadline = System.nanoTime() + wait.toNanos();
    while (partitions.stream().anyMatch(one -> reader.position(one) < ends.get(one))) {
      if (System.nanoTime() - deadline > 0) {
        throw new TimeoutException();
      }
      for (ConsumerRecord<String, byte[]> record : reader.poll(POLL)) {
        if (wanted.test(record)) {
          return false;
        }
      }
    }
    return true;
  }

  /** Starts at the group's offsets. It neither joins the group nor commits. */
  private Consumer<String, byte[]> reader(String group, Duration wait) {
    Map<String, Object> settings = new HashMap<>(client);
    settings.put(ConsumerConfig.GROUP_ID_CONFIG, group);
    settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
    settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
    settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, (int) POLL.toMillis());
    settings.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, 1 << 20);
    settings.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) wait.toMillis());
    return PrefixedClients.consumer(
        settings, new StringDeserializer(), new ByteArrayDeserializer());
  }
}
