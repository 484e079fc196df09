package io.clusterapi.e2e;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import java.io.InputStream;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Calls a server ten times a second, and counts the failures in a row. */
public final class Caller implements AutoCloseable {
  private final Callable<?> request;
  private final Runnable disconnect;
  private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
  private final List<String> failures = new ArrayList<>();
  private int calls;
  private int inARow;
  private int most;

  private Caller(Callable<?> request, Runnable disconnect) {
    this.request = request;
    this.disconnect = disconnect;
    executor.scheduleWithFixedDelay(this::call, 0, 100, TimeUnit.MILLISECONDS);
  }

  public static Caller start(Callable<?> request) {
    return new Caller(request, () -> {});
  }

  /** Reads a page. */
  static Caller start(URI page) {
    return start(() -> {
      var connection = page.toURL().openConnection();
      connection.setConnectTimeout(5_000);
      connection.setReadTimeout(5_000);
      try (InputStream body = connection.getInputStream()) {
        return body.readAllBytes();
      }
    });
  }

  /** Asks an API server for its Namespaces. */
  public static Caller start(String kubeconfig) {
    Config config = Config.fromKubeconfig(kubeconfig);
    // Each call is tried once: what the library would repeat is to be seen here.
    config.setRequestRetryBackoffLimit(0);
    config.setRequestTimeout(5_000);
    KubernetesClient client =
        new KubernetesClientBuilder()
            .withHttpClientFactory(new VertxHttpClientFactory())
            .withConfig(config)
            .build();
    return new Caller(() -> client.namespaces().list(), client::close);
  }

  private void call() {
    String failure = "";
    try {
      request.call();
    } catch (Exception e) {
      failure = Instant.now() + " " + e;
    }
    count(failure);
  }

  private synchronized void count(String failure) {
    calls++;
    inARow = failure.isEmpty() ? 0 : inARow + 1;
    most = Math.max(most, inARow);
    if (!failure.isEmpty()) {
      failures.add(failure);
    }
  }

  public synchronized int calls() {
    return calls;
  }

  public synchronized int mostFailuresInARow() {
    return most;
  }

  /** All failures with their times. */
  public synchronized String failures() {
    return String.join("\n", failures);
  }

  @Override
  public void close() {
    executor.shutdownNow();
    disconnect.run();
  }
}
