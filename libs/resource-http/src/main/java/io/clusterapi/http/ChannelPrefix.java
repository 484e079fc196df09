package io.clusterapi.http;

import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.kafka.PrefixedClients;
import io.smallrye.reactive.messaging.ClientCustomizer;
import io.smallrye.reactive.messaging.MessageConverter;
import io.smallrye.reactive.messaging.kafka.api.IncomingKafkaRecordBatchMetadata;
import jakarta.inject.Singleton;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;

/**
 * Applies the {@link KafkaPrefix} to all channels, as {@link PrefixedClients} does to other
 * clients. The connector subscribes without asking, so the setting with an incoming channel's
 * topics has to include the prefix.
 */
@Singleton
class ChannelPrefix implements ClientCustomizer<Map<String, Object>>, MessageConverter {
  private final KafkaPrefix prefix;
  private final ChannelAccess access;

  ChannelPrefix(Config config, ChannelAccess access) {
    this.prefix = KafkaPrefix.read(key -> config.getOptionalValue(key, String.class));
    this.access = access;
  }

  @Override
  public Map<String, Object> customize(String channel, Config config, Map<String, Object> client) {
    // The connector has turned a value such as "1." into a number.
    client.put(KafkaPrefix.SETTING, prefix.value());
    if (client.containsKey(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG)) {
      return PrefixedClients.producerProperties(client);
    }
    config
        .getOptionalValue("topics", String.class)
        .or(() -> config.getOptionalValue("topic", String.class))
        .ifPresent(topics ->
            access.follow(
                Stream.of(topics.split(",")).map(String::strip).map(prefix::remove).toList(),
                String.valueOf(client.get(ConsumerConfig.GROUP_ID_CONFIG))));
    return PrefixedClients.consumerProperties(client);
  }

  @Override
  public boolean canConvert(Message<?> message, Type target) {
    return !prefix.isEmpty()
        && target.equals(ConsumerRecords.class)
        && message.getMetadata(IncomingKafkaRecordBatchMetadata.class).isPresent();
  }

  @Override
  public Message<?> convert(Message<?> message, Type target) {
    IncomingKafkaRecordBatchMetadata<?, ?> batch =
        message.getMetadata(IncomingKafkaRecordBatchMetadata.class).orElseThrow();
    return message.withPayload(PrefixedClients.view(batch.getRecords(), prefix));
  }

  /** Before the connector's own converter. */
  @Override
  public int getPriority() {
    return CONVERTER_DEFAULT_PRIORITY - 1;
  }
}
