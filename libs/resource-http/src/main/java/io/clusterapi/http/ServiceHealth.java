package io.clusterapi.http;

import io.clusterapi.failure.HealthIndicator;
import io.smallrye.health.api.Wellness;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;

/**
 * Whether the service does all its jobs, at {@code /q/health/well} and in {@code /q/health}. No
 * probe of Kubernetes asks it. A process that is not ready could not tell clients what is wrong,
 * and a restart may lose a key that only the process still holds.
 */
@Wellness
@ApplicationScoped
class ServiceHealth implements HealthCheck {
  private final HealthIndicators indicators;

  ServiceHealth(HealthIndicators indicators) {
    this.indicators = indicators;
  }

  @Override
  public HealthCheckResponse call() {
    List<HealthIndicator.Trouble> troubles = indicators.troubles();
    HealthCheckResponseBuilder answer = HealthCheckResponse.named("duties");
    troubles.forEach(trouble -> answer.withData(trouble.job(), trouble.text()));
    return answer.status(troubles.isEmpty()).build();
  }
}
