package io.clusterapi.embedded.test;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Runs blocking work beside a test, on a thread of its own. On JDK 25 and two cores, the default
 * pool of {@link CompletableFuture} has one thread, which the JDK's HTTP client needs too.
 */
public final class Background {
  private static final Executor OWN_THREAD = work -> new Thread(work, "background").start();

  private Background() {}

  public static CompletableFuture<Void> run(Runnable work) {
    return CompletableFuture.runAsync(work, OWN_THREAD);
  }

  public static <T> CompletableFuture<T> supply(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, OWN_THREAD);
  }
}
