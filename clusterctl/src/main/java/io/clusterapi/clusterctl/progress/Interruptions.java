package io.clusterapi.clusterctl.progress;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Lets a command clean up after Ctrl-C or SIGTERM. */
public final class Interruptions {
  private Interruptions() {}

  /** A signal interrupts the work, and the process exits only after the work has returned. */
  public static <T> T guard(Runnable onSignal, Supplier<T> work) {
    Thread worker = Thread.currentThread();
    CompletableFuture<Void> finished = new CompletableFuture<>();
    Thread hook =
        new Thread(
            () -> {
              onSignal.run();
              worker.interrupt();
              finished.join();
            },
            "cleanup");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      return work.get();
    } finally {
      finished.complete(null);
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException _) {
        // The hook is running.
      }
    }
  }

  /** Runs an idempotent cleanup, and restarts it if it is interrupted. Keeps the thread's flag. */
  public static <T> T finish(Supplier<T> cleanup) {
    boolean interrupted = Thread.interrupted();
    T result = cleanup.get();
    while (Thread.interrupted()) {
      interrupted = true;
      result = cleanup.get();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return result;
  }
}
