package io.clusterapi.e2e.stack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.simulation.Simulation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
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
          .as("%s printed: %s", program.command().getFirst(), output)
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
    int code = clusterctl(kubeconfig, out, line.split(" "));
    System.out.printf("$ clusterctl %s%n%s", line, text);
    assertThat(code).as(text.toString()).isEqualTo(exitCode);
    return text.toString();
  }

  /** The output of a command whose exit code only reports a state. */
  public static String clusterctlAnyCode(Path kubeconfig, String line) {
    StringWriter text = new StringWriter();
    clusterctl(kubeconfig, new PrintWriter(text, true), line.split(" "));
    System.out.printf("$ clusterctl %s%n%s", line, text);
    return text.toString();
  }

  private static int clusterctl(Path kubeconfig, PrintWriter out, String... arguments) {
    InputStream in = InputStream.nullInputStream();
    return Clusterctl.run(
        new Terminal(out, out, in, false, environment(kubeconfig), Path.of(""), Clock.systemUTC()),
        arguments);
  }

  /** Starts a command with a small heap, or as a process of the simulation. */
  public static Process start(Path kubeconfig, List<String> arguments) throws IOException {
    if (Simulation.find().isPresent()) {
      return new SimulatedCommand(
          "clusterctl", out -> clusterctl(kubeconfig, out, arguments.toArray(String[]::new)));
    }
    Path jar =
        Settings.root()
            .resolve("clusterctl/target/capi-clusterctl-" + Clusterctl.version() + ".jar");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder builder =
        new ProcessBuilder(java, "-Xmx128m", "-XX:TieredStopAtLevel=1", "-jar", jar.toString());
    builder.command().addAll(arguments);
    builder.environment().putAll(environment(kubeconfig));
    return builder.redirectErrorStream(true).start();
  }

  /** Reads a command's output up to the line that begins with this word. */
  public static void awaitStep(Process command, String step) throws IOException {
    BufferedReader output = command.inputReader(StandardCharsets.UTF_8);
    List<String> lines = new ArrayList<>();
    for (String line = ""; !line.startsWith(step); lines.add(line)) {
      line = output.readLine();
      assertThat(line).as("%s after %s", step, lines).isNotNull();
    }
  }

  private static Map<String, String> environment(Path kubeconfig) {
    return Map.of(
        "KUBECONFIG", kubeconfig.toString(), "CLUSTERCTL_PASSPHRASE", "a passphrase for the test");
  }
}
