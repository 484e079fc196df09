package io.clusterapi.local.bootstrap;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.LocalSettings;
import io.clusterapi.local.SimulatedImages;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The credentials and settings with which both planes reach the clouds. */
final class CloudAccess {
  private static final Map<String, List<String>> KEYS =
      Map.of(
          "aws", List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"),
          "vsphere", List.of("capi.vsphere.username", "capi.vsphere.password"),
          "maas", List.of("capi.maas.endpoint", "capi.maas.api-key"));

  // A simulated cluster never gets the user's real credentials.
  private static final Map<String, Map<String, String>> SIMULATED =
      Map.of(
          "aws",
              Map.of(
                  "AWS_ACCESS_KEY_ID",
                  "AKIASIMULATED0000000",
                  "AWS_SECRET_ACCESS_KEY",
                  "simulated"),
          "maas", Map.of("capi.maas.api-key", SimulatedImages.MAAS_KEY));

  private final boolean simulated;
  private final Map<String, String> settings;
  private final Map<String, String> environment;

  /**
   * @param settings those of {@code capi.properties} for the services
   */
  CloudAccess(boolean simulated, Map<String, String> settings, Map<String, String> environment) {
    this.simulated = simulated;
    this.settings = settings;
    this.environment = environment;
  }

  /** The content of a provider's Secret; empty where identities or the machine's role serve. */
  Map<String, String> credentials(String provider) {
    if (simulated) {
      return SIMULATED.getOrDefault(provider, Map.of());
    }
    if (provider.equals("aws") && value("AWS_SESSION_TOKEN").isPresent()) {
      return Map.of(); // They expire, and the cluster stays.
    }
    List<String> keys = KEYS.getOrDefault(provider, List.of());
    Map<String, String> found = new TreeMap<>();
    keys.forEach(key -> value(key).ifPresent(value -> found.put(key, value)));
    for (String key : keys) {
      if (!found.containsKey(key) && (!found.isEmpty() || provider.equals("maas"))) {
        throw new Failure(
            "The provider %s lacks %s.".formatted(provider, key),
            "Set the environment variable %s.".formatted(shortVariable(key)));
      }
    }
    return found;
  }

  /** The settings of the temporary plane's services. */
  Map<String, String> ofTemporaryPlane(Set<String> providers) {
    Map<String, String> all = new TreeMap<>(settings);
    providers.forEach(provider -> all.putAll(credentials(provider)));
    return all;
  }

  /** The clouds' settings as options of init, without credentials and files of this machine. */
  List<String> initOptions() {
    return new TreeMap<>(settings)
        .entrySet().stream()
            .filter(
                setting ->
                    setting
                        .getKey()
                        .matches("capi\\.(aws|azure|vsphere|maas|workload)\\..*(?<!-file)"))
            .filter(
                setting ->
                    KEYS.values().stream().noneMatch(keys -> keys.contains(setting.getKey())))
            .map(setting -> "--set=" + setting.getKey() + "=" + setting.getValue())
            .toList();
  }

  private Optional<String> value(String key) {
    return Stream.of(
            environment.get(LocalSettings.variable(key)),
            environment.get(shortVariable(key)),
            settings.get(key))
        .filter(value -> value != null && !value.isEmpty())
        .findFirst();
  }

  /** The name that upstream and {@code clusterctl init} use, such as {@code MAAS_API_KEY}. */
  private static String shortVariable(String key) {
    return LocalSettings.variable(key).replaceFirst("^CAPI_", "");
  }
}
