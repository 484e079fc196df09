package io.clusterapi.gateway.routing;

import io.clusterapi.model.Owner;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.Startup;
import jakarta.inject.Singleton;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * Names the services of the installation in a metric. Prometheus has no target for a service
 * without Pods, so the gateway must tell that it should run.
 */
@Startup
@Singleton
class ExpectedServices {
  ExpectedServices(Config config, MeterRegistry metrics) {
    Stream.concat(Owner.values().stream(), Stream.of(Owner.BRIDGE))
        .filter(owner -> config.getOptionalValue(Owners.key(owner), String.class).isPresent())
        .forEach(owner ->
            Gauge.builder("capi.service.expected", () -> 1)
                .description(
                    "Always 1, with one series for each service whose URL is configured in the gateway")
                .tag("deployment", owner.service())
                .register(metrics));
  }
}
