package io.clusterapi.local.bootstrap;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.command.options.Terminal;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Runs commands of clusterctl in this process. */
record ClusterctlCalls(Map<String, String> environment) {
  /**
   * @param progress receives each line that the command prints
   * @throws Failure with the command's error
   */
  void run(List<String> arguments, Consumer<String> progress) {
    StringWriter errors = new StringWriter();
    StringWriter lines =
        new StringWriter() {
          @Override
          public void flush() {
            int end = getBuffer().lastIndexOf("\n") + 1;
            getBuffer().substring(0, end).lines().filter(line -> !line.isBlank()).forEach(progress);
            getBuffer().delete(0, end);
          }
        };
    Terminal terminal =
        new Terminal(
            new PrintWriter(lines, true),
            new PrintWriter(errors, true),
            InputStream.nullInputStream(),
            false,
            environment,
            Path.of(""),
            Clock.systemUTC());
    if (Clusterctl.run(terminal, arguments.toArray(String[]::new)) != 0) {
      throw new Failure(
          "clusterctl %s: %s"
              .formatted(
                  arguments.getFirst(), errors.toString().strip().replaceFirst("^error: ", "")),
          "");
    }
    errors.toString().lines().forEach(progress);
  }
}
