package io.clusterapi.model.infrastructure.docker.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads an engine's answer to {@code GET /info}. */
public final class EngineInfo {
  private EngineInfo() {}

  /** Why the engine cannot run nodes, as words after "the engine"; empty if it may. */
  public static Optional<String> findObstacle(JsonNode info) {
    if (info.path("OSType").asText().equals("windows")) {
      return Optional.of("runs Windows containers; switch the engine to Linux containers");
    }
    boolean hasNoCgroups =
        info.path("CgroupVersion").asText().equals("1")
            || info.path("CgroupDriver").asText().equals("none");
    return isRootless(info) && hasNoCgroups
        ? Optional.of(
            "runs rootless without cgroup support; use cgroup v2 and set Delegate=yes in systemd")
        : Optional.empty();
  }

  /** Whether its host never reaches the containers' addresses. Other engines may hide them too. */
  public static boolean hidesContainers(JsonNode info) {
    return info.path("OperatingSystem").asText().startsWith("Docker Desktop") || isRootless(info);
  }

  /** Whether the kubelet may have to look up the device of its folder in {@code /dev/mapper}. */
  public static boolean needsDeviceMapper(JsonNode info) {
    Stream<String> backing =
        info.path("DriverStatus")
            .valueStream()
            .filter(row -> row.path(0).asText().equals("Backing Filesystem"))
            .map(row -> row.path(1).asText());
    return Stream.concat(Stream.of(info.path("Driver").asText()), backing)
        .anyMatch(List.of("btrfs", "zfs", "xfs", "devicemapper")::contains);
  }

  public static boolean remapsUsers(JsonNode info) {
    return hasSecurityOption(info, "name=userns");
  }

  public static boolean isRootless(JsonNode info) {
    return hasSecurityOption(info, "name=rootless");
  }

  private static boolean hasSecurityOption(JsonNode info, String name) {
    return info.path("SecurityOptions")
        .valueStream()
        .anyMatch(option -> List.of(option.asText().split(",")).contains(name));
  }
}
