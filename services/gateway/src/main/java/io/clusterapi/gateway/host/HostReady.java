package io.clusterapi.gateway.host;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/** The gateway is ready when it has read the host's settings, or has no host. */
@Readiness
@ApplicationScoped
public class HostReady implements HealthCheck {
  private final HostLink host;

  HostReady(HostLink host) {
    this.host = host;
  }

  @Override
  public HealthCheckResponse call() {
    return HealthCheckResponse.named("host cluster")
        .status(host.cluster().map(HostCluster::isReady).orElse(true))
        .build();
  }
}
