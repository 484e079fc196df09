package io.clusterapi.simulation.kafka;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.schemas.CloudEvents;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.Topics;
import io.clusterapi.simulation.fault.Account;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Enters the services' records into the account, with the reasons of their acts. */
public final class RecordNotes {
  private static final ObjectMapper JSON = new ObjectMapper();

  private RecordNotes() {}

  public static void note(ConsumerRecord<String, byte[]> record, Account account) {
    String source = CloudEvents.text(record.headers(), "ce_source");
    // The history repeats the other topics.
    if (source != null && !record.topic().equals(Topics.HISTORY.name())) {
      account.note(source.replace("/capi/", ""), () -> record.key() + " " + describe(record));
    }
  }

  private static String describe(ConsumerRecord<String, byte[]> record) {
    if (record.value() == null) {
      return "is gone from " + record.topic();
    }
    try {
      var value = new EventCodec().decode(record.value());
      StringBuilder text = new StringBuilder(value.getSchema().getName());
      for (JsonNode act : JSON.readTree(value.toString()).path("acts")) {
        text.append(
            " [%s: %s]".formatted(act.path("reason").asText(), act.path("message").asText()));
      }
      return text.toString();
    } catch (JsonProcessingException | RuntimeException _) {
      return "is unreadable on " + record.topic();
    }
  }
}
