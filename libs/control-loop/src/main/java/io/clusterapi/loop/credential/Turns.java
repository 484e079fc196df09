package io.clusterapi.loop.credential;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Lets the callers of one key go one after the other. */
final class Turns {
  private final Map<String, CompletableFuture<Void>> last = new ConcurrentHashMap<>();

  /**
   * @param work gets an action that ends its turn early
   */
  <T> Uni<T> take(String key, Function<Runnable, Uni<T>> work) {
    return Uni.createFrom()
        .deferred(() -> {
          CompletableFuture<Void> mine = new CompletableFuture<>();
          CompletableFuture<Void> before = last.put(key, mine);
          Runnable end =
              () -> {
                last.remove(key, mine);
                mine.complete(null);
              };
          if (before == null) {
            return Uni.createFrom().<T>deferred(() -> work.apply(end)).onTermination().invoke(end);
          }
          // On another thread, since a long queue would otherwise unwind on one stack.
          return Uni.createFrom()
              .completionStage(before.copy())
              .emitOn(Infrastructure.getDefaultWorkerPool())
              .<T>chain(() -> work.apply(end))
              .onTermination()
              .invoke(() -> before.thenRun(end));
        });
  }
}
