package io.clusterapi.schemas.kafka;

import io.clusterapi.schemas.KnownSchemas;
import io.clusterapi.schemas.ReleasedSchemas;
import io.clusterapi.schemas.Topics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.avro.Schema;
import org.apache.avro.SchemaNormalization;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes and reads {@link Topics#SCHEMAS}. A writer publishes its schemas before its first record.
 * So a reader that has a record finds its schema before the topic's end, or never. All calls block.
 */
public final class SchemaTopic {

  private static final TopicPartition PARTITION = new TopicPartition(Topics.SCHEMAS, 0);
  private static final Duration POLL = Duration.ofMillis(100);

  private final Map<String, ?> client;

  /**
   * @param client properties of Kafka clients, see {@link KafkaConnection}
   */
  public SchemaTopic(Map<String, ?> client) {
    this.client = client;
  }

  /** Publishes the current schemas of this build that the topic lacks. */
  public void publishCurrent(Duration timeout)
      throws TimeoutException, ExecutionException, InterruptedException {
    publish(Topics.recordClasses().map(ReleasedSchemas::schemaOf).toList(), timeout);
  }

  /** Publishes the schemas that the topic lacks, and waits until all copies have them. */
  public void publish(List<Schema> schemas, Duration timeout)
      throws TimeoutException, ExecutionException, InterruptedException {
    Map<String, Schema> missing = new HashMap<>();
    schemas.forEach(
        schema -> missing.put(toKey(SchemaNormalization.parsingFingerprint64(schema)), schema));
    Set<String> intact = new HashSet<>();
    readAll(
        timeout,
        record -> {
          Schema schema = missing.get(record.key());
          // The last record of a key counts, since compaction keeps only that one.
          if (schema != null && schema.toString().equals(record.value())) {
            intact.add(record.key());
          } else {
            intact.remove(record.key());
          }
        });
    missing.keySet().removeAll(intact);
    if (!missing.isEmpty()) {
      send(missing, timeout);
    }
  }

  /** The schemas with these fingerprints, as far as the topic has them. */
  public Map<Long, Schema> find(Set<Long> fingerprints, Duration timeout) throws TimeoutException {
    Map<String, Long> wanted =
        fingerprints.stream().collect(Collectors.toMap(SchemaTopic::toKey, number -> number));
    Map<Long, Schema> found = new HashMap<>();
    readAll(
        timeout,
        record -> {
          Long fingerprint = wanted.get(record.key());
          if (fingerprint != null && record.value() != null) {
            KnownSchemas.parse(fingerprint, record.value())
                .ifPresent(schema -> found.put(fingerprint, schema));
          }
        });
    return found;
  }

  private void send(Map<String, Schema> schemas, Duration timeout)
      throws TimeoutException, ExecutionException, InterruptedException {
    Map<String, Object> properties = copyProperties();
    properties.put(ProducerConfig.ACKS_CONFIG, "all");
    properties.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, timeout.toMillis());
    properties.put(ProducerConfig.BATCH_SIZE_CONFIG, 1 << 19);
    // A schema may arrive twice, and a new broker takes long to give out its first producer ID.
    properties.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
    var producer =
        PrefixedClients.producer(properties, new StringSerializer(), new StringSerializer());
    try {
      List<Future<?>> sent = new ArrayList<>();
      schemas.forEach((key, schema) ->
          sent.add(
              producer.send(
                  new ProducerRecord<>(
                      Topics.SCHEMAS, PARTITION.partition(), key, schema.toString()))));
      for (Future<?> record : sent) {
        record.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      }
    } finally {
      producer.close(Duration.ZERO);
    }
  }

  private void readAll(Duration timeout, Consumer<ConsumerRecord<String, String>> reader)
      throws TimeoutException {
    Map<String, Object> properties = copyProperties();
    properties.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
    properties.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
    // The consumer's close waits for its last fetch.
    properties.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 10);
    long deadline = System.nanoTime() + timeout.toNanos();
    var consumer =
        PrefixedClients.consumer(properties, new StringDeserializer(), new StringDeserializer());
    try {
      consumer.assign(List.of(PARTITION));
      long end = consumer.endOffsets(List.of(PARTITION), timeout).get(PARTITION);
      while (end > 0 && consumer.position(PARTITION, timeout) < end) {
        if (System.nanoTime() - deadline > 0) {
          throw new TimeoutException(
              "Timed out while reading the topic " + Topics.SCHEMAS + " to its end");
        }
        consumer.poll(POLL).forEach(reader);
      }
    } catch (org.apache.kafka.common.errors.TimeoutException e) {
      throw (TimeoutException) new TimeoutException(e.getMessage()).initCause(e);
    } finally {
      consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
  }

  private Map<String, Object> copyProperties() {
    Map<String, Object> properties = new HashMap<>(client);
    properties.remove(ConsumerConfig.GROUP_ID_CONFIG);
    properties.put("enable.metrics.push", false);
    properties.put("metric.reporters", "");
    return properties;
  }

  private static String toKey(long fingerprint) {
    return "%016x".formatted(fingerprint);
  }
}
