package io.clusterapi.loop.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormerNamesTest {
  @ParameterizedTest
  @CsvSource({
    "capi.reconcile.at-once, capi.lanes.at-once, CAPI_LANES_AT_ONCE",
    "capi.reconcile.threads, capi.lanes.threads, CAPI_LANES_THREADS",
    "capi.reconcile.clusters-in-memory, capi.lanes.slices-in-memory, CAPI_LANES_SLICES_IN_MEMORY",
    "mp.messaging.incoming.states.group.id, mp.messaging.incoming.facts.group.id, MP_MESSAGING_INCOMING_FACTS_GROUP_ID"
  })
  void aFormerNameSetsTheCurrentSetting(String current, String former, String variable) {
    assertThat(config(current, Map.of(former, "7"), Map.of()).getValue(current, int.class))
        .isEqualTo(7);
    assertThat(config(current, Map.of(), Map.of(variable, "8")).getValue(current, int.class))
        .isEqualTo(8);
    assertThat(
            config(current, Map.of(former, "7", current, "9"), Map.of())
                .getValue(current, int.class))
        .isEqualTo(9);
  }

  @Test
  void theConnectorFindsEverySettingUnderOneChannel() {
    Config config =
        config(
            "mp.messaging.incoming.states.connector",
            Map.of("mp.messaging.incoming.facts.client.rack", "a"),
            Map.of("MP_MESSAGING_INCOMING_FACTS_FETCH_MIN_BYTES", "5"));

    List<String> names = new ArrayList<>();
    config.getPropertyNames().forEach(names::add);
    assertThat(names)
        .contains(
            "mp.messaging.incoming.states.client.rack",
            "mp.messaging.incoming.states.fetch.min.bytes")
        .noneMatch(name -> name.matches("(?i).*facts.*"));
  }

  /** Settings of a user above the service's default for a key. */
  private static Config config(
      String key, Map<String, String> properties, Map<String, String> environment) {
    return new SmallRyeConfigBuilder()
        .addDefaultInterceptors()
        .addDiscoveredInterceptors()
        .withSources(
            new PropertiesConfigSource(Map.of(key, "1"), "defaults", 100),
            new EnvConfigSource(environment, 300),
            new PropertiesConfigSource(properties, "system", 400))
        .build();
  }
}
