package io.clusterapi.local.install;

import io.clusterapi.clusterctl.Failure;
import java.util.List;
import java.util.Map;

/** The server's operating system, apart from its files. */
public interface Host {
  /** The exit code of a command, and both of its output streams. */
  record Result(int exitCode, String output) {
    public boolean succeeded() {
      return exitCode == 0;
    }
  }

  /** Runs a command to its end, without a shell. A missing program gives the exit code 127. */
  Result run(List<String> command);

  default Result run(String... command) {
    return run(List.of(command));
  }

  /**
   * Runs a command and returns its output.
   *
   * @throws Failure with that output if the command fails
   */
  default String require(List<String> command) {
    Result result = run(command);
    if (!result.succeeded()) {
      throw new Failure(
          "The command '%s' failed with exit code %d."
              .formatted(String.join(" ", command), result.exitCode()),
          result.output().strip());
    }
    return result.output();
  }

  default String require(String... command) {
    return require(List.of(command));
  }

  /** The user who runs this program. */
  String user();

  /** This program's environment. */
  Map<String, String> environment();

  long memoryMegabytes();
}
