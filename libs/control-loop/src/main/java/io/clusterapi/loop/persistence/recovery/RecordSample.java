package io.clusterapi.loop.persistence.recovery;

import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * A record that Kafka had at an offset.
 *
 * @param fingerprint tells it from a record that took its offset after a loss
 */
public record RecordSample(TopicPartition partition, long offset, long fingerprint) {
  public static RecordSample of(ConsumerRecord<String, ?> record) {
    return of(
        new TopicPartition(record.topic(), record.partition()),
        record.offset(),
        record.timestamp(),
        record.key());
  }

  public static RecordSample of(TopicPartition partition, long offset, long timestamp, String key) {
    return new RecordSample(partition, offset, timestamp ^ ((long) Objects.hashCode(key) << 32));
  }
}
