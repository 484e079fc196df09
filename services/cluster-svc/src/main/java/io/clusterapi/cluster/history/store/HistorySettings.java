package io.clusterapi.cluster.history.store;

import io.clusterapi.cluster.history.Retention;
import io.quarkus.runtime.configuration.ConfigurationException;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Reads and checks the history's settings. */
@Singleton
class HistorySettings {
  private static final Duration MIN_AGE = Duration.ofMinutes(1);
  private static final Duration MAX_AGE = Duration.ofDays(3650);
  private static final long MIN_BYTES = 64 << 10;

  @Produces
  @Singleton
  Retention retention(
      @ConfigProperty(name = "capi.history.retention", defaultValue = "7D") Duration age,
      @ConfigProperty(name = "capi.history.bytes-per-cluster", defaultValue = "33554432")
          long maxBytes) {
    if (age.compareTo(MIN_AGE) < 0 || age.compareTo(MAX_AGE) > 0) {
      throw new ConfigurationException(
          ("capi.history.retention: expected a duration from 1 minute (1M) to 3650 days (3650D),"
                  + " found %d seconds")
              .formatted(age.toSeconds()));
    }
    if (maxBytes < MIN_BYTES) {
      throw new ConfigurationException(
          "capi.history.bytes-per-cluster: expected at least %d, found %d"
              .formatted(MIN_BYTES, maxBytes));
    }
    return new Retention(age, maxBytes);
  }
}
