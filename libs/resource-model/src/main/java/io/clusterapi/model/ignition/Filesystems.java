package io.clusterapi.model.ignition;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** The file systems that Ignition can create. */
public final class Filesystems {
  /** The formats, for messages. */
  public static final String KNOWN_FORMATS = "ext4, btrfs, xfs, vfat and swap";

  private static final Map<String, Integer> LONGEST_LABEL =
      Map.of("ext4", 16, "btrfs", 256, "xfs", 12, "vfat", 11, "swap", 15);

  private Filesystems() {}

  public static boolean isKnown(String format) {
    return LONGEST_LABEL.containsKey(format);
  }

  /** Why a file system of the format cannot have the label. */
  public static Optional<String> labelProblem(String format, String label) {
    return Optional.ofNullable(LONGEST_LABEL.get(format))
        .filter(longest -> label.getBytes(StandardCharsets.UTF_8).length > longest)
        .map(longest -> "must have at most %d bytes for %s".formatted(longest, format));
  }
}
