package io.clusterapi.model;

import java.nio.file.Path;
import java.util.Map;

/** The settings with which the launcher leads a provider to its simulated cloud. */
@FunctionalInterface
public interface ProviderSimulation {
  /**
   * The provider's {@code capi.*} settings.
   *
   * @param simulator the simulator's base URL
   * @param tokenFile a file that stands for the token of a Kubernetes service account
   */
  Map<String, String> settings(String simulator, Path tokenFile);

  /** The content of the provider's Secret in a simulated cluster. */
  default Map<String, String> credentials() {
    return Map.of();
  }

  /**
   * Environment variables that hide the user's real credentials from the cloud's library. An empty
   * value removes a variable.
   */
  default Map<String, String> environment() {
    return Map.of();
  }

  /** Whether only the simulator's DNS server resolves the names of the clusters' API servers. */
  default boolean needsNameServer() {
    return false;
  }
}
