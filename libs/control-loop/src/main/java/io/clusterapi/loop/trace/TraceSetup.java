package io.clusterapi.loop.trace;

import io.opentelemetry.api.OpenTelemetry;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.Interceptor;
import java.time.Clock;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Switches tracing on. Quarkus' extension is only in builds with the profile {@code tracing}. */
@ApplicationScoped
class TraceSetup {

  /**
   * @param endpoint {@code capi.tracing.endpoint}: the collector that takes OTLP over HTTP
   */
  void start(
      @Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE - 1) StartupEvent event,
      @ConfigProperty(name = "capi.tracing.endpoint") Optional<String> endpoint) {
    if (endpoint.isEmpty()) {
      return;
    }
    OpenTelemetry telemetry = Arc.container().instance(OpenTelemetry.class).orElse(null);
    if (telemetry == null) {
      throw new ConfigurationException(
          "capi.tracing.endpoint is set, but this build has no tracing. Remove the setting, or build with: CAPI_TRACING=true ./capi build");
    }
    Traces.set(new ExportedTraces(telemetry.getTracer("io.clusterapi"), Clock.systemUTC()));
  }
}
