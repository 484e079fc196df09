package io.clusterapi.gateway.routing;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.impl.ConnectionBase;
import java.time.Duration;
import org.jboss.logging.Logger;

/**
 * Slows a watch to the pace of its client. The source pauses while the client does not read, and
 * the watch is closed after a timeout; the client then resumes from its last version. Without this,
 * 1,000 clients that did not read took 130 KB each and exhausted the gateway's direct memory.
 */
public final class WatcherPace {
  /** Reading four kilobytes resets the timeout, so a slow client keeps its watch. */
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final Logger LOG = Logger.getLogger(WatcherPace.class);
  private static final int MAX_QUEUED_BYTES = 8 << 10;

  private final Vertx vertx;
  private final HttpServerRequest request;
  private final HttpServerResponse response;
  private final Duration timeout;
  private boolean paused;

  /**
   * @param timeout how long a client may read nothing
   */
  WatcherPace(Vertx vertx, HttpServerRequest request, Duration timeout) {
    this.vertx = vertx;
    this.request = request;
    this.response = request.response();
    this.timeout = timeout;
    response.setWriteQueueMaxSize(MAX_QUEUED_BYTES);
  }

  /** Pauses the source if the client is behind. Call it after each write, on the same context. */
  public void throttle(Runnable pause, Runnable resume) {
    if (paused || !response.writeQueueFull()) {
      return;
    }
    paused = true;
    pause.run();
    long timer = vertx.setTimer(timeout.toMillis(), _ -> close());
    response.drainHandler(_ -> {
      vertx.cancelTimer(timer);
      paused = false;
      resume.run();
    });
  }

  private void close() {
    if (paused && !response.closed()) {
      LOG.debugf("closing a watch whose client has read nothing for %d s", timeout.toSeconds());
      cut(request);
    }
  }

  /** Ends a request whose client does not read. */
  public static void cut(HttpServerRequest request) {
    if (request.connection() instanceof ConnectionBase connection
        && request.version() != HttpVersion.HTTP_2) {
      // A reset would wait for the unsent data forever. Closing waits only 3 s, for TLS.
      connection.channelHandlerContext().close();
    } else {
      request.response().reset();
    }
  }
}
