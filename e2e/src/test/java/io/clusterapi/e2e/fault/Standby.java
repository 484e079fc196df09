package io.clusterapi.e2e.fault;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.Ports;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/**
 * A second process of a service of the stack: the same program with the same settings, at a port of
 * its own.
 */
public final class Standby implements AutoCloseable {
  private final Process process;
  private final int port;
  private final HttpClient http = HttpClient.newHttpClient();

  private Standby(Process process, int port) {
    this.process = process;
    this.port = port;
  }

  /** Starts it and waits until it counts as ready. */
  public static Standby start(LocalStack local, Component component) throws IOException {
    Path first = Path.of("/proc", Long.toString(local.pid(component)));
    int port = Ports.free();
    ProcessBuilder builder =
        new ProcessBuilder(texts(first.resolve("cmdline")))
            .redirectErrorStream(true)
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(
                    Path.of(local.logFile(component) + ".standby").toFile()));
    builder.environment().clear();
    for (String variable : texts(first.resolve("environ"))) {
      int equals = variable.indexOf('=');
      builder.environment().put(variable.substring(0, equals), variable.substring(equals + 1));
    }
    builder.environment().put("CAPI_HTTP_PORT", Integer.toString(port));
    Standby standby = new Standby(builder.start(), port);
    Awaitility.await("a second " + component.id())
        .atMost(Settings.patience())
        .pollInterval(Duration.ofMillis(100))
        .ignoreExceptions()
        .until(() -> standby.get("/q/health/ready", null) == 200);
    return standby;
  }

  private static List<String> texts(Path file) throws IOException {
    return List.of(Files.readString(file, StandardCharsets.UTF_8).split("\0"));
  }

  /** Waits until the process at a port leads its service. */
  static void awaitLeader(int port) {
    HttpClient http = HttpClient.newHttpClient();
    HttpRequest metrics =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/q/metrics")).build();
    Awaitility.await("a leader at port " + port)
        .atMost(Settings.patience())
        .pollInterval(Duration.ofMillis(100))
        .ignoreExceptions()
        .until(
            () -> http.send(metrics, BodyHandlers.ofString()).body().contains("capi_leading 1.0"));
  }

  public int port() {
    return port;
  }

  /** The status of an answer. */
  int get(String path, String authorization) throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .timeout(Settings.limit(Duration.ofSeconds(10)));
    if (authorization != null) {
      request.header("Authorization", authorization);
    }
    return http.send(request.build(), BodyHandlers.discarding()).statusCode();
  }

  void signal(String signal) throws IOException, InterruptedException {
    Process kill =
        new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid())).inheritIO().start();
    if (kill.waitFor() != 0) {
      throw new IllegalStateException("kill -" + signal + " failed");
    }
  }

  /** Waits for its end, and answers how it ended. */
  int awaitEnd() throws InterruptedException {
    if (!process.waitFor(Settings.patience().toSeconds(), TimeUnit.SECONDS)) {
      throw new AssertionError("the process goes on");
    }
    return process.exitValue();
  }

  @Override
  public void close() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }
}
