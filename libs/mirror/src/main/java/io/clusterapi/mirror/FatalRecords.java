package io.clusterapi.mirror;

import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.kafka.DeadLetterHeaders;
import io.clusterapi.schemas.kafka.PrefixedClients;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.logging.Logger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The records of a batch that would crash the mirror. They become dead letters. */
final class FatalRecords {
  private static final Logger LOG = Logger.getLogger(FatalRecords.class.getName());

  private final List<ProducerRecord<byte[], byte[]>> letters = new ArrayList<>();
  private final KafkaPrefix prefix;

  FatalRecords(KafkaPrefix prefix) {
    this.prefix = prefix;
  }

  void add(ConsumerRecord<byte[], byte[]> record, String reason) {
    letters.add(
        new ProducerRecord<>(
            Topics.named(record.topic()).deadLetters(),
            null,
            record.key(),
            record.value(),
            DeadLetterHeaders.of(record, "mirror: " + reason, prefix)));
  }

  void addAll(FatalRecords others) {
    letters.addAll(others.letters);
  }

  /**
   * Blocks. It uses no transaction, so that a missing permission does not stop the mirror.
   *
   * @throws ExecutionException if Kafka may take the records later
   */
  void send(Map<String, Object> client) throws ExecutionException, InterruptedException {
    if (letters.isEmpty()) {
      return;
    }
    Map<String, Object> properties = new HashMap<>(client);
    properties.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, CopyTopics.LARGEST_RECORD);
    try (var producer =
        PrefixedClients.producer(
            properties, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (ProducerRecord<byte[], byte[]> letter : letters) {
        try {
          producer.send(letter).get();
        } catch (ExecutionException e) {
          if (e.getCause() instanceof RetriableException) {
            throw e;
          }
          LOG.warning(
              "The mirror cannot copy a record to %s: %s"
                  .formatted(prefix.add(letter.topic()), e.getCause().getMessage()));
        }
      }
    }
  }
}
