package io.clusterapi.http.serving;

import io.clusterapi.loop.leadership.Leadership;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Closes the connections to a former leader. A lost server closes none, so a forwarded request
 * would wait for its timeout, and a forwarded watch would stay silent forever.
 */
final class LeaderConnections {
  /** A standby gets no notice when a third process takes over, so it asks while it is connected. */
  private static final long CHECK_MILLIS = 1_000;

  private final Vertx vertx;
  private final Leadership leadership;
  private final Supplier<Uni<Optional<String>>> leaderAddress;
  private final Map<HttpConnection, String> open = new ConcurrentHashMap<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();

  LeaderConnections(
      Vertx vertx, Leadership leadership, Supplier<Uni<Optional<String>>> leaderAddress) {
    this.vertx = vertx;
    this.leadership = leadership;
    this.leaderAddress = leaderAddress;
  }

  void track(HttpConnection connection, String leader) {
    if (open.put(connection, leader) == null) {
      connection.closeHandler(_ -> open.remove(connection));
      schedule();
    }
  }

  private void schedule() {
    if (!open.isEmpty() && scheduled.compareAndSet(false, true)) {
      vertx.setTimer(CHECK_MILLIS, _ -> check());
    }
  }

  private void check() {
    // A connection that opens during the query may lead to a newer leader than the answer names.
    Map<HttpConnection, String> earlier = Map.copyOf(open);
    leaderAddress
        .get()
        .subscribe()
        .with(
            current -> closeOutdated(earlier, current),
            _ -> closeOutdated(earlier, Optional.empty()));
  }

  /** A leader that has only withdrawn its address still finishes its requests. */
  private void closeOutdated(Map<HttpConnection, String> connections, Optional<String> current) {
    connections.forEach((connection, leader) -> {
      if (leadership.isServing() || !current.orElse(leader).equals(leader)) {
        open.remove(connection);
        connection.close();
      }
    });
    scheduled.set(false);
    schedule();
  }
}
