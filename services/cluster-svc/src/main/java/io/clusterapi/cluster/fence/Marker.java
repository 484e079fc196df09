package io.clusterapi.cluster.fence;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The content of the ConfigMap {@code kube-system/capi-manager}. The cluster's users can write it,
 * so each text is one short word.
 *
 * @param id of the management plane's database
 * @param generation the time of the takeover in milliseconds, or more than the marker before it
 * @param name of the management plane, for people
 * @param origin how it got the cluster, such as {@code restore}
 */
record Marker(String id, long generation, String name, String origin) {
  static final String CONFIG_MAP = "capi-manager";

  /** The end of the year 9999. */
  static final long HIGHEST = 253_402_300_799_000L;

  private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,14}");
  private static final Pattern WORD = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:/\\[\\]-]{0,99}");
  private static final String UNKNOWN = "unknown";

  Marker {
    name = isWord(name) ? name : UNKNOWN;
    origin = isWord(origin) ? origin : UNKNOWN;
  }

  /**
   * Empty if the data is no valid marker of this Cluster. A snapshot that is restored into a new
   * Cluster brings the marker of another one.
   */
  static Optional<Marker> parse(Map<String, String> data, String clusterUid) {
    String generation = data.getOrDefault("generation", "");
    if (!clusterUid.equals(data.get("clusterUID"))
        || !isWord(data.get("id"))
        || !NUMBER.matcher(generation).matches()
        || Long.parseLong(generation) > HIGHEST) {
      return Optional.empty();
    }
    return Optional.of(
        new Marker(
            data.get("id"), Long.parseLong(generation), data.get("name"), data.get("origin")));
  }

  private static boolean isWord(String text) {
    return text != null && WORD.matcher(text).matches();
  }

  Map<String, String> toData(String clusterUid) {
    return Map.of(
        "clusterUID", clusterUid,
        "id", id,
        "generation", Long.toString(generation),
        "name", name,
        "origin", origin);
  }

  /** The next generation. At the limit it is the same, and the ID tells the two apart. */
  long nextGeneration() {
    return Math.min(HIGHEST, generation + 1);
  }

  String describe() {
    return ("The management plane %s (ID %s) took this cluster over at %s (%s), according to the"
            + " cluster's ConfigMap kube-system/%s")
        .formatted(
            name,
            id,
            Instant.ofEpochMilli(generation).truncatedTo(ChronoUnit.SECONDS),
            origin,
            CONFIG_MAP);
  }
}
