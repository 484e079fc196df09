package io.clusterapi.loop.config;

import io.clusterapi.model.ForeignKinds;
import io.clusterapi.model.LeftVersions;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Tells the planners about foreign providers, before anything is planned. */
@Singleton
class HostSetting {
  void install(
      @Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE - 1) StartupEvent event,
      @ConfigProperty(name = "capi.host.left-versions") Optional<String> setting,
      @ConfigProperty(name = "capi.services.bridge.url") Optional<String> bridge) {
    ForeignKinds.setBridged(bridge.isPresent());
    try {
      setting.map(LeftVersions::parse).ifPresent(LeftVersions::install);
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(e.getMessage());
    }
  }
}
