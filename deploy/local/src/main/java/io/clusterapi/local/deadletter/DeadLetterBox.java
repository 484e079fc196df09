package io.clusterapi.local.deadletter;

import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.TopicCreation;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.kafka.ConsumerGroups;
import io.clusterapi.schemas.kafka.PrefixedClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Reads a broker's dead letters, and publishes or discards them. The committed position of the
 * consumer group {@value #GROUP} marks how far they were handled. No record is removed; topics drop
 * theirs after a week.
 */
public final class DeadLetterBox {
  /** The consumer group whose position marks the handled letters. */
  public static final String GROUP = ConsumerGroups.DEAD_LETTERS;

  /**
   * How long a letter can be published again. After a week Kafka may have forgotten that it was
   * handled, and compaction the deletion of its object, while the letter itself may exist for
   * another week.
   */
  private static final Duration WAITS = Duration.ofDays(7);

  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final int LARGEST = 16 << 20;

  private final Map<String, String> client;

  /**
   * @param servers the broker's address, {@code host:port}
   */
  public DeadLetterBox(String servers) {
    this(Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, servers));
  }

  /**
   * @param client properties for the broker, by Kafka's own keys
   */
  public DeadLetterBox(Map<String, String> client) {
    this.client = client;
  }

  /**
   * The result of publishing dead letters again.
   *
   * @param published number of published records, each counted once even if several services
   *     refused it
   * @param outdated number of states that were skipped because their topic has a newer one
   * @param lost letters without their value, which was too large and is no longer on its topic
   */
  public record Redriven(int published, int outdated, List<DeadLetter> lost) {}

  /**
   * The dead letters, oldest first.
   *
   * @param topic limits the result to one topic
   * @param all whether to include handled letters and those older than a week
   */
  public List<DeadLetter> list(Optional<String> topic, boolean all) {
    try (Consumer<byte[], byte[]> consumer = consumer()) {
      return letters(read(consumer, topic, all));
    }
  }

  /**
   * Publishes the waiting records again, unchanged. Skips a state if its topic has a newer one:
   * published after the deletion of its object, it would make the object reappear for every reader.
   */
  public Redriven redrive(Optional<String> topic) {
    try (Consumer<byte[], byte[]> consumer = consumer();
        Producer<byte[], byte[]> producer = producer()) {
      List<ConsumerRecord<byte[], byte[]>> read = read(consumer, topic, false);
      // Every service that reads a topic adds its own copy of the letter.
      Set<String> places = new HashSet<>();
      List<DeadLetter> lost = new ArrayList<>();
      List<Future<RecordMetadata>> sent = new ArrayList<>();
      int outdated = 0;
      List<DeadLetter> letters = letters(read);
      Map<String, Long> newest = newest(letters);
      for (DeadLetter letter : letters) {
        if (letter.offset() >= 0 && !places.add(letter.from() + "@" + letter.offset())) {
          continue;
        }
        if (letter.isState()
            && newest.getOrDefault(id(letter.from(), letter.key()), -1L) > letter.offset()) {
          outdated++;
          continue;
        }
        Optional<byte[]> value =
            letter.valueLeftOut() ? original(letter) : Optional.ofNullable(letter.letter().value());
        if (letter.valueLeftOut() && value.isEmpty()) {
          lost.add(letter);
        } else {
          sent.add(producer.send(letter.again(value.orElse(null))));
        }
      }
      await(sent);
      // After the publishing: an interrupted command publishes records again, and receivers ignore
      // duplicates.
      commit(consumer, read);
      return new Redriven(sent.size(), outdated, lost);
    }
  }

  /** Marks the waiting letters as handled without publishing them, and returns their number. */
  public int discard(Optional<String> topic) {
    try (Consumer<byte[], byte[]> consumer = consumer()) {
      List<ConsumerRecord<byte[], byte[]>> read = read(consumer, topic, false);
      commit(consumer, read);
      return read.size();
    }
  }

  private List<DeadLetter> letters(List<ConsumerRecord<byte[], byte[]>> records) {
    return records.stream()
        .map(record -> DeadLetter.of(record, KafkaPrefix.of(client)))
        .sorted(
            Comparator.comparing((DeadLetter letter) -> letter.from().topic())
                .thenComparing(letter -> letter.from().partition())
                .thenComparing(DeadLetter::offset))
        .toList();
  }

  private List<ConsumerRecord<byte[], byte[]>> read(
      Consumer<byte[], byte[]> consumer, Optional<String> topic, boolean all) {
    Set<String> boxes =
        (topic.isPresent() ? Stream.of(named(topic.get())) : Topics.ALL.stream())
            .map(Topic::deadLetters)
            .collect(Collectors.toSet());
    Map<String, List<PartitionInfo>> listed = consumer.listTopics(PATIENCE);
    Set<String> optional = TopicCreation.optionalTopics(List.of());
    // The list omits a topic without an ACL, which would look empty. This call fails for it.
    boxes.stream()
        .filter(box -> !listed.containsKey(box) && !optional.contains(box))
        .forEach(box -> consumer.partitionsFor(box, PATIENCE));
    List<TopicPartition> partitions =
        listed.entrySet().stream()
            .filter(each -> boxes.contains(each.getKey()))
            .flatMap(each -> each.getValue().stream())
            .map(each -> new TopicPartition(each.topic(), each.partition()))
            .toList();
    Map<TopicPartition, Long> starts = consumer.beginningOffsets(partitions, PATIENCE);
    Map<TopicPartition, Long> ends = consumer.endOffsets(partitions, PATIENCE);
    Map<TopicPartition, OffsetAndMetadata> done =
        all ? Map.of() : consumer.committed(new HashSet<>(partitions), PATIENCE);
    Map<TopicPartition, Long> from = new HashMap<>();
    for (TopicPartition partition : partitions) {
      OffsetAndMetadata committed = done.get(partition);
      long first = Math.max(starts.get(partition), committed == null ? 0 : committed.offset());
      if (first < ends.get(partition)) {
        from.put(partition, first);
      }
    }
    List<ConsumerRecord<byte[], byte[]>> found = new ArrayList<>();
    readOn(consumer, from, ends, found::add);
    if (!all) {
      long oldest = System.currentTimeMillis() - WAITS.toMillis();
      found.removeIf(letter -> letter.timestamp() < oldest);
    }
    return found;
  }

  /** Reads each partition from the given offset to its end. */
  private static void readOn(
      Consumer<byte[], byte[]> consumer,
      Map<TopicPartition, Long> from,
      Map<TopicPartition, Long> ends,
      java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> reader) {
    consumer.assign(from.keySet());
    from.forEach(consumer::seek);
    while (from.keySet().stream()
        .anyMatch(each -> consumer.position(each, PATIENCE) < ends.get(each))) {
      for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(200))) {
        if (record.offset() < ends.get(new TopicPartition(record.topic(), record.partition()))) {
          reader.accept(record);
        }
      }
    }
  }

  /** The latest offset of each key after a dead state, by {@link #id}. */
  private Map<String, Long> newest(List<DeadLetter> letters) {
    Map<TopicPartition, Long> from = new HashMap<>();
    letters.stream()
        .filter(DeadLetter::isState)
        .forEach(letter -> from.merge(letter.from(), letter.offset() + 1, Math::min));
    Map<String, Long> newest = new HashMap<>();
    if (!from.isEmpty()) {
      try (Consumer<byte[], byte[]> consumer = consumer()) {
        Map<TopicPartition, Long> ends = consumer.endOffsets(from.keySet(), PATIENCE);
        from.entrySet().removeIf(each -> each.getValue() >= ends.get(each.getKey()));
        readOn(consumer, from, ends, record -> newest.put(id(record), record.offset()));
      }
    }
    return newest;
  }

  private static String id(ConsumerRecord<byte[], byte[]> record) {
    return id(new TopicPartition(record.topic(), record.partition()), DeadLetter.key(record));
  }

  private static String id(TopicPartition partition, String key) {
    return partition + " " + key;
  }

  private static Topic named(String name) {
    Topic topic = Topics.named(name);
    if (topic == null) {
      throw new IllegalArgumentException(name);
    }
    return topic;
  }

  private static void commit(
      Consumer<byte[], byte[]> consumer, List<ConsumerRecord<byte[], byte[]>> read) {
    Map<TopicPartition, OffsetAndMetadata> done = new HashMap<>();
    for (ConsumerRecord<byte[], byte[]> record : read) {
      done.merge(
          new TopicPartition(record.topic(), record.partition()),
          new OffsetAndMetadata(record.offset() + 1),
          (one, other) -> one.offset() > other.offset() ? one : other);
    }
    consumer.commitSync(done, PATIENCE);
  }

  /** The value from the original topic, if that still has it. */
  private Optional<byte[]> original(DeadLetter letter) {
    try (Consumer<byte[], byte[]> consumer = consumer()) {
      consumer.assign(List.of(letter.from()));
      long first = consumer.beginningOffsets(List.of(letter.from()), PATIENCE).get(letter.from());
      if (letter.offset() < first) {
        return Optional.empty();
      }
      consumer.seek(letter.from(), letter.offset());
      long end = System.nanoTime() + PATIENCE.toNanos();
      while (System.nanoTime() < end) {
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(200))) {
          // Compacted topics have gaps, so the first record found may be another.
          return record.offset() == letter.offset()
              ? Optional.ofNullable(record.value())
              : Optional.empty();
        }
      }
      return Optional.empty();
    }
  }

  private static void await(List<Future<RecordMetadata>> sent) {
    for (Future<RecordMetadata> each : sent) {
      try {
        each.get();
      } catch (ExecutionException e) {
        throw new IllegalStateException(
            "Kafka did not accept a record: " + e.getCause().getMessage(), e.getCause());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while publishing", e);
      }
    }
  }

  private Consumer<byte[], byte[]> consumer() {
    Map<String, Object> properties = new HashMap<>(client);
    properties.put(ConsumerConfig.GROUP_ID_CONFIG, GROUP);
    properties.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, "false");
    properties.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
    properties.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
    return PrefixedClients.consumer(
        properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }

  private Producer<byte[], byte[]> producer() {
    Map<String, Object> properties = new HashMap<>(client);
    properties.put(ProducerConfig.ACKS_CONFIG, "all");
    properties.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, LARGEST);
    return PrefixedClients.producer(
        properties, new ByteArraySerializer(), new ByteArraySerializer());
  }
}
