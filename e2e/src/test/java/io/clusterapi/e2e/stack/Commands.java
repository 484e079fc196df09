package io.clusterapi.e2e.stack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.command.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;

/** Runs clusterctl in this JVM, and other programs as processes. */
public final class Commands {
  private Commands() {}

  /** The output of a program that must succeed. */
  public static String run(ProcessBuilder program) {
    try {
      Process process = program.redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertThat(process.onExit().join().exitValue())
          .as("%s printed: %s", program.command().get(0), output)
          .isZero();
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The output of a command that must end with this exit code. Words are separated by spaces. */
  public static String clusterctl(Path kubeconfig, int exitCode, String line) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    Terminal terminal =
        new Terminal(
            out,
            out,
            InputStream.nullInputStream(),
            false,
            Map.of("KUBECONFIG", kubeconfig.toString()),
            Path.of(""),
            Clock.systemUTC());
    int code = Clusterctl.run(terminal, line.split(" "));
    System.out.printf("$ clusterctl %s%n%s", line, text);
    assertThat(code).as(text.toString()).isEqualTo(exitCode);
    return text.toString();
  }
}
