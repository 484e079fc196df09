package io.clusterapi.local;

import io.clusterapi.embedded.CompilerTier;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The {@code capi.local.*} settings that have a value, by their full keys. No service gets them.
 */
public record LauncherSettings(Map<String, String> values) {
  public static final LauncherSettings DEFAULTS = new LauncherSettings(Map.of());

  private static final String PREFIX = "capi.local.";

  /** Empty if the key is not set, or is blank. */
  public Optional<String> find(String key) {
    return Optional.ofNullable(values.get(key))
        .map(String::strip)
        .filter(value -> !value.isEmpty());
  }

  /** The highest compiler tier of the broker, the simulator and the services. */
  public CompilerTier compiler() {
    return CompilerTier.valueOf(find(PREFIX + "compiler").orElse("c1").toUpperCase(Locale.ROOT));
  }

  public int kafkaHeapMegabytes() {
    return Integer.parseInt(find(PREFIX + "kafka.heap").orElse("256"));
  }

  /** {@code sim} or {@code real}. */
  public Optional<String> cloud() {
    return find(PREFIX + "cloud").map(value -> value.toLowerCase(Locale.ROOT));
  }
}
