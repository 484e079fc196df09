package io.clusterapi.e2e.kubectl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.certificates.Tls;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Users of the management API who repeat no request, and note each one that fails. */
final class Traffic implements AutoCloseable {

  private final URI server;
  private final HttpClient client;
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(4);
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicInteger endedWatches = new AtomicInteger();
  private volatile String watchedUpTo = "";
  private volatile boolean closed;

  Traffic(Path kubeconfig) throws IOException {
    JsonNode config = new YAMLMapper().readTree(kubeconfig.toFile());
    server = URI.create(config.findPath("server").asText());
    client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(
                Tls.context(
                    readPem(config, "certificate-authority-data"),
                    readPem(config, "client-certificate-data"),
                    readPem(config, "client-key-data")))
            .build();
  }

  private static String readPem(JsonNode config, String field) throws IOException {
    return new String(config.findPath(field).binaryValue(), StandardCharsets.UTF_8);
  }

  /** Runs a step again and again, with a pause after each. */
  void repeat(Duration pause, Runnable step) {
    var unused =
        threads.scheduleWithFixedDelay(
            () -> {
              try {
                step.run();
              } catch (RuntimeException e) {
                fail(e.toString());
              }
            },
            0,
            pause.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  JsonNode get(String path) {
    return send("GET", path, "application/json", "");
  }

  JsonNode patch(String path, String patch) {
    return send("PATCH", path, "application/merge-patch+json", patch);
  }

  /** Returns the answer's body; a missing node after a failure. */
  JsonNode send(String method, String path, String type, String body) {
    requests.incrementAndGet();
    try {
      HttpResponse<String> answer =
          client.send(
              newRequest(path)
                  .timeout(Duration.ofSeconds(60))
                  .header("Content-Type", type)
                  .method(
                      method,
                      body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
                  .build(),
              BodyHandlers.ofString());
      if (answer.statusCode() < 300) {
        return Mapper.json().readTree(answer.body());
      }
      fail("%s %s: %d %s".formatted(method, path, answer.statusCode(), answer.body()));
    } catch (IOException e) {
      fail("%s %s: %s".formatted(method, path, e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return MissingNode.getInstance();
  }

  /** Watches from where the last watch ended. A stream that is cut off counts as a failure. */
  void watch(String path) {
    String address = path + "?watch=true&resourceVersion=" + watchedUpTo;
    try {
      HttpResponse<Stream<String>> answer =
          client.send(newRequest(address).build(), BodyHandlers.ofLines());
      for (String line : (Iterable<String>) answer.body()::iterator) {
        JsonNode event = Mapper.json().readTree(line);
        if (answer.statusCode() != 200 || event.path("type").asText().equals("ERROR")) {
          fail("watch " + address + ": " + line);
        }
        watchedUpTo = event.at("/object/metadata/resourceVersion").asText(watchedUpTo);
      }
      endedWatches.incrementAndGet();
    } catch (IOException | UncheckedIOException e) {
      fail("watch " + address + ": " + e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private HttpRequest.Builder newRequest(String path) {
    return HttpRequest.newBuilder(server.resolve(path));
  }

  private void fail(String text) {
    if (!closed) {
      failures.add(Instant.now() + " " + text);
      System.out.println("failed: " + failures.getLast());
    }
  }

  List<String> failures() {
    return List.copyOf(failures);
  }

  int requests() {
    return requests.get();
  }

  int endedWatches() {
    return endedWatches.get();
  }

  @Override
  public void close() {
    closed = true;
    threads.shutdownNow();
  }
}
