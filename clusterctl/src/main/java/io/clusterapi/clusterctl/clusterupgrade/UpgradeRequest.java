package io.clusterapi.clusterctl.clusterupgrade;

import io.clusterapi.clusterctl.Failure;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.semver4j.Semver;

/**
 * The options of a cluster upgrade. Versions begin with {@code v}.
 *
 * @param via the versions to use for the minor versions on the way
 * @param images machine images by {@code VERSION} or {@code GROUP:VERSION}
 */
public record UpgradeRequest(String to, List<String> via, Map<String, String> images) {
  /** Checks the options, and adds a missing {@code v} to their versions. */
  public static UpgradeRequest of(String to, List<String> via, Map<String, String> images) {
    Map<String, String> byVersion = new TreeMap<>();
    images.forEach(
        (key, image) -> {
          if (image.isBlank()) {
            throw new Failure("--image " + key + "= specifies no image.", "Write VERSION=IMAGE.");
          }
          int version = key.indexOf(':') + 1;
          byVersion.put(
              key.substring(0, version) + checked("--image", key.substring(version)), image);
        });
    return new UpgradeRequest(
        checked("--to", to),
        via.stream().map(version -> checked("--via", version)).toList(),
        byVersion);
  }

  private static String checked(String option, String text) {
    String bare = text.replaceFirst("^v", "");
    if (!bare.matches("\\d\\S*") || Semver.parse(bare) == null) {
      throw new Failure(
          "%s has \"%s\", which is not a valid Kubernetes version.".formatted(option, text),
          "Specify the major, minor and patch version, such as v1.35.3.");
    }
    return "v" + bare;
  }

  static Semver parse(String version) {
    return new Semver(version.replaceFirst("^v", ""));
  }

  static int minor(String version) {
    return parse(version).getMinor();
  }

  static boolean isNewer(String version, String than) {
    return parse(version).isGreaterThan(parse(than));
  }
}
