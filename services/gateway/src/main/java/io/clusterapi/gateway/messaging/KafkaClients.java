package io.clusterapi.gateway.messaging;

import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.kafka.KafkaConnection;
import io.clusterapi.text.TextFiles;
import io.quarkus.kafka.client.runtime.KafkaRuntimeConfigProducer;
import io.quarkus.runtime.ApplicationConfig;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.common.annotation.Identifier;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.Map;
import org.eclipse.microprofile.config.Config;

/**
 * The properties of all Kafka clients of the gateway: those from {@code capi.kafka.*}, overridden
 * by any {@code kafka.*} key. The other services get the same from the control loop, which the
 * gateway does not include.
 */
@Singleton
class KafkaClients {
  @Produces
  @Singleton
  @Identifier("default-kafka-broker")
  Map<String, Object> properties(Config config, ApplicationConfig application) {
    try {
      Map<String, Object> properties =
          new HashMap<>(
              KafkaConnection.properties(
                  TextFiles::read, key -> config.getOptionalValue(key, String.class)));
      properties.putAll(
          new KafkaRuntimeConfigProducer().createKafkaRuntimeConfig(config, application));
      return properties;
    } catch (WrongSetting e) {
      throw new ConfigurationException(e.getMessage());
    }
  }
}
