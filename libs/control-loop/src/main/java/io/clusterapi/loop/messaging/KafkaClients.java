package io.clusterapi.loop.messaging;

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
 * The properties all Kafka clients of this process are made from: what {@code capi.kafka.*} says,
 * and above it any {@code kafka.*} key, which Kafka takes as it is.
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
