package io.clusterapi.schemas.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.internals.ProducerMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class LeaderEpochsTest {
  private static final String TOPIC = "states";

  @AutoClose private final ServerSocket silentBroker;
  private final Map<String, Object> settings;

  LeaderEpochsTest() throws IOException {
    silentBroker = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"));
    settings =
        Map.of(
            "bootstrap.servers",
            "127.0.0.1:" + silentBroker.getLocalPort(),
            "enable.idempotence",
            false,
            "enable.metrics.push",
            false);
  }

  @Test
  void aConsumerFindsThePartitionsOfARepairedTopic() {
    try (var consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(new TopicPartition(TOPIC, 1)));
      Metadata metadata = LeaderEpochs.metadataOf(consumer);
      assertThat(countAfterRepair(metadata)).as("without the workaround").isEqualTo(1);

      LeaderEpochs.forgetLostPartitions(consumer);
      assertThat(countAfterRepair(metadata)).isEqualTo(2);
    }
  }

  @Test
  void aProducerFindsThePartitionsOfARepairedTopic() {
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      var metadata = (ProducerMetadata) LeaderEpochs.metadataOf(producer);
      metadata.add(TOPIC, 0);
      assertThat(countAfterRepair(metadata)).as("without the workaround").isEqualTo(1);

      LeaderEpochs.forgetLostPartitions(producer);
      assertThat(countAfterRepair(metadata)).isEqualTo(2);
      // A plain close would wait for the broker.
      producer.close(Duration.ZERO);
    }
  }

  private int countAfterRepair(Metadata metadata) {
    announce(metadata, Uuid.randomUuid(), 2, 5);
    Uuid recreated = Uuid.randomUuid();
    announce(metadata, recreated, 1, 0);
    announce(metadata, recreated, 2, 0);
    return metadata.fetch().partitionCountForTopic(TOPIC);
  }

  private void announce(Metadata metadata, Uuid id, int partitions, int epoch) {
    var topic = new MetadataResponseTopic().setName(TOPIC).setTopicId(id);
    for (int index = 0; index < partitions; index++) {
      topic
          .partitions()
          .add(
              new MetadataResponsePartition()
                  .setPartitionIndex(index)
                  .setLeaderId(1)
                  .setLeaderEpoch(epoch));
    }
    List<Node> brokers = List.of(new Node(1, "127.0.0.1", silentBroker.getLocalPort()));
    metadata.updateWithCurrentRequestVersion(
        MetadataResponse.prepareResponse(true, 0, brokers, "kafka", 1, List.of(topic), 0),
        false,
        0);
  }
}
