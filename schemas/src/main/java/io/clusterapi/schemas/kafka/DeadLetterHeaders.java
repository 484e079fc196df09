package io.clusterapi.schemas.kafka;

import io.clusterapi.schemas.KafkaPrefix;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** The headers of a dead letter: those of its record, the reason, and the record's position. */
public final class DeadLetterHeaders {
  private DeadLetterHeaders() {}

  public static RecordHeaders of(ConsumerRecord<?, ?> record, String reason) {
    return of(record, reason, KafkaPrefix.NONE);
  }

  /** The same for a record whose topic has a prefix in Kafka. The header has that name. */
  public static RecordHeaders of(ConsumerRecord<?, ?> record, String reason, KafkaPrefix prefix) {
    RecordHeaders headers = new RecordHeaders(record.headers().toArray());
    headers.add("dead-letter-reason", bytes(reason));
    headers.add("dead-letter-topic", bytes(prefix.add(record.topic())));
    headers.add("dead-letter-partition", bytes(Integer.toString(record.partition())));
    headers.add("dead-letter-offset", bytes(Long.toString(record.offset())));
    return headers;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
