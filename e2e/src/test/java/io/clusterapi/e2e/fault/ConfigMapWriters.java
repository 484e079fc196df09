package io.clusterapi.e2e.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.local.LocalStack;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Clients that create ConfigMaps at the processes of controlplane-svc, and note each answer. */
public final class ConfigMapWriters implements AutoCloseable {
  private static final String PATH = "/api/v1/namespaces/default/configmaps";
  private static final int WRITERS_PER_PORT = 2;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Set<String> unavailable = ConcurrentHashMap.newKeySet();
  private final Map<Integer, Integer> refusals = new ConcurrentHashMap<>();
  private final ScheduledExecutorService threads;
  private final List<Integer> ports;
  private final String token;

  /** When the newest acknowledged request was sent. */
  private volatile long lastSent = System.nanoTime();

  public ConfigMapWriters(LocalStack local, List<Integer> ports) throws IOException {
    this.ports = ports;
    this.token = Files.readString(local.options().state().internalToken()).strip();
    this.threads = Executors.newScheduledThreadPool(ports.size() * WRITERS_PER_PORT);
    for (int i = 0; i < ports.size() * WRITERS_PER_PORT; i++) {
      int port = ports.get(i % ports.size());
      threads.scheduleWithFixedDelay(() -> write(port), 0, 50, TimeUnit.MILLISECONDS);
    }
  }

  private void write(int port) {
    String name = "w-" + UUID.randomUUID();
    String body =
        "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"%s\"},\"data\":{\"text\":\"%s\"}}"
            .formatted(name, name.repeat(20));
    long sent = System.nanoTime();
    try {
      int code =
          http.send(
                  request(port)
                      .timeout(Duration.ofSeconds(3))
                      .POST(HttpRequest.BodyPublishers.ofString(body))
                      .build(),
                  HttpResponse.BodyHandlers.discarding())
              .statusCode();
      if (code == 201) {
        acknowledged.add(name);
        lastSent = sent;
      } else {
        refusals.merge(code, 1, Integer::sum);
        if (code == 503) {
          unavailable.add(name);
        }
      }
    } catch (IOException _) {
      // The write may be stored or not, and both are right.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Waits until a write that is sent from now on is acknowledged, and returns how long that took.
   */
  public Duration awaitNewWrite() {
    long start = System.nanoTime();
    await("an acknowledged write").atMost(Settings.patience()).until(() -> lastSent - start > 0);
    return Duration.ofNanos(System.nanoTime() - start);
  }

  public void awaitMoreWrites(int count) {
    int wanted = acknowledged.size() + count;
    await(count + " more writes")
        .atMost(Settings.patience())
        .until(() -> acknowledged.size() >= wanted);
  }

  /** The names of the ConfigMaps whose creation was acknowledged. */
  public Set<String> acknowledged() {
    return Set.copyOf(acknowledged);
  }

  /** How often each status but 201 was the answer. */
  public Map<Integer, Integer> refusals() {
    return Map.copyOf(refusals);
  }

  /** Checks that every acknowledged write is stored, and no write that got 503. */
  public void assertNothingIsLost() throws IOException, InterruptedException {
    Set<String> expected = acknowledged();
    String list =
        http.send(request(ports.getFirst()).build(), HttpResponse.BodyHandlers.ofString()).body();
    assertThat(Set.copyOf(Mapper.json().readTree(list).path("items").findValuesAsText("name")))
        .containsAll(expected)
        .noneMatch(unavailable::contains);
    assertThat(refusals.keySet()).isSubsetOf(503, 504);
  }

  private HttpRequest.Builder request(int port) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + PATH))
        .header("Authorization", "Bearer " + token)
        .header("Content-Type", "application/json");
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
