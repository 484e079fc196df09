package io.clusterapi.loop.messaging;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.test.EmbeddedServers;
import io.clusterapi.schemas.kafka.ConsumerLag;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(EmbeddedServers.class)
class ConsumerLagTest {

  @Test
  void aGroupWithoutConsumersLagsAlsoInPartitionsThatItNeverRead() throws Exception {
    Map<String, Object> client = Map.of("bootstrap.servers", EmbeddedServers.addresses().kafka());
    String name = "lag-" + UUID.randomUUID();
    try (Admin admin = Admin.create(client);
        KafkaProducer<String, String> producer =
            new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
      admin.createTopics(List.of(new NewTopic(name, 2, (short) 1))).all().get();
      for (int i = 0; i < 10; i++) {
        producer.send(new ProducerRecord<>(name, i % 2, "key", "value")).get();
      }
      admin
          .alterConsumerGroupOffsets(
              name, Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(3)))
          .all()
          .get();
    }
    ConsumerLag lag = new ConsumerLag(client);
    assertThat(lag.read(List.of(name, name + "-unknown"), PATIENCE))
        .isEqualTo(Map.of(name, Map.of(name, 7L)));
    assertThat(lag.read(List.of(name + "-unknown"), PATIENCE)).isEmpty();
  }
}
