package io.clusterapi.gateway;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.impl.ConnectionBase;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The connections of the gateway's clients. It ends them without a failed call (ADR 0075). */
final class ClientConnections {
  /** Go may answer a ping before it sends a request that it has given to this connection. */
  private static final Duration LAST_REQUESTS = Duration.ofSeconds(1);

  private final Vertx vertx;

  /** HTTP/2 connections, which close by themselves after their last stream. */
  private final Set<HttpConnection> multiplexed = ConcurrentHashMap.newKeySet();

  /** The newest response of each other connection. */
  private final Map<HttpConnection, HttpServerResponse> responses = new ConcurrentHashMap<>();

  private final Set<HttpConnection> dismissed = ConcurrentHashMap.newKeySet();

  ClientConnections(Vertx vertx) {
    this.vertx = vertx;
  }

  void add(HttpServerRequest request) {
    HttpConnection connection = request.connection();
    boolean first =
        request.version() == HttpVersion.HTTP_2
            ? multiplexed.add(connection)
            : responses.put(connection, request.response()) == null;
    if (first) {
      // A connection has only one close handler, which Quarkus may need.
      var unused =
          ((ConnectionBase) connection)
              .channel()
              .closeFuture()
              .addListener(_ -> {
                multiplexed.remove(connection);
                responses.remove(connection);
              });
    }
  }

  /**
   * Tells each HTTP/2 client once to use another connection. The GOAWAY names the highest possible
   * stream, so it refuses no request that is on its way. The ping shows that the client has read
   * it.
   */
  void dismiss(Duration timeout) {
    for (HttpConnection connection : multiplexed) {
      if (dismissed.add(connection)) {
        connection
            .goAway(0, Integer.MAX_VALUE)
            .ping(Buffer.buffer(new byte[Long.BYTES]))
            .onSuccess(_ ->
                vertx.setTimer(
                    LAST_REQUESTS.toMillis(),
                    _ -> connection.shutdown(timeout.toMillis(), TimeUnit.MILLISECONDS)));
      }
    }
  }

  /** Whether the end of the process would cut no call. */
  boolean areDone() {
    return multiplexed.isEmpty() && responses.values().stream().allMatch(HttpServerResponse::ended);
  }
}
