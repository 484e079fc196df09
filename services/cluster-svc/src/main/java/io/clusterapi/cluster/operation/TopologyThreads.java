package io.clusterapi.cluster.operation;

import io.clusterapi.topology.ClassCheck;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * The threads that run the templates and rules of ClusterClasses, away from the event loop. A
 * namespace uses one thread at a time, so its costly classes do not hold up other namespaces. The
 * number of threads also bounds the memory of all budgets together.
 */
@ApplicationScoped
public class TopologyThreads {
  private static final int THREADS = 2;

  private final ExecutorService threads =
      Executors.newFixedThreadPool(
          THREADS,
          task -> {
            Thread thread = new Thread(task, "capi-topology");
            thread.setDaemon(true);
            return thread;
          });

  /** The last queued task of each namespace that has work. */
  private final Map<String, CompletableFuture<?>> lastTasks = new ConcurrentHashMap<>();

  /**
   * Runs the work after the namespace's earlier work. The result arrives on the caller's context.
   */
  public <T> Uni<T> run(String namespace, Supplier<T> work) {
    return Uni.createFrom()
        .deferred(() -> {
          Context caller = Vertx.currentContext();
          Uni<T> result = Uni.createFrom().completionStage(enqueue(namespace, work));
          return caller == null
              ? result
              : result.emitOn(task -> caller.runOnContext(_ -> task.run()));
        });
  }

  private <T> CompletableFuture<T> enqueue(String namespace, Supplier<T> work) {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    CompletableFuture<?> earlier = lastTasks.put(namespace, turn);
    CompletableFuture<?> start =
        earlier == null ? CompletableFuture.completedFuture(null) : earlier;
    // A caller that cancels its result must not end the turn while the work still runs.
    return start
        .thenApplyAsync(
            _ -> {
              try {
                return work.get();
              } finally {
                lastTasks.remove(namespace, turn);
                turn.complete(null);
              }
            },
            threads)
        .copy();
  }

  /** Runs after the other observers, and the start does not wait for its work. */
  void warmUp(@Observes @Priority(Integer.MAX_VALUE) StartupEvent event) {
    threads.execute(ClassCheck::warmUp);
  }

  @PreDestroy
  void stop() {
    threads.shutdownNow();
  }
}
