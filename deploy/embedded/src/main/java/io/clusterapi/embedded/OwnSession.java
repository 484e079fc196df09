package io.clusterapi.embedded;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Starts a child in its own session.
 *
 * <p>Ctrl-C signals the terminal's whole foreground group, so the database would end while services
 * still write to it. A child in its own session ends only when the launcher stops it, and can
 * outlive the terminal.
 */
final class OwnSession {
  private static final List<String> PREFIX =
      find("setsid").map(path -> List.of(path.toString())).orElse(List.of());

  private OwnSession() {}

  /** The command prefix; empty on systems without {@code setsid}, such as macOS. */
  static List<String> prefix() {
    return PREFIX;
  }

  /** A program on the PATH, or where root's tools live when the PATH leaves them out. */
  static Optional<Path> find(String program) {
    String path = System.getenv().getOrDefault("PATH", "") + ":/usr/bin:/usr/sbin:/bin:/sbin";
    return Arrays.stream(path.split(":"))
        .filter(folder -> !folder.isEmpty())
        .map(folder -> Path.of(folder, program))
        .filter(Files::isExecutable)
        .findFirst();
  }
}
