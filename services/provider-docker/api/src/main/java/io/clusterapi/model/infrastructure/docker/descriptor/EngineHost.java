package io.clusterapi.model.infrastructure.docker.descriptor;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the container engine of this machine, for the provider and for the quick start. */
public final class EngineHost {
  private static final String DOCKER = "/var/run/docker.sock";
  private static final String PODMAN = "/run/podman/podman.sock";

  private EngineHost() {}

  /** {@code DOCKER_HOST}, else the usual socket of Docker or of Podman, in that form. */
  public static String find(Map<String, String> environment) {
    String named = environment.getOrDefault("DOCKER_HOST", "");
    if (!named.isEmpty()) {
      return named;
    }
    return "unix://"
        + Stream.of(DOCKER, PODMAN)
            .filter(socket -> Files.exists(Path.of(socket)))
            .findFirst()
            .orElse(DOCKER);
  }
}
