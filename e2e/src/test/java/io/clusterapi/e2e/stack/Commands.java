package io.clusterapi.e2e.stack;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.command.Terminal;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;

/** Runs clusterctl in this JVM. */
public final class Commands {
  private Commands() {}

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
