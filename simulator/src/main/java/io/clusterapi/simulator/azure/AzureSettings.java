package io.clusterapi.simulator.azure;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/**
 * How the simulated Azure behaves.
 *
 * @param networkDelay how long an operation on a network resource takes
 * @param machineDelay how long making or removing a virtual machine takes
 * @param limitClock the clock that refills the rate limits of resources; empty for no limits
 */
public record AzureSettings(
    Duration networkDelay, Duration machineDelay, Optional<InstantSource> limitClock) {

  /** Operations end as soon as the call has been answered. */
  public static AzureSettings defaults() {
    return new AzureSettings(Duration.ZERO, Duration.ZERO, Optional.empty());
  }
}
