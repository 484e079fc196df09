package io.clusterapi.loop.messaging;

import io.clusterapi.loop.persistence.recovery.RecordSample;
import io.clusterapi.schemas.TopicCreation;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.kafka.KafkaRefusal;
import io.clusterapi.schemas.kafka.PrefixedClients;
import io.smallrye.common.annotation.Identifier;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads topics from given offsets, without a consumer group. */
@Singleton
public class TopicReader {
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /** A seek discards the fetched records, so it pays only over this many. */
  private static final int SHORTEST_SEEK = 200;

  /**
   * What Kafka has at one moment.
   *
   * @param ends the end offset of each existing partition of the project's topics
   * @param found the records that were asked for, unless they are lost, compacted or expired
   */
  public record Inspection(Map<TopicPartition, Long> ends, List<RecordSample> found) {}

  private final Map<String, Object> settings;

  TopicReader(@Identifier("default-kafka-broker") Map<String, Object> client) {
    settings = new HashMap<>(client);
    settings.remove(ConsumerConfig.GROUP_ID_CONFIG);
    settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
    settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
    settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, (int) POLL.toMillis());
    settings.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, 1 << 20);
    settings.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) PATIENCE.toMillis());
  }

  /**
   * Reads to the present end, for 20 s at most. Blocks.
   *
   * @param from a partition without a valid offset is read from its start
   * @param reader takes a record, and answers whether it wants a further batch
   * @return the next offset of each partition
   */
  public Map<TopicPartition, Long> read(
      Set<String> topics,
      Map<TopicPartition, Long> from,
      Predicate<ConsumerRecord<String, byte[]>> reader) {
    try (Consumer<String, byte[]> consumer =
        PrefixedClients.consumer(settings, new StringDeserializer(), new ByteArrayDeserializer())) {
      List<TopicPartition> partitions =
          topics.stream()
              .flatMap(topic -> consumer.partitionsFor(topic).stream())
              .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
              .toList();
      consumer.assign(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      for (TopicPartition partition : partitions) {
        long offset = from.getOrDefault(partition, 0L);
        consumer.seek(partition, offset > ends.get(partition) ? 0 : offset);
      }
      long deadline = System.nanoTime() + PATIENCE.toNanos();
      boolean wanted = true;
      while (wanted
          && System.nanoTime() - deadline < 0
          && partitions.stream().anyMatch(one -> consumer.position(one) < ends.get(one))) {
        for (ConsumerRecord<String, byte[]> record : consumer.poll(POLL)) {
          wanted = reader.test(record);
        }
      }
      Map<TopicPartition, Long> next = new HashMap<>();
      partitions.forEach(partition -> next.put(partition, consumer.position(partition)));
      return next;
    }
  }

  /**
   * Reads the records at the offsets of samples, and the last record of each partition of some
   * topics. Blocks.
   *
   * @throws KafkaException if Kafka does not answer, or a log shrinks meanwhile
   * @throws WrongSetting if an ACL is missing
   */
  public Inspection inspect(Set<String> lastOf, List<RecordSample> samples) {
    Map<String, Object> sparse = new HashMap<>(settings);
    sparse.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
    sparse.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, 1 << 17);
    try (Consumer<String, byte[]> consumer =
        PrefixedClients.consumer(sparse, new StringDeserializer(), new ByteArrayDeserializer())) {
      List<TopicPartition> partitions = listPartitions(consumer);
      consumer.assign(partitions);
      Map<TopicPartition, Long> starts = consumer.beginningOffsets(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      Map<TopicPartition, NavigableSet<Long>> wanted = new HashMap<>();
      BiConsumer<TopicPartition, Long> want =
          (partition, offset) -> {
            if (ends.containsKey(partition)
                && offset >= starts.get(partition)
                && offset < ends.get(partition)) {
              wanted.computeIfAbsent(partition, _ -> new TreeSet<>()).add(offset);
            }
          };
      samples.forEach(sample -> want.accept(sample.partition(), sample.offset()));
      partitions.stream()
          .filter(one -> lastOf.contains(one.topic()))
          .forEach(one -> want.accept(one, ends.get(one) - 1));
      return new Inspection(ends, readAt(consumer, wanted));
    } catch (AuthorizationException e) {
      throw KafkaRefusal.explain(e, settings);
    }
  }

  /**
   * Kafka's list silently omits a topic without an ACL, which would then count as lost. Asked by
   * its name, Kafka says which of the two it is. A provider's topic may be absent for both reasons.
   */
  private static List<TopicPartition> listPartitions(Consumer<String, byte[]> consumer) {
    Map<String, List<PartitionInfo>> listed = consumer.listTopics();
    Set<String> optional = TopicCreation.optionalTopics(List.of());
    List<PartitionInfo> partitions = new ArrayList<>();
    for (String topic : TopicCreation.settingsByTopic().keySet()) {
      if (listed.containsKey(topic)) {
        partitions.addAll(listed.get(topic));
      } else if (!optional.contains(topic)) {
        partitions.addAll(consumer.partitionsFor(topic));
      }
    }
    return partitions.stream()
        .map(one -> new TopicPartition(one.topic(), one.partition()))
        .toList();
  }

  private static List<RecordSample> readAt(
      Consumer<String, byte[]> consumer, Map<TopicPartition, NavigableSet<Long>> wanted) {
    List<RecordSample> found = new ArrayList<>();
    consumer.assign(wanted.keySet());
    wanted.forEach((partition, offsets) -> consumer.seek(partition, offsets.first()));
    long lastRecord = System.nanoTime();
    while (!wanted.isEmpty()) {
      if (System.nanoTime() - lastRecord > PATIENCE.toNanos()) {
        throw new KafkaException("Kafka returned no records from " + wanted.keySet());
      }
      for (ConsumerRecord<String, byte[]> record : consumer.poll(POLL)) {
        lastRecord = System.nanoTime();
        RecordSample sample = RecordSample.of(record);
        if (wanted.get(sample.partition()).contains(sample.offset())) {
          found.add(sample);
        }
      }
      for (TopicPartition partition : List.copyOf(wanted.keySet())) {
        long position = consumer.position(partition);
        Long next = wanted.get(partition).ceiling(position);
        if (next == null) {
          wanted.remove(partition);
          consumer.pause(List.of(partition));
        } else if (next - position > SHORTEST_SEEK) {
          consumer.seek(partition, next);
        }
      }
    }
    return found;
  }
}
