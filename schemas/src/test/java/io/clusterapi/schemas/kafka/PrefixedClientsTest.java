package io.clusterapi.schemas.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.schemas.KafkaPrefix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class PrefixedClientsTest {
  /** A prefix that looks like a name must be added and removed exactly once. */
  private static final KafkaPrefix PREFIX = new KafkaPrefix("capi.");

  private static final TopicPartition OWN = new TopicPartition("capi.audit.v1", 0);
  private static final TopicPartition IN_KAFKA = new TopicPartition("capi.capi.audit.v1", 0);

  private final MockConsumer<String, String> kafka = new MockConsumer<>("earliest");
  private final Consumer<String, String> consumer = PrefixedClients.view(kafka, PREFIX);

  @Test
  void aConsumerNeverSeesThePrefix() {
    List<TopicPartition> assigned = new ArrayList<>();
    consumer.subscribe(
        Set.of(OWN.topic()),
        new ConsumerRebalanceListener() {
          @Override
          public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            assigned.addAll(partitions);
          }

          @Override
          public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
        });
    kafka.rebalance(List.of(IN_KAFKA));
    kafka.updateBeginningOffsets(Map.of(IN_KAFKA, 0L));
    kafka.addRecord(new ConsumerRecord<>(IN_KAFKA.topic(), 0, 0, "key", "value"));

    assertThat(kafka.subscription()).containsExactly(IN_KAFKA.topic());
    assertThat(assigned).containsExactly(OWN);
    assertThat(consumer.poll(Duration.ZERO).records(OWN))
        .extracting(ConsumerRecord::topic)
        .containsExactly(OWN.topic());
    consumer.commitSync(Map.of(OWN, new OffsetAndMetadata(1)));
    assertThat(kafka.committed(Set.of(IN_KAFKA))).containsOnlyKeys(IN_KAFKA);
    assertThat(consumer.committed(Set.of(OWN))).containsOnlyKeys(OWN);
  }

  @Test
  void theTopicsOfOtherPlanesAreOutOfReach() {
    for (String topic : List.of(IN_KAFKA.topic(), "other.capi.audit.v1")) {
      kafka.updatePartitions(topic, List.of(new PartitionInfo(topic, 0, null, null, null)));
    }

    assertThat(consumer.listTopics()).containsOnlyKeys(OWN.topic());
    assertThat(consumer.partitionsFor(OWN.topic()).getFirst().topic()).isEqualTo(OWN.topic());
    assertThatThrownBy(() -> consumer.subscribe(Pattern.compile(".*")))
        .isInstanceOf(UnsupportedOperationException.class);
  }

  @Test
  void groupsAndTransactionsGetThePrefixAndTheUsersInterceptorsStay() {
    Map<String, String> client =
        Map.of(
            KafkaPrefix.SETTING,
            "a.",
            "group.id",
            "gateway",
            "transactional.id",
            "mirror-1",
            "interceptor.classes",
            "x.One, x.Two");

    assertThat(PrefixedClients.consumerProperties(client)).containsEntry("group.id", "a.gateway");
    assertThat(PrefixedClients.producerProperties(client))
        .containsEntry("transactional.id", "a.mirror-1")
        .containsEntry(
            "interceptor.classes", List.of(PrefixedClients.Interceptor.class, "x.One", "x.Two"));
  }

  @Test
  void withoutAPrefixNothingChanges() {
    Map<String, String> client = Map.of("group.id", "gateway", "transactional.id", "mirror-1");

    assertThat(PrefixedClients.consumerProperties(client)).isEqualTo(client);
    assertThat(PrefixedClients.producerProperties(client)).isEqualTo(client);
    assertThat(PrefixedClients.view(kafka, KafkaPrefix.NONE)).isSameAs(kafka);
  }
}
