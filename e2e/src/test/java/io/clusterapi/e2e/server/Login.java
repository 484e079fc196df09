package io.clusterapi.e2e.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.manual.Reader;
import io.clusterapi.e2e.stack.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** A user's shell on one host. Each script starts in the user's home directory. */
final class Login {
  /** The output includes the standard error. */
  record Result(int exitCode, String output) {}

  private final String prompt;
  private final List<String> command;
  private final Path shared;

  /**
   * @param command runs its further arguments as the user
   * @param shared a directory that the host has at the same path
   */
  Login(String prompt, List<String> command, Path shared) {
    this.prompt = prompt;
    this.command = command;
    this.shared = shared;
  }

  /** Returns the stripped output of a bash script that must succeed. */
  String run(String script) {
    Result result = attempt(script);
    assertThat(result.exitCode()).as("%s$ %s%n%s", prompt, script, result.output()).isZero();
    return result.output();
  }

  /** Returns the stripped output of a bash script that must fail. */
  String fail(String script) {
    Result result = attempt(script);
    assertThat(result.exitCode()).as("%s$ %s%n%s", prompt, script, result.output()).isNotZero();
    return result.output();
  }

  /** Repeats a script until it succeeds, and returns its last output. */
  String eventually(String script) {
    return await(prompt + "$ " + script)
        .atMost(Settings.patience())
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> attempt(script), result -> result.exitCode() == 0)
        .output();
  }

  /** Runs a bash script up to its first failing command. */
  Result attempt(String script) {
    Result result =
        execute("bash", "-e", "-o", "pipefail", "-c", "exec 2>&1 </dev/null\n" + script);
    System.out.printf(
        "%tT %s$ %s%n%s%n", System.currentTimeMillis(), prompt, script, result.output());
    return new Result(result.exitCode(), result.output().strip());
  }

  /** Reads a text file, without logging it. */
  String read(String file) {
    Result result = execute("cat", file);
    assertThat(result.exitCode()).as(result.output()).isZero();
    return result.output();
  }

  /** Writes a text file, and creates its parent directories. */
  void write(String file, String text) {
    String script = "mkdir -p \"$(dirname \"$0\")\" && printf %s \"$1\" > \"$0\"";
    Result result = execute("sh", "-c", script, file, text);
    assertThat(result.exitCode()).as(result.output()).isZero();
  }

  /** Opens a session that types the manual's commands. A reboot ends it. */
  Reader reader() throws IOException {
    return Reader.loggedIn(
        command, Files.createDirectory(shared.resolve("session-" + UUID.randomUUID())));
  }

  Result execute(String... arguments) {
    try {
      Path output = Files.createTempFile(shared, "output-", "");
      ProcessBuilder builder = new ProcessBuilder(arguments);
      builder.command().addAll(0, command);
      Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
      try {
        // One command may start a whole installation.
        boolean ended = process.waitFor(3 * Settings.patience().toSeconds(), TimeUnit.SECONDS);
        String text = new String(Files.readAllBytes(output), UTF_8);
        assertThat(ended).as("%s ends on %s: %s", List.of(arguments), prompt, text).isTrue();
        return new Result(process.exitValue(), text);
      } finally {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
        Files.delete(output);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
