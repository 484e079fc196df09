package io.clusterapi.loop.runtime;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;

import io.clusterapi.events.ResourceChanged;
import io.clusterapi.schemas.EventCodec;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eclipse.microprofile.config.ConfigProvider;

/** Reads and writes the topics of the broker of a Quarkus test. */
final class TestTopics {
  private static final String CHANGES = "capi.resource.changed.v1";
  private static final EventCodec CODEC = new EventCodec();

  private TestTopics() {}

  /** The headers of the dead letters whose key names this cluster, once there are so many. */
  static List<Map<String, String>> deadLetters(String topic, String cluster, int count) {
    List<Map<String, String>> found = new ArrayList<>();
    try (KafkaConsumer<String, byte[]> consumer = consumer(topic + ".dlq")) {
      await()
          .until(() -> {
            for (ConsumerRecord<String, byte[]> record : consumer.poll(Duration.ofMillis(100))) {
              Map<String, String> headers = new HashMap<>();
              record
                  .headers()
                  .forEach(header ->
                      headers.put(
                          header.key(), new String(header.value(), StandardCharsets.UTF_8)));
              if (String.valueOf(record.key()).contains(cluster)) {
                found.add(headers);
              }
            }
            return found.size() >= count;
          });
    }
    return found;
  }

  /** Revisions published of one ConfigMap, read from the beginning until one is seen. */
  static List<Long> revisionsUntil(String key, long last) {
    List<Long> revisions = new ArrayList<>();
    try (KafkaConsumer<String, byte[]> consumer = consumer(CHANGES)) {
      await()
          .until(() -> {
            boolean quiet = true;
            for (ConsumerRecord<String, byte[]> record : consumer.poll(Duration.ofMillis(300))) {
              quiet = false;
              if (record.key().equals(key) && record.value() != null) {
                revisions.add(
                    ((ResourceChanged) CODEC.decode(record.value()))
                        .getMeta()
                        .getResourceVersion());
              }
            }
            return quiet && revisions.contains(last);
          });
    }
    return revisions;
  }

  private static KafkaConsumer<String, byte[]> consumer(String topic) {
    KafkaConsumer<String, byte[]> consumer =
        new KafkaConsumer<>(
            Map.of("bootstrap.servers", servers(), "enable.auto.commit", false),
            new StringDeserializer(),
            new ByteArrayDeserializer());
    List<TopicPartition> partitions =
        consumer.partitionsFor(topic).stream()
            .map(partition -> new TopicPartition(topic, partition.partition()))
            .toList();
    consumer.assign(partitions);
    consumer.seekToBeginning(partitions);
    return consumer;
  }

  static void send(String topic, String key, byte[] value) throws Exception {
    try (KafkaProducer<String, byte[]> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", servers(), "linger.ms", 0),
            new StringSerializer(),
            new ByteArraySerializer())) {
      producer
          .send(new ProducerRecord<>(topic, key, value))
          .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
  }

  static String servers() {
    return ConfigProvider.getConfig().getValue("kafka.bootstrap.servers", String.class);
  }
}
