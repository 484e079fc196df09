package io.clusterapi.loop.fairness;

import io.smallrye.mutiny.Uni;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Lets many callers share one call. Use it instead of Mutiny's {@code memoize()}: that may deliver
 * the answer to a subscriber on another thread before its subscription, and the subscriber's next
 * {@code flatMap} then runs twice.
 */
public final class SharedAnswer {
  private SharedAnswer() {}

  /**
   * The first subscriber begins the call, with its context. All get the same answer or failure. A
   * subscriber that cancels does not end the call.
   */
  public static <T> Uni<T> of(Uni<T> call) {
    AtomicReference<Uni<T>> waiting = new AtomicReference<>(call);
    CompletableFuture<T> answer = new CompletableFuture<>();
    return Uni.createFrom()
        .context(context -> {
          Uni<T> first = waiting.getAndSet(null);
          if (first != null) {
            first.subscribe().with(context, answer::complete, answer::completeExceptionally);
          }
          return Uni.createFrom().completionStage(answer.copy());
        });
  }
}
