package io.clusterapi.provider.contract;

import io.clusterapi.provider.limit.RateLimiter;
import io.clusterapi.provider.secret.BootstrapData;
import io.clusterapi.simulator.Simulator;
import java.time.Clock;
import java.util.concurrent.Executor;

/**
 * What the suite gives a provider's process.
 *
 * @param simulator the cloud
 * @param limiter admits every call at once
 * @param secrets credentials and bootstrap data
 * @param credentials what the process knows of them
 * @param blocking runs blocking code
 * @param clock of the controllers, advanced by the test
 * @param judge checks the created resources
 */
public record Surroundings(
    Simulator simulator,
    RateLimiter limiter,
    PretendSecrets secrets,
    PretendCredentials credentials,
    Executor blocking,
    Clock clock,
    Judge judge) {
  public BootstrapData bootstrapData() {
    return BootstrapData.from(secrets);
  }

  Surroundings on(Simulator cloud) {
    return new Surroundings(cloud, limiter, secrets, credentials, blocking, clock, judge);
  }
}
