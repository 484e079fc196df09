package io.clusterapi.simulator.workload.kubelet;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The processes of one container: its program is the leader of a session, and all of that session
 * end with it.
 *
 * <p>A small shell beside the program holds the reading end of a pipe from this JVM. It sends the
 * signals that are written there. When the pipe closes, because the container is to be killed or
 * because this JVM ended in whatever way, it kills the session, itself included. The session's
 * number belongs to no other process while the shell lives, so it can never hit a stranger.
 */
final class ContainerProcess {
  private static final String SCRIPT =
      """
      exec 3<&0 </dev/null
      { while read -r signal; do kill -"$signal" $$; done; kill -KILL -$$; } <&3 >/dev/null 2>&1 &
      exec "$@" 3<&-
      """;
  private static final String SHELL_NAME = "[A-Za-z_][A-Za-z0-9_]*";

  private final Process process;

  private ContainerProcess(Process process) {
    this.process = process;
  }

  /**
   * @param command program and arguments
   * @param environment all the program sees; nothing comes from this JVM's
   * @throws IOException when there is no such program
   */
  static ContainerProcess start(
      List<String> command, Map<String, String> environment, Path folder, Path log)
      throws IOException {
    Files.createDirectories(folder);
    Files.createDirectories(log.getParent());
    List<String> words = new ArrayList<>(List.of("setsid", "/bin/sh", "-c", SCRIPT, "container"));
    words.add("env");
    // A shell drops variables that it could not name itself, such as capi.http.host.
    environment.forEach((name, value) -> {
      if (!name.matches(SHELL_NAME)) {
        words.add(name + "=" + value);
      }
    });
    words.addAll(command);
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().clear();
    builder.environment().putAll(environment);
    return new ContainerProcess(builder.start());
  }

  long pid() {
    return process.pid();
  }

  /** The exit code, 128 and the signal's number after a signal. */
  CompletableFuture<Integer> onExit() {
    return process.onExit().thenApply(Process::exitValue);
  }

  /** Sends the program a signal, such as {@code TERM}. */
  void signal(String name) {
    try {
      OutputStream pipe = process.getOutputStream();
      pipe.write((name + "\n").getBytes(StandardCharsets.US_ASCII));
      pipe.flush();
    } catch (IOException _) {
      // The program ended by itself meanwhile.
      return;
    }
  }

  /** Ends everything at once. */
  void kill() {
    try {
      process.getOutputStream().close();
    } catch (IOException _) {
      // The program ended by itself meanwhile.
      return;
    }
  }
}
