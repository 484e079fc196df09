package io.clusterapi.local.distribution;

import io.clusterapi.clusterctl.Failure;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** An operating system and processor for which a package can be built. */
public enum Platform {
  LINUX_AMD64("linux", "amd64"),
  LINUX_ARM64("linux", "arm64"),
  DARWIN_AMD64("darwin", "amd64"),
  DARWIN_ARM64("darwin", "arm64");

  private final String system;
  private final String architecture;

  Platform(String system, String architecture) {
    this.system = system;
    this.architecture = architecture;
  }

  /** The platforms that these IDs name. {@code all} names every platform. */
  public static Set<Platform> parse(List<String> ids) {
    List<String> known = Stream.of(values()).map(Platform::id).toList();
    Set<Platform> platforms = EnumSet.noneOf(Platform.class);
    for (String id : ids) {
      if (id.equals("all")) {
        platforms.addAll(List.of(values()));
      } else if (known.contains(id)) {
        platforms.add(values()[known.indexOf(id)]);
      } else {
        throw new Failure(
            "--platform is \"%s\", which is not a supported platform.".formatted(id),
            "Use %s or all.".formatted(String.join(", ", known)));
      }
    }
    return platforms;
  }

  /** The name in options and file names, such as {@code linux-amd64}. */
  public String id() {
    return system + "-" + architecture;
  }

  boolean isLinux() {
    return system.equals("linux");
  }

  boolean isArm() {
    return architecture.equals("arm64");
  }

  String architecture() {
    return architecture;
  }
}
