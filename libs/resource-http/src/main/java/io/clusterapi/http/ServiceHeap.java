package io.clusterapi.http;

import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.failure.HeapWatch;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;

/** Makes a service or the gateway unhealthy while it is short of heap. */
@Singleton
public class ServiceHeap implements HealthIndicator {
  private final HeapWatch watch;

  public ServiceHeap(Config config, MeterRegistry metrics) {
    this.watch =
        HeapWatch.start(
            config.getOptionalValue("quarkus.application.name", String.class).orElse("The service"),
            "the memory limit of its Pod, or capi.local.heap in a local stack");
    Gauge.builder("capi.heap.short", () -> trouble().isPresent() ? 1 : 0)
        .description("1 while this process is low on heap memory; see /q/health for details")
        .register(metrics);
  }

  @Override
  public Optional<Trouble> trouble() {
    return watch.trouble();
  }

  @PreDestroy
  void close() {
    watch.close();
  }
}
