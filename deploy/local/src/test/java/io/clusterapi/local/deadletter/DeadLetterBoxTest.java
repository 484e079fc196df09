package io.clusterapi.local.deadletter;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.test.EmbeddedServers;
import io.clusterapi.local.deadletter.DeadLetterBox.Redriven;
import io.clusterapi.schemas.TopicCreation;
import io.clusterapi.schemas.Topics;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Dead letters that have waited for a while, on a real broker. */
@ExtendWith(EmbeddedServers.class)
@Tag("ci")
class DeadLetterBoxTest {
  private static final byte[] STATE = "state".getBytes(StandardCharsets.UTF_8);

  private final String servers = EmbeddedServers.addresses().kafka();
  private final DeadLetterBox box = new DeadLetterBox(servers);

  @BeforeEach
  void makeTopics() throws Exception {
    new TopicCreation(servers, 1, (short) -1).createMissing(PATIENCE);
  }

  /**
   * The Machine was deleted before its reader was upgraded and the letters were published again.
   */
  @Test
  void aDeadStateDoesNotReviveADeletedObject() throws Exception {
    String topic = Topics.MACHINE_DESIRED.name();
    putAside(topic, "default/c/Machine/gone", publish(topic, "default/c/Machine/gone", STATE));
    putAside(topic, "default/c/Machine/there", publish(topic, "default/c/Machine/there", STATE));
    publish(topic, "default/c/Machine/gone", null);

    Redriven redriven = box.redrive(Optional.of(topic));

    assertThat(redriven.published()).isEqualTo(1);
    assertThat(redriven.outdated()).isEqualTo(1);
    assertThat(box.list(Optional.of(topic), false)).isEmpty();
  }

  /** They may have been discarded, but Kafka no longer knows. */
  @Test
  void lettersOlderThanAWeekAreNotPublishedAgain() throws Exception {
    String topic = Topics.MACHINE_COMMANDS.name();
    long then = System.currentTimeMillis() - Duration.ofDays(8).toMillis();
    send(new ProducerRecord<>(topic + ".dlq", 0, then, "old", STATE));
    send(new ProducerRecord<>(topic + ".dlq", "new", STATE));

    assertThat(box.redrive(Optional.of(topic)).published()).isEqualTo(1);
    assertThat(box.list(Optional.of(topic), true)).hasSize(2);
  }

  private long publish(String topic, String key, byte[] value) throws Exception {
    return send(new ProducerRecord<>(topic, key, value));
  }

  /** Adds a dead letter as a service does. */
  private void putAside(String topic, String key, long offset) throws Exception {
    ProducerRecord<String, byte[]> letter = new ProducerRecord<>(topic + ".dlq", key, STATE);
    header(letter, "topic", topic);
    header(letter, "partition", "0");
    header(letter, "offset", Long.toString(offset));
    header(letter, "reason", "too new");
    send(letter);
  }

  private static void header(ProducerRecord<String, byte[]> letter, String name, String text) {
    letter.headers().add("dead-letter-" + name, text.getBytes(StandardCharsets.UTF_8));
  }

  private long send(ProducerRecord<String, byte[]> record) throws Exception {
    try (KafkaProducer<String, byte[]> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", servers),
            new StringSerializer(),
            new ByteArraySerializer())) {
      return producer.send(record).get().offset();
    }
  }
}
