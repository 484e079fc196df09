package io.clusterapi.local.events;

import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.EventCodec.UnreadableEvent;
import io.clusterapi.schemas.RecordKey;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.kafka.PrefixedClients;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Reads states and commands like any consumer, and describes them. Compacted topics always have the
 * last state of each object, and earlier ones for some time.
 */
public final class EventReader {
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final Duration POLL = Duration.ofMillis(500);

  private final Map<String, String> client;
  private final Predicate<RecordKey> wanted;
  private final EventCodec codec = new EventCodec();
  private final Story story = new Story();

  /**
   * An event.
   *
   * @param at when it was published
   */
  public record Happening(Instant at, RecordKey key, String what) {}

  /**
   * @param client properties for the broker, by Kafka's own keys
   */
  public EventReader(Map<String, String> client, Predicate<RecordKey> wanted) {
    this.client = client;
    this.wanted = wanted;
  }

  /**
   * Reports all events in order of time.
   *
   * @param follow whether to continue with new events until the thread is interrupted
   */
  public void read(boolean follow, java.util.function.Consumer<Happening> listener) {
    try (Consumer<String, byte[]> consumer = consumer()) {
      List<TopicPartition> partitions =
          consumer.listTopics(PATIENCE).entrySet().stream()
              .filter(each -> isTold(Topics.named(each.getKey())))
              .flatMap(each -> each.getValue().stream())
              .map(each -> new TopicPartition(each.topic(), each.partition()))
              .toList();
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions, PATIENCE);
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      List<ConsumerRecord<String, byte[]>> past = new ArrayList<>();
      while (partitions.stream()
          .anyMatch(each -> consumer.position(each, PATIENCE) < ends.get(each))) {
        consumer.poll(POLL).forEach(past::add);
      }
      past.sort(Comparator.comparingLong(ConsumerRecord::timestamp));
      past.forEach(record -> tell(record, listener));
      while (follow && !Thread.currentThread().isInterrupted()) {
        consumer.poll(POLL).forEach(record -> tell(record, listener));
      }
    }
  }

  private static boolean isTold(Topic topic) {
    return topic != null && topic.kind() != Topic.Kind.LOG;
  }

  private void tell(
      ConsumerRecord<String, byte[]> record, java.util.function.Consumer<Happening> listener) {
    try {
      RecordKey key = RecordKey.parse(String.valueOf(record.key()));
      if (wanted.test(key)) {
        story
            .tell(
                Topics.named(record.topic()),
                key,
                record.value() == null ? null : codec.decode(record.value()))
            .ifPresent(what ->
                listener.accept(
                    new Happening(Instant.ofEpochMilli(record.timestamp()), key, what)));
      }
    } catch (IllegalArgumentException | UnreadableEvent _) {
      // Services put such a record among the dead letters, where ./capi dlq shows it with the
      // reason.
    }
  }

  private Consumer<String, byte[]> consumer() {
    Map<String, Object> properties = new HashMap<>(client);
    properties.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
    properties.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
    return PrefixedClients.consumer(
        properties, new StringDeserializer(), new ByteArrayDeserializer());
  }
}
