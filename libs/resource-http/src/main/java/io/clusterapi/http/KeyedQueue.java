package io.clusterapi.http;

import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Runs the writes of one key one after the other, in the order of their arrival.
 *
 * <p>Writes that lose a compare-and-set try again in such a queue. If they all tried at once, each
 * round would let only one through, and the others would use up their attempts.
 *
 * @param <K> what the writes compete for
 */
public final class KeyedQueue<K> {
  private final Map<K, CompletableFuture<Void>> lastWrites = new ConcurrentHashMap<>();

  /** Runs a write in its turn. The key's next write waits for it, even if its client leaves. */
  public <T> Uni<T> run(K key, Supplier<Uni<T>> write) {
    return Uni.createFrom()
        .completionStage(() -> enqueue(key, () -> write.get().subscribeAsCompletionStage()));
  }

  /** The same for a Vert.x future. The result arrives on the caller's context. */
  public <T> Future<T> runFuture(K key, Supplier<Future<T>> write) {
    Context context = Vertx.currentContext();
    CompletionStage<T> result = enqueue(key, () -> write.get().toCompletionStage());
    return context == null
        ? Future.fromCompletionStage(result)
        : Future.fromCompletionStage(result, context);
  }

  // The result fails with the write's own exception, not with a CompletionException around it.
  private <T> CompletionStage<T> enqueue(K key, Supplier<CompletionStage<T>> write) {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    CompletableFuture<T> result = new CompletableFuture<>();
    var unused =
        Objects.requireNonNullElseGet(
                lastWrites.put(key, turn), () -> CompletableFuture.<Void>completedFuture(null))
            .thenCompose(_ -> write.get())
            .whenComplete((item, failure) -> {
              lastWrites.remove(key, turn);
              if (failure == null) {
                result.complete(item);
              } else {
                result.completeExceptionally(failure.getCause());
              }
              turn.complete(null);
            });
    return result;
  }
}
