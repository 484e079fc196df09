package io.clusterapi.loop.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.embedded.test.EmbeddedServers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(EmbeddedServers.class)
class TopicReaderTest {
  @Test
  void theLocalBrokerCreatesNoTopicOfTheProjectForAFirstRecord() throws Exception {
    Map<String, Object> client = Map.of("bootstrap.servers", EmbeddedServers.addresses().kafka());
    Map<String, Object> impatient = new HashMap<>(client);
    impatient.put("max.block.ms", 1000);
    try (var first =
            new KafkaProducer<>(impatient, new StringSerializer(), new StringSerializer());
        var second = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
        Admin admin = Admin.create(client)) {
      assertThatThrownBy(
              () -> first.send(new ProducerRecord<>("capi.lost.desired.v1", "value")).get())
          .isInstanceOf(ExecutionException.class);
      second.send(new ProducerRecord<>("of-a-script", "value")).get();
      assertThat(admin.listTopics().names().get())
          .contains("of-a-script")
          .doesNotContain("capi.lost.desired.v1");
    }
  }

  @Test
  void itGoesOnFromAnOffsetAndBeginsAgainInATopicThatWasMadeAnew() throws Exception {
    Map<String, Object> client = Map.of("bootstrap.servers", EmbeddedServers.addresses().kafka());
    String topic = "read-" + UUID.randomUUID();
    try (Admin admin = Admin.create(client);
        KafkaProducer<String, String> producer =
            new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
      admin.createTopics(List.of(new NewTopic(topic, 3, (short) 1))).all().get();
      for (int i = 0; i < 6; i++) {
        producer.send(new ProducerRecord<>(topic, i % 3, "k" + i, "value")).get();
      }
    }
    Map<TopicPartition, Long> from =
        Map.of(new TopicPartition(topic, 0), 1L, new TopicPartition(topic, 1), 99L);
    List<String> keys = new ArrayList<>();

    Map<TopicPartition, Long> next =
        new TopicReader(client).read(Set.of(topic), from, record -> keys.add(record.key()));

    assertThat(keys).containsExactlyInAnyOrder("k1", "k2", "k3", "k4", "k5");
    assertThat(next.values()).containsExactly(2L, 2L, 2L);
  }
}
