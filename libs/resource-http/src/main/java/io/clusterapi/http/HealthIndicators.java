package io.clusterapi.http;

import io.clusterapi.certificates.ReloadedFiles;
import io.clusterapi.failure.HealthIndicator;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.arc.All;
import io.quarkus.runtime.Startup;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/** The jobs of this process, and the files that it reads again when they change. */
@Startup
@Singleton
public class HealthIndicators {
  private final List<HealthIndicator> indicators;
  private final Config config;

  public HealthIndicators(
      @All List<HealthIndicator> indicators, Config config, MeterRegistry metrics) {
    this.indicators = indicators;
    this.config = config;
    Gauge.builder("capi.health.troubles", () -> troubles().size())
        .description("Number of failing health checks in this process; see /q/health for the cause")
        .register(metrics);
  }

  /** Why a change that the service stores now would not take effect. */
  public List<String> delays() {
    return indicators.stream()
        .filter(HealthIndicator::delaysChanges)
        .flatMap(indicator -> indicator.trouble().stream())
        .map(HealthIndicator.Trouble::text)
        .toList();
  }

  List<HealthIndicator.Trouble> troubles() {
    return Stream.concat(
            indicators.stream().flatMap(indicator -> indicator.trouble().stream()),
            ReloadedFiles.troubles(key -> config.getOptionalValue(key, String.class)).stream())
        .toList();
  }
}
