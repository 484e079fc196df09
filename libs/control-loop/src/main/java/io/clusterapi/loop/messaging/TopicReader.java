package io.clusterapi.loop.messaging;

import io.smallrye.common.annotation.Identifier;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads topics from given offsets, without a consumer group. */
@Singleton
public class TopicReader {
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration PATIENCE = Duration.ofSeconds(20);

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
    try (KafkaConsumer<String, byte[]> consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new ByteArrayDeserializer())) {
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
}
