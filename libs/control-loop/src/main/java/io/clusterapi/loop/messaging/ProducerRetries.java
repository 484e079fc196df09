package io.clusterapi.loop.messaging;

import io.smallrye.reactive.messaging.ClientCustomizer;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.eclipse.microprofile.config.Config;

/**
 * Gives Kafka's producers of the two relays their retries, which keep the order of records.
 *
 * <p>The channels' setting {@code retries} must be 0, since the connector reads it too. The
 * connector would send each refused record again after a random pause, and so mix them. The relays
 * send them again in order.
 */
@Singleton
class ProducerRetries implements ClientCustomizer<Map<String, Object>> {
  private static final Set<String> RELAYED = Set.of(Relay.CHANNEL, HistoryRelay.CHANNEL);

  @Override
  public Map<String, Object> customize(String channel, Config config, Map<String, Object> client) {
    if (RELAYED.contains(channel)) {
      client.put(ProducerConfig.RETRIES_CONFIG, Integer.MAX_VALUE);
    }
    return client;
  }
}
