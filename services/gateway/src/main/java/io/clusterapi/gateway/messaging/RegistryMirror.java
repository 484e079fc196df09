package io.clusterapi.gateway.messaging;

import io.clusterapi.mirror.Mirror;
import io.clusterapi.mirror.MirrorSettings;
import io.clusterapi.schemas.WrongSetting;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.common.annotation.Identifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.Map;
import org.eclipse.microprofile.config.Config;

/** Runs the {@link Mirror} if a registry is set. Otherwise none of its classes is loaded. */
@ApplicationScoped
class RegistryMirror {
  private Runnable stop = () -> {};

  void start(
      @Observes StartupEvent event,
      Config config,
      @Identifier("default-kafka-broker") Map<String, Object> client,
      MeterRegistry meters) {
    if (config.getOptionalValue("capi.mirror.registry.url", String.class).isEmpty()) {
      return;
    }
    Mirror mirror;
    try {
      mirror =
          new Mirror(
              client, MirrorSettings.read(key -> config.getOptionalValue(key, String.class)));
    } catch (WrongSetting e) {
      // Quarkus prints only the message of this exception.
      throw new ConfigurationException(e.getMessage());
    }
    FunctionCounter.builder("capi.mirror.copied", mirror, Mirror::copied).register(meters);
    FunctionCounter.builder("capi.mirror.skipped", mirror, Mirror::skipped).register(meters);
    FunctionCounter.builder("capi.mirror.failures", mirror, Mirror::failures).register(meters);
    stop = mirror::close;
    mirror.start();
  }

  void stop(@Observes ShutdownEvent event) {
    stop.run();
  }
}
