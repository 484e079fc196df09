package io.clusterapi.http;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * The watches that a server streams. A process that stops ends them properly, so that their clients
 * watch again at another process. A stream that is cut off is an error for kubectl.
 */
public final class OpenWatches {
  /** A client that does not read must not delay the stop. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private final Map<HttpServerResponse, Supplier<CompletableFuture<?>>> open =
      new ConcurrentHashMap<>();

  /**
   * Adds a watch. Call it on the event loop of the watch.
   *
   * @param end ends the response, and is called on that event loop
   * @return removes the watch; call it when the watch has ended
   */
  public Runnable register(HttpServerResponse response, Supplier<Future<?>> end) {
    Context context = Vertx.currentContext();
    open.put(
        response,
        () -> {
          CompletableFuture<Void> sent = new CompletableFuture<>();
          context.runOnContext(_ -> end.get().onComplete(_ -> sent.complete(null)));
          return sent;
        });
    return () -> open.remove(response);
  }

  public boolean contains(HttpServerResponse response) {
    return open.containsKey(response);
  }

  /** Begins to end one watch, if it is still open. */
  public void end(HttpServerResponse response) {
    Supplier<CompletableFuture<?>> end = open.get(response);
    if (end != null) {
      var unused = end.get();
    }
  }

  /**
   * Ends all watches in the last second of {@code capi.http.shutdown-delay}. Call it when that
   * delay begins: Quarkus has already closed the connections when it sends the ShutdownEvent.
   *
   * @param first keeps new requests away, so that the watchers do not come back to this process. It
   *     is not called when there is no delay
   */
  public void endAllBeforeShutdown(Supplier<CompletableFuture<?>> first) {
    Duration delay =
        ConfigProvider.getConfig()
            .getOptionalValue("capi.http.shutdown-delay", Duration.class)
            .orElse(Duration.ZERO);
    if (delay.compareTo(PATIENCE) <= 0) {
      endAll();
    } else {
      CompletableFuture.delayedExecutor(
              delay.minus(PATIENCE).toMillis(),
              TimeUnit.MILLISECONDS,
              work -> new Thread(work, "capi-end-watches").start())
          .execute(() -> {
            first
                .get()
                .handle((_, _) -> true)
                .completeOnTimeout(false, PATIENCE.toMillis() / 2, TimeUnit.MILLISECONDS)
                .join();
            endAll();
          });
    }
  }

  /** Ends all watches, and waits up to a second until their ends are sent. Blocking. */
  public void endAll() {
    CompletableFuture.allOf(
            open.values().stream().map(Supplier::get).toArray(CompletableFuture[]::new))
        .completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }
}
