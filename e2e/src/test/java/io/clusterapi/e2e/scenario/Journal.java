package io.clusterapi.e2e.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.fault.TopicDump;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** What the services have published, without the ports, addresses and keys of one run. */
final class Journal {
  private Journal() {}

  static List<String> of(List<ConsumerRecord<String, byte[]>> records) {
    return records.stream().map(Journal::line).toList();
  }

  private static String line(ConsumerRecord<String, byte[]> record) {
    JsonNode decoded = TopicDump.line(record);
    return "%s %s %s revision %d %s"
        .formatted(
            Instant.ofEpochMilli(record.timestamp()),
            record.topic(),
            record.key(),
            decoded.path("revision").asLong(),
            decoded.path("value").findValuesAsText("reason"));
  }
}
