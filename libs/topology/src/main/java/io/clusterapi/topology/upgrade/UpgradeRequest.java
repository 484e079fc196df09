package io.clusterapi.topology.upgrade;

import io.clusterapi.topology.upgrade.UpgradeRejected.Field;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.semver4j.Semver;

/**
 * The options of a cluster upgrade. Versions begin with {@code v}.
 *
 * @param via the versions to use for the minor versions on the way
 * @param images machine images by {@code VERSION} or {@code GROUP:VERSION}
 * @param commandLine whether messages name the flags of clusterctl
 */
public record UpgradeRequest(
    String to, List<String> via, Map<String, String> images, boolean commandLine) {
  /** Checks the flags of clusterctl, and adds a missing {@code v} to their versions. */
  public static UpgradeRequest of(String to, List<String> via, Map<String, String> images) {
    return new UpgradeRequest(to, via, images, true).checked();
  }

  /**
   * The request with a {@code v} before each version.
   *
   * @throws UpgradeRejected if a version or an image is malformed
   */
  public UpgradeRequest checked() {
    Map<String, String> byVersion = new TreeMap<>();
    images.forEach((key, image) -> {
      if (image.isBlank()) {
        throw new UpgradeRejected(
            Field.images, flag("--image ") + key + "= specifies no image.", "Write VERSION=IMAGE.");
      }
      int version = key.indexOf(':') + 1;
      byVersion.put(
          key.substring(0, version) + checked(Field.images, "--image", key.substring(version)),
          image);
    });
    return new UpgradeRequest(
        checked(Field.to, "--to", to),
        via.stream().map(version -> checked(Field.via, "--via", version)).toList(),
        byVersion,
        commandLine);
  }

  private String checked(Field field, String option, String text) {
    String bare = text.replaceFirst("^v", "");
    if (!bare.matches("\\d\\S*") || Semver.parse(bare) == null) {
      throw new UpgradeRejected(
          field,
          "%s\"%s\"%s is not a valid Kubernetes version."
              .formatted(flag(option + " has "), text, flag(", which")),
          "Specify the major, minor and patch version, such as v1.35.3.");
    }
    return "v" + bare;
  }

  /** A part of a message that only clusterctl shows. */
  String flag(String text) {
    return commandLine ? text : "";
  }

  public static Semver parse(String version) {
    return new Semver(version.replaceFirst("^v", ""));
  }

  static int minor(String version) {
    return parse(version).getMinor();
  }

  public static boolean isNewer(String version, String than) {
    return parse(version).isGreaterThan(parse(than));
  }
}
