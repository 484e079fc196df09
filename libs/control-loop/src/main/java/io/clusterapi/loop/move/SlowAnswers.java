package io.clusterapi.loop.move;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Answers that may take a cloud longer than one step lasts. A repeated question joins the first.
 */
final class SlowAnswers<T> {
  private static final long KEPT_MINUTES = 2;

  private final Map<Object, CompletableFuture<T>> begun = new ConcurrentHashMap<>();
  private final Executor workers;
  private final Duration wait;

  SlowAnswers(Executor workers, Duration wait) {
    this.workers = workers;
    this.wait = wait;
  }

  /** Empty if the work has not ended yet. */
  Optional<T> ask(Object question, Supplier<T> work) {
    CompletableFuture<T> answer =
        begun.computeIfAbsent(question, _ -> CompletableFuture.supplyAsync(work, workers));
    if (answer
        .handle((_, _) -> true)
        .completeOnTimeout(false, wait.toMillis(), TimeUnit.MILLISECONDS)
        .join()) {
      begun.remove(question);
      return Optional.of(answer.join());
    }
    // The client may never ask again.
    answer.whenCompleteAsync(
        (_, _) -> begun.remove(question, answer),
        CompletableFuture.delayedExecutor(KEPT_MINUTES, TimeUnit.MINUTES, Runnable::run));
    return Optional.empty();
  }
}
