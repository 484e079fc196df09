package io.clusterapi.benchmarks.http;

import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Annotates one object at a steady rate. No write waits for another, and none is tried twice. */
public final class WriteLoad {
  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final HttpApi api;
  private final String path;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final List<CompletableFuture<Void>> writes = new CopyOnWriteArrayList<>();
  private final List<Double> seconds = new CopyOnWriteArrayList<>();
  private final List<String> failures = new CopyOnWriteArrayList<>();

  /**
   * The outcome of all writes.
   *
   * @param seconds the time of each accepted write
   * @param failures the message of each other write
   */
  public record Outcome(List<Double> seconds, List<String> failures) {}

  /** Begins to write to the object with this path. */
  public WriteLoad(BenchStack stack, String path) {
    this.api = new HttpApi(stack);
    this.path = path;
    var unused =
        timer.scheduleAtFixedRate(this::begin, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void begin() {
    writes.add(CompletableFuture.runAsync(this::write, work -> new Thread(work).start()));
  }

  private void write() {
    long began = System.nanoTime();
    try {
      api.send(
          "PATCH", path, "{\"metadata\":{\"annotations\":{\"written\":\"%d\"}}}".formatted(began));
      seconds.add((System.nanoTime() - began) / 1e9);
    } catch (Failure | IOException refused) {
      failures.add(refused.toString());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      failures.add("interrupted");
    }
  }

  /** Begins no further write, and waits for all answers. */
  public Outcome finish() throws InterruptedException {
    timer.shutdown();
    timer.awaitTermination(1, TimeUnit.MINUTES);
    writes.forEach(CompletableFuture::join);
    return new Outcome(List.copyOf(seconds), List.copyOf(failures));
  }
}
