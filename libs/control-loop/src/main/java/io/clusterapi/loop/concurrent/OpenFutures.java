package io.clusterapi.loop.concurrent;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The futures that have not completed yet. A future leaves the set when it completes.
 *
 * @param <T> the subject by which {@link #allOf} selects futures
 */
public final class OpenFutures<T> {
  private record Entry<T>(T subject, CompletableFuture<Void> future) {}

  private final Set<Entry<T>> entries = ConcurrentHashMap.newKeySet();

  /** Returns a new future, which the caller or {@link #completeAll} completes. */
  public CompletableFuture<Void> open(T subject) {
    Entry<T> entry = new Entry<>(subject, new CompletableFuture<>());
    entries.add(entry);
    entry.future().whenComplete((_, _) -> entries.remove(entry));
    return entry.future();
  }

  /** Completes when the futures that are now open for these subjects have completed. */
  public CompletableFuture<Void> allOf(Predicate<T> subjects) {
    return CompletableFuture.allOf(
        entries.stream()
            .filter(entry -> subjects.test(entry.subject()))
            .map(Entry::future)
            .toArray(CompletableFuture[]::new));
  }

  public void completeAll() {
    entries.forEach(entry -> entry.future().complete(null));
  }
}
