package io.clusterapi.e2e.server;

import io.clusterapi.e2e.stack.Commands;
import java.util.ArrayList;
import java.util.List;

/** Calls the container engine of {@code e2e/with-engine}. */
final class Podman {
  private Podman() {}

  static List<String> command(String... arguments) {
    List<String> command =
        new ArrayList<>(List.of("podman", "--url", System.getenv("DOCKER_HOST")));
    command.addAll(List.of(arguments));
    return command;
  }

  static String run(String... arguments) {
    return Commands.run(new ProcessBuilder(command(arguments)));
  }
}
