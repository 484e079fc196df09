package io.clusterapi.loop.messaging;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.Broker;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.smallrye.reactive.messaging.ChannelRegistry;
import io.smallrye.reactive.messaging.MutinyEmitter;
import io.smallrye.reactive.messaging.kafka.api.OutgoingKafkaRecordMetadata;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * During an outage, a producer cannot learn the partitions of a topic that it has not used lately.
 */
@Tag("ci")
@QuarkusTest
@WithTestResource(Broker.class)
class SendOrderTest {
  private static final Duration OUTAGE = Duration.ofSeconds(4);
  private static final List<String> VALUES =
      IntStream.range(0, 30).mapToObj(Integer::toString).toList();
  private static final List<String> CHANNELS = List.of("events", "changes");

  @Inject ChannelRegistry channels;
  @Broker.Injected Broker.Handle broker;

  @ConfigProperty(name = "capi.kafka.bootstrap-servers")
  String servers;

  @Test
  void noRecordOvertakesARecordThatWaitsForTheBroker() throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
      admin
          .createTopics(CHANNELS.stream().map(name -> new NewTopic(name, 1, (short) 1)).toList())
          .all()
          .get();
    }

    broker.goAway();
    try {
      List<CompletableFuture<Void>> sends = new ArrayList<>();
      CHANNELS.forEach(channel -> VALUES.forEach(value -> sends.add(send(channel, value))));
      await().during(OUTAGE).until(() -> sends.stream().noneMatch(CompletableFuture::isDone));
    } finally {
      broker.comeBack();
    }

    assertThat(CHANNELS).allSatisfy(topic -> assertThat(readValues(topic)).isEqualTo(VALUES));
  }

  /** Sends to the topic that has the channel's name. */
  @SuppressWarnings("unchecked") // Both channels carry bytes.
  private CompletableFuture<Void> send(String channel, String value) {
    MutinyEmitter<byte[]> emitter = (MutinyEmitter<byte[]>) channels.getMutinyEmitter(channel);
    OutgoingKafkaRecordMetadata<String> address =
        OutgoingKafkaRecordMetadata.<String>builder()
            .withTopic(channel)
            .withKey("default/demo/Cluster/demo")
            .build();
    return emitter
        .sendMessage(Message.of(value.getBytes(StandardCharsets.UTF_8)).addMetadata(address))
        .subscribeAsCompletionStage();
  }

  private List<String> readValues(String topic) {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", servers, "auto.offset.reset", "earliest");
    List<String> values = new ArrayList<>();
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(new TopicPartition(topic, 0)));
      await()
          .pollInSameThread()
          .until(() -> {
            consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
            return values.size() >= VALUES.size();
          });
    }
    return values;
  }
}
