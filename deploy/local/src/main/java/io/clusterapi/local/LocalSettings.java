package io.clusterapi.local;

import io.clusterapi.local.access.AccessSettings;
import io.clusterapi.local.settings.SettingCatalog;
import io.clusterapi.local.settings.SettingsFile;
import io.clusterapi.model.ProviderCatalog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The user's settings of the local stack: the keys {@code capi.local.*} of {@code capi.properties}
 * in the project's folder. An environment variable ({@code CAPI_LOCAL_KAFKA_PORT}) overrides its
 * key.
 *
 * @param state the state folder ({@code capi.local.state}, default {@code .local})
 * @param ports the port of each component ({@code capi.local.NAME.port}, else its default and
 *     {@code capi.local.port-offset})
 * @param startWithin how long a starting component may show no progress ({@code
 *     capi.local.start-timeout}, seconds, default 90)
 * @param heapMegabytes maximum heap of a service ({@code capi.local.heap}, default 192)
 * @param replicas active processes of each service ({@code capi.local.replicas}, default 1)
 * @param providers providers to run ({@code capi.local.providers}, separated by commas, or {@code
 *     all}); empty without a choice
 * @param handedOn the file's settings of the services and the simulator
 * @param launcher all {@code capi.local.*} settings that have a value
 */
public record LocalSettings(
    Path state,
    Map<Component, Integer> ports,
    Duration startWithin,
    int heapMegabytes,
    int replicas,
    Set<String> providers,
    Map<String, String> handedOn,
    LauncherSettings launcher) {
  private static final String PREFIX = "capi.local.";

  /**
   * A setting has an invalid value. The message names the key, the value and the allowed values.
   */
  public static final class InvalidSetting extends RuntimeException {
    private static final long serialVersionUID = 1;

    InvalidSetting(String message) {
      super(message);
    }
  }

  /** Reads the settings of a project folder. */
  public static LocalSettings read(Path project, Map<String, String> environment) {
    SettingsFile file = SettingsFile.in(project);
    refuseUnknown(file);
    return of(project, file.values(), environment);
  }

  /** The settings for the given keys and values. */
  public static LocalSettings of(
      Path project, Map<String, String> properties, Map<String, String> environment) {
    UnaryOperator<String> value =
        key -> {
          String variable = variable(key);
          return environment.containsKey(variable)
              ? environment.get(variable)
              : properties.get(key);
        };

    int offset = number(value, PREFIX + "port-offset", 0, 0, 40_000);
    Map<Component, Integer> ports = new TreeMap<>();
    for (Component component : Component.values()) {
      int standard = component.defaultPort() + offset;
      if (component == Component.GATEWAY) {
        standard = AccessSettings.read(value).gatewayPort().orElse(standard);
      }
      ports.put(component, number(value, component.portSetting(), standard, 1, 65_535));
    }
    Map<String, String> handedOn = new TreeMap<>();
    properties.keySet().stream()
        .filter(key -> SettingCatalog.isPassedOn(key) && !key.startsWith(PREFIX))
        .forEach(key -> handedOn.put(key, properties.get(key)));
    Stream.of(AccessSettings.URL, AccessSettings.PROXY, AccessSettings.CA_FILE)
        .filter(key -> value.apply(key) != null)
        .forEach(key -> handedOn.put(key, value.apply(key)));
    String state = value.apply(PREFIX + "state");
    return new LocalSettings(
        state == null ? StateFolder.standard(project) : project.resolve(state),
        ports,
        Duration.ofSeconds(number(value, PREFIX + "start-timeout", 90, 1, 3600)),
        number(value, PREFIX + "heap", 192, 32, 65_536),
        number(value, PREFIX + "replicas", 1, 1, Replica.MOST),
        providers(value.apply(PREFIX + "providers")),
        handedOn,
        launcher(value));
  }

  /** The environment variable for a key. */
  public static String variable(String key) {
    return key.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
  }

  private static LauncherSettings launcher(UnaryOperator<String> value) {
    Map<String, String> values = new TreeMap<>();
    for (String key : SettingCatalog.keys()) {
      if (key.startsWith(PREFIX) && value.apply(key) != null) {
        Optional<String> problem = SettingCatalog.findProblem(key, value.apply(key));
        if (problem.isPresent()) {
          throw new InvalidSetting(problem.get());
        }
        values.put(key, value.apply(key));
      }
    }
    return new LauncherSettings(values);
  }

  private static void refuseUnknown(SettingsFile file) {
    for (String key : file.values().keySet()) {
      if (key.startsWith(PREFIX) && SettingCatalog.typeOf(key).isEmpty()) {
        throw new InvalidSetting(
            "%s: there is no setting %s. The settings are in docs/guide/configuration.md."
                .formatted(file.path(), key));
      }
    }
  }

  private static Set<String> providers(String text) {
    if (text == null || text.isBlank()) {
      return Set.of();
    }
    String chosen = text.strip();
    List<String> known = ProviderCatalog.names();
    Set<String> providers =
        chosen.equals("all")
            ? Set.copyOf(Component.infrastructures())
            : Set.copyOf(List.of(chosen.split("\\s*,\\s*")));
    for (String provider : providers) {
      if (!known.contains(provider)) {
        throw new InvalidSetting(
            ("The setting %s (or %s) has the unknown provider '%s'; expected a"
                    + " comma-separated list of %s, or all.")
                .formatted(
                    PREFIX + "providers",
                    variable(PREFIX + "providers"),
                    provider,
                    String.join(", ", known)));
      }
    }
    return providers;
  }

  private static int number(
      UnaryOperator<String> value, String key, int whenAbsent, int least, int most) {
    String text = value.apply(key);
    if (text == null) {
      return whenAbsent;
    }
    try {
      int number = Integer.parseInt(text.strip());
      if (number >= least && number <= most) {
        return number;
      }
    } catch (NumberFormatException _) {
      // Reported below, together with numbers out of range.
    }
    throw new InvalidSetting(
        "The setting %s (or %s) is '%s'; it must be a whole number from %d to %d."
            .formatted(key, variable(key), text, least, most));
  }
}
