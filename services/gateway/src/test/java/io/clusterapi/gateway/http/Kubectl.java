package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;
import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The unmodified kubectl of the machine. */
record Kubectl(Path folder, Path kubeconfig) {
  /** Another version than that of the machine is tried with {@code -Dkubectl=FILE}. */
  private static final String PROGRAM = System.getProperty("kubectl", "kubectl");

  record Run(int code, String output) {}

  /** Skips a test where there is none. */
  static void assumeInstalled() {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(part -> Files.isExecutable(Path.of(part, "kubectl"))),
        "kubectl is not on the PATH");
  }

  /** What it says; fails when it does. */
  String ok(String... arguments) throws IOException, InterruptedException {
    Run run = run(arguments);
    assertThat(run.code()).as("kubectl %s: %s", String.join(" ", arguments), run.output()).isZero();
    return run.output();
  }

  void apply(String manifest) throws IOException, InterruptedException {
    Path file = Files.createTempFile(folder, "manifest", ".yaml");
    Files.writeString(file, manifest);
    ok("apply", "-f", file.toString());
  }

  Run run(String... arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of(PROGRAM, "--request-timeout=" + CALL_TIMEOUT.toSeconds() + "s"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.redirectErrorStream(true);
    Path output = Files.createTempFile(folder, "kubectl", ".out");
    builder.redirectOutput(output.toFile());
    builder.environment().put("KUBECONFIG", kubeconfig.toString());
    builder.environment().put("KUBECACHEDIR", folder.resolve("cache").toString());
    Process process = builder.start();
    if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
      process.destroyForcibly();
      throw new AssertionError("kubectl did not end: " + command);
    }
    return new Run(process.exitValue(), Files.readString(output, StandardCharsets.UTF_8).strip());
  }
}
