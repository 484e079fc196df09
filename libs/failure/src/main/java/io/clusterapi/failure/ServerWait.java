package io.clusterapi.failure;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Holds the start of a service while it cannot reach a server. */
public final class ServerWait {
  private static final Duration TRY_AGAIN = Duration.ofMillis(500);
  private static final Duration LOG_AGAIN = Duration.ofSeconds(10);

  private ServerWait() {}

  /**
   * Repeats an attempt until it succeeds. Blocking.
   *
   * @param attempt returns the outage that made it fail
   * @param log gets the outage at once, and then every ten seconds
   * @return false if the process was told to stop
   */
  public static boolean await(Supplier<Optional<String>> attempt, Consumer<String> log) {
    // Quarkus does not end a process during its start, so a signal has to end this wait.
    CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    Thread onSignal = new Thread(() -> stopped.complete(true));
    Runtime.getRuntime().addShutdownHook(onSignal);
    try {
      long nextLog = System.nanoTime();
      for (var away = attempt.get(); away.isPresent(); away = attempt.get()) {
        if (System.nanoTime() - nextLog >= 0) {
          nextLog = System.nanoTime() + LOG_AGAIN.toNanos();
          log.accept(away.get() + ". This service waits until that server is available");
        }
        if (stopped
            .copy()
            .completeOnTimeout(false, TRY_AGAIN.toMillis(), TimeUnit.MILLISECONDS)
            .join()) {
          return false;
        }
      }
      return true;
    } finally {
      if (!stopped.isDone()) {
        Runtime.getRuntime().removeShutdownHook(onSignal);
      }
    }
  }
}
