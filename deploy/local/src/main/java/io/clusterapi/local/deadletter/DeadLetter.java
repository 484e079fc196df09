package io.clusterapi.local.deadletter;

import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;

/**
 * A record that a service could not read or apply.
 *
 * @param from the partition it was read from
 * @param offset its offset there; -1 when unknown
 * @param reason the service's reason
 * @param at when it became a dead letter
 * @param letter the record on the dead-letter topic
 */
public record DeadLetter(
    TopicPartition from,
    long offset,
    String reason,
    Instant at,
    ConsumerRecord<byte[], byte[]> letter) {

  private static final String PREFIX = "dead-letter-";
  private static final String SUFFIX = ".dlq";

  static DeadLetter of(ConsumerRecord<byte[], byte[]> letter, KafkaPrefix prefix) {
    String topic = text(letter, "topic");
    if (topic == null) {
      topic = letter.topic().substring(0, letter.topic().length() - SUFFIX.length());
    } else {
      topic = prefix.remove(topic);
    }
    String reason = text(letter, "reason");
    return new DeadLetter(
        new TopicPartition(topic, (int) number(letter, "partition", letter.partition())),
        number(letter, "offset", -1),
        reason == null ? "" : reason,
        Instant.ofEpochMilli(letter.timestamp()),
        letter);
  }

  /** The record's key, as text. */
  public String key() {
    return key(letter);
  }

  static String key(ConsumerRecord<byte[], byte[]> record) {
    return record.key() == null ? "" : new String(record.key(), StandardCharsets.UTF_8);
  }

  /** Whether the record is the whole state of its key. */
  boolean isState() {
    Topic topic = Topics.named(from.topic());
    return topic != null && topic.kind() == Topic.Kind.STATE && offset >= 0;
  }

  /** Whether the service omitted the value because it was too large for Kafka. */
  public boolean valueLeftOut() {
    return letter.headers().lastHeader(PREFIX + "left-out") != null;
  }

  /** The original record, for the partition it came from. */
  ProducerRecord<byte[], byte[]> again(byte[] value) {
    ProducerRecord<byte[], byte[]> record =
        new ProducerRecord<>(from.topic(), from.partition(), letter.key(), value);
    for (Header header : letter.headers()) {
      if (!header.key().startsWith(PREFIX)) {
        record.headers().add(header);
      }
    }
    return record;
  }

  private static long number(ConsumerRecord<byte[], byte[]> letter, String name, long otherwise) {
    String text = text(letter, name);
    try {
      return text == null ? otherwise : Long.parseLong(text);
    } catch (NumberFormatException _) {
      return otherwise;
    }
  }

  private static String text(ConsumerRecord<byte[], byte[]> letter, String name) {
    Header header = letter.headers().lastHeader(PREFIX + name);
    return header == null || header.value() == null
        ? null
        : new String(header.value(), StandardCharsets.UTF_8);
  }
}
