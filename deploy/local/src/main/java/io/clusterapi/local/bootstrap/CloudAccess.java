package io.clusterapi.local.bootstrap;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.LocalSettings;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderCredentials;
import io.clusterapi.model.ProviderDescriptor;
import io.clusterapi.model.ProviderSimulation;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The credentials and settings with which both planes reach the clouds. */
final class CloudAccess {
  private final boolean simulated;
  private final Map<String, String> settings;
  private final Map<String, String> environment;

  /**
   * @param settings the keys of {@code capi.properties} for the services
   */
  CloudAccess(boolean simulated, Map<String, String> settings, Map<String, String> environment) {
    this.simulated = simulated;
    this.settings = settings;
    this.environment = environment;
  }

  /** The content of a provider's Secret; empty where identities or the machine's role serve. */
  Map<String, String> credentials(String provider) {
    ProviderDescriptor descriptor = ProviderCatalog.named(provider).orElseThrow();
    if (simulated) {
      // A simulated cluster never gets the user's real credentials.
      return descriptor.simulation().map(ProviderSimulation::credentials).orElse(Map.of());
    }
    ProviderCredentials taken = descriptor.credentials().orElse(ProviderCredentials.optional());
    if (taken.expiryVariable().flatMap(this::value).isPresent()) {
      return Map.of(); // They expire, and the cluster stays.
    }
    List<String> keys = taken.keys();
    Map<String, String> found = new TreeMap<>();
    keys.forEach(key -> value(key).ifPresent(value -> found.put(key, value)));
    for (String key : keys) {
      if (!found.containsKey(key) && (!found.isEmpty() || taken.required())) {
        throw new Failure(
            "The provider %s requires %s, which is not set.".formatted(provider, key),
            "Set the environment variable %s.".formatted(ProviderCredentials.variable(key)));
      }
    }
    return Collections.unmodifiableMap(found);
  }

  /** The settings of the temporary plane's services. */
  Map<String, String> ofTemporaryPlane(Set<String> providers) {
    Map<String, String> all = new TreeMap<>(settings);
    providers.forEach(provider -> all.putAll(credentials(provider)));
    return all;
  }

  /** The clouds' settings as options of init, without credentials and files of this machine. */
  List<String> initOptions() {
    String ofClouds =
        "capi\\.(" + String.join("|", ProviderCatalog.names()) + "|workload|addons)\\..*(?<!-file)";
    List<String> secret =
        ProviderCatalog.all().stream()
            .flatMap(provider -> provider.credentials().stream())
            .flatMap(taken -> taken.keys().stream())
            .toList();
    return new TreeMap<>(settings)
        .entrySet().stream()
            .filter(setting -> setting.getKey().matches(ofClouds))
            .filter(setting -> !secret.contains(setting.getKey()))
            .map(setting -> "--set=" + setting.getKey() + "=" + setting.getValue())
            .toList();
  }

  private Optional<String> value(String key) {
    return Stream.of(
            environment.get(LocalSettings.variable(key)),
            environment.get(ProviderCredentials.variable(key)),
            settings.get(key))
        .filter(value -> value != null && !value.isEmpty())
        .findFirst();
  }
}
