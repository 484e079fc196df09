package io.clusterapi.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.model.Mapper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates ConfigMaps during a failure, and remembers those that the API has acknowledged. */
final class ConfigMapWriter implements AutoCloseable {
  private final ApiClient api;
  private final List<String> acknowledged = new CopyOnWriteArrayList<>();
  private final AtomicInteger failures = new AtomicInteger();
  private final List<Long> times = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

  /** Returns after the first writes. */
  ConfigMapWriter(Path kubeconfig, String prefix) {
    api = ApiClient.of(kubeconfig);
    var unused =
        thread.scheduleWithFixedDelay(
            () -> write(prefix + "-" + UUID.randomUUID()), 0, 200, TimeUnit.MILLISECONDS);
    awaitWrites();
  }

  private void write(String name) {
    ObjectNode object =
        Mapper.json().createObjectNode().put("apiVersion", "v1").put("kind", "ConfigMap");
    object.putObject("metadata").put("namespace", "default").put("name", name);
    // Random text does not compress, so the tables soon need new pages.
    object
        .putObject("data")
        .put("text", Stream.generate(UUID::randomUUID).limit(100).toList().toString());
    try {
      if (api.create(object)) {
        times.add(System.nanoTime());
        acknowledged.add(name);
      }
    } catch (Failure _) {
      failures.incrementAndGet();
    }
  }

  void awaitWrites() {
    int before = acknowledged.size();
    await("new writes").atMost(Settings.patience()).until(() -> acknowledged.size() >= before + 5);
  }

  int failures() {
    return failures.get();
  }

  /** The longest time between two acknowledged writes. */
  Duration longestPause() {
    return Duration.ofNanos(
        IntStream.range(1, times.size())
            .mapToLong(i -> times.get(i) - times.get(i - 1))
            .max()
            .orElseThrow());
  }

  void awaitFailure() {
    await("a failed write").atMost(Settings.patience()).until(() -> failures.get() > 0);
  }

  /** Stops writing. */
  void assertNothingIsLost() throws InterruptedException {
    thread.shutdown();
    assertThat(thread.awaitTermination(Settings.patience().toSeconds(), TimeUnit.SECONDS)).isTrue();
    System.out.printf(
        "%d writes were acknowledged, and %s failed%n", acknowledged.size(), failures);
    assertThat(api.names("v1", "ConfigMap", "default")).containsAll(acknowledged);
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
