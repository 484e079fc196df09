package io.clusterapi.mirror;

import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.KnownSchemas;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.kafka.ConsumerGroups;
import io.clusterapi.schemas.kafka.CrashGuard;
import io.clusterapi.schemas.kafka.KafkaRefusal;
import io.clusterapi.schemas.kafka.LeaderEpochs;
import io.clusterapi.schemas.kafka.PrefixedClients;
import io.clusterapi.schemas.kafka.SchemaTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Copies topics on a thread of its own. The processes that run it share the partitions. Records and
 * offsets are written in one transaction: a process that has lost a partition could otherwise put
 * an old state behind a newer one, and compaction would keep the old one.
 */
public final class Mirror implements AutoCloseable {
  private static final Logger LOG = Logger.getLogger(Mirror.class.getName());
  private static final Duration POLL = Duration.ofSeconds(5);
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Map<String, Object> client;
  private final MirrorSettings settings;
  private final WireFormat format;
  private final Thread thread = new Thread(this::run, "mirror");
  private final CountDownLatch closed = new CountDownLatch(1);
  private final AtomicLong copied = new AtomicLong();
  private final AtomicLong skipped = new AtomicLong();
  private final AtomicLong failures = new AtomicLong();
  private final Set<String> logged = new HashSet<>();
  private volatile Consumer<byte[], byte[]> polling;

  /**
   * @param client properties of Kafka clients
   */
  public Mirror(Map<String, ?> client, MirrorSettings settings) {
    this.client = new HashMap<>(client);
    this.client.remove(ConsumerConfig.GROUP_ID_CONFIG);
    this.settings = settings;
    this.format = new WireFormat(new Registry(settings), KafkaPrefix.of(client));
    thread.setDaemon(true);
  }

  public void start() {
    thread.start();
  }

  public long copied() {
    return copied.get();
  }

  /** The number of records that could not be read and have no copy. */
  public long skipped() {
    return skipped.get();
  }

  /** The number of failed tries at the registry or at Kafka. Each is repeated. */
  public long failures() {
    return failures.get();
  }

  private void run() {
    try {
      do {
        try {
          connectAndCopy();
        } catch (RuntimeException | ExecutionException | TimeoutException e) {
          if (closed.getCount() > 0) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            WrongSetting wrong = KafkaRefusal.explain(e, client);
            report(
                wrong != null
                    ? wrong.getMessage()
                    : "Kafka failed: " + Objects.toString(cause.getMessage(), "no answer in time"));
          }
        }
      } while (!closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void report(String problem) {
    failures.incrementAndGet();
    if (logged.size() > 100) {
      logged.clear();
    }
    if (logged.add(problem)) {
      LOG.warning("The mirror will retry. " + problem);
    }
  }

  /** After a failure, new clients go on from the committed offsets. */
  private void connectAndCopy() throws ExecutionException, TimeoutException, InterruptedException {
    try (Admin admin = Admin.create(client)) {
      CopyTopics.createMissing(admin, KafkaPrefix.of(client), settings.topics());
    }
    try (var consumer = openConsumer()) {
      polling = consumer;
      LeaderEpochs.forgetLostPartitions(consumer);
      var producer = openProducer();
      try {
        producer.initTransactions();
        consumer.subscribe(settings.topics().stream().map(Topic::name).toList());
        copyUntilClosed(consumer, producer);
      } finally {
        producer.close(PAUSE);
      }
    }
  }

  private void copyUntilClosed(Consumer<byte[], byte[]> consumer, Producer<byte[], byte[]> producer)
      throws ExecutionException, TimeoutException, InterruptedException {
    long resumeAt = System.nanoTime();
    while (closed.getCount() > 0) {
      if (System.nanoTime() - resumeAt >= 0) {
        consumer.resume(consumer.paused());
      }
      ConsumerRecords<byte[], byte[]> records =
          consumer.poll(consumer.paused().isEmpty() ? POLL : PAUSE);
      learnSchemas(records);
      Batch batch = new Batch();
      for (TopicPartition partition : records.partitions()) {
        try {
          batch.add(partition, records.records(partition), producer);
        } catch (Registry.Failure e) {
          // Only this partition waits, so a refused subject holds up no other topic.
          report(e.getMessage());
          consumer.seek(partition, records.records(partition).getFirst().offset());
          consumer.pause(List.of(partition));
          resumeAt = System.nanoTime() + PAUSE.toNanos();
        }
      }
      batch.fatal.send(client);
      batch.commit(consumer, producer);
    }
  }

  /** During a rolling upgrade, a record may be newer than this build. */
  private void learnSchemas(ConsumerRecords<byte[], byte[]> records) throws TimeoutException {
    List<byte[]> values = new ArrayList<>();
    records.forEach(record -> values.add(record.value()));
    Set<Long> missing = KnownSchemas.OF_PROCESS.findMissing(values);
    if (!missing.isEmpty()) {
      new SchemaTopic(client)
          .find(missing, TIMEOUT)
          .values()
          .forEach(KnownSchemas.OF_PROCESS::learn);
    }
  }

  /** The content of one transaction. */
  private final class Batch {
    private final List<ProducerRecord<byte[], byte[]>> copies = new ArrayList<>();
    private final Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    private final FatalRecords fatal = new FatalRecords(KafkaPrefix.of(client));
    private int unreadable;

    /** Adds all records of a partition, or none. */
    void add(
        TopicPartition partition,
        List<ConsumerRecord<byte[], byte[]>> records,
        Producer<byte[], byte[]> producer)
        throws Registry.Failure, InterruptedException {
      Topic topic = Topics.named(partition.topic());
      String copy = MirrorSettings.copyOf(topic.name());
      // A copy that somebody else has created may have fewer partitions.
      int number = partition.partition() % producer.partitionsFor(copy).size();
      List<ProducerRecord<byte[], byte[]>> converted = new ArrayList<>();
      FatalRecords found = new FatalRecords(KafkaPrefix.of(client));
      String reason = "";
      for (ConsumerRecord<byte[], byte[]> record : records) {
        try {
          byte[] value = record.value() == null ? null : format.convert(topic, record);
          converted.add(
              new ProducerRecord<>(
                  copy, number, record.timestamp(), record.key(), value, record.headers()));
        } catch (EventCodec.UnreadableEvent e) {
          reason = "offset %d: %s".formatted(record.offset(), e.getMessage());
        } catch (CrashGuard.FatalRecord e) {
          reason = "offset %d: %s".formatted(record.offset(), e.getMessage());
          found.add(record, e.getMessage());
        }
      }
      if (converted.size() < records.size()) {
        unreadable += records.size() - converted.size();
        LOG.warning(
            "The mirror skipped %d unreadable records of partition %s. The last unreadable record is at %s"
                .formatted(records.size() - converted.size(), partition, reason));
      }
      copies.addAll(converted);
      fatal.addAll(found);
      // By the epoch, the next consumer finds where a log was truncated meanwhile.
      var last = records.getLast();
      offsets.put(partition, new OffsetAndMetadata(last.offset() + 1, last.leaderEpoch(), ""));
    }

    void commit(Consumer<byte[], byte[]> consumer, Producer<byte[], byte[]> producer) {
      if (offsets.isEmpty()) {
        return;
      }
      producer.beginTransaction();
      try {
        copies.forEach(producer::send);
        producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
        producer.commitTransaction();
      } catch (RuntimeException e) {
        // An open transaction holds up the consumers until it times out.
        try {
          producer.abortTransaction();
        } catch (RuntimeException later) {
          e.addSuppressed(later);
        }
        throw e;
      }
      copied.addAndGet(copies.size());
      skipped.addAndGet(unreadable);
    }
  }

  private Consumer<byte[], byte[]> openConsumer() {
    Map<String, Object> properties = new HashMap<>(client);
    properties.put(ConsumerConfig.GROUP_ID_CONFIG, ConsumerGroups.MIRROR);
    properties.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    properties.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
    properties.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
    properties.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
    properties.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, CopyTopics.LARGEST_RECORD);
    properties.put(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
    return PrefixedClients.consumer(
        properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }

  private Producer<byte[], byte[]> openProducer() {
    Map<String, Object> properties = new HashMap<>(client);
    // The consumer group fences a former owner of a partition, so the ID need not be stable.
    properties.put(
        ProducerConfig.TRANSACTIONAL_ID_CONFIG, ConsumerGroups.MIRROR + "-" + UUID.randomUUID());
    properties.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, 2 * (int) TIMEOUT.toMillis());
    properties.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, CopyTopics.LARGEST_RECORD);
    return PrefixedClients.producer(
        properties, new ByteArraySerializer(), new ByteArraySerializer());
  }

  /** Ends within two seconds. A transaction that is cut off is repeated by the next process. */
  @Override
  public void close() {
    closed.countDown();
    Consumer<byte[], byte[]> consumer = polling;
    if (consumer != null) {
      consumer.wakeup();
    }
    try {
      thread.join(PAUSE.toMillis());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    thread.interrupt();
  }
}
