package io.clusterapi.http;

import io.clusterapi.certificates.ReloadedFiles;
import io.clusterapi.failure.Duty;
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
public class Duties {
  private final List<Duty> duties;
  private final Config config;

  public Duties(@All List<Duty> duties, Config config, MeterRegistry metrics) {
    this.duties = duties;
    this.config = config;
    Gauge.builder("capi.health.troubles", () -> troubles().size())
        .description("Jobs that this process cannot do; /q/health says why")
        .register(metrics);
  }

  /** Why a change that the service stores now would not take effect. */
  public List<String> delays() {
    return duties.stream()
        .filter(Duty::delaysChanges)
        .flatMap(duty -> duty.trouble().stream())
        .map(Duty.Trouble::text)
        .toList();
  }

  List<Duty.Trouble> troubles() {
    return Stream.concat(
            duties.stream().flatMap(duty -> duty.trouble().stream()),
            ReloadedFiles.troubles(key -> config.getOptionalValue(key, String.class)).stream())
        .toList();
  }
}
