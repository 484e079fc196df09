package io.clusterapi.gateway.http;

import io.clusterapi.gateway.routing.WatcherPace;
import io.clusterapi.http.OpenWatches;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Ends a watch or a long list when its client loses access. That takes at most ten seconds: five in
 * the caches of credentials and permissions, two periods of this class, and a second for a clean
 * end.
 *
 * <p>It runs on the event loop of the request.
 */
final class StreamGuard {
  private static final Logger LOG = Logger.getLogger(StreamGuard.class);
  private static final long PERIOD_MILLIS = 2_000;
  private static final long CLEAN_END_MILLIS = 1_000;

  private final Vertx vertx;
  private final HttpServerRequest request;
  private final HttpServerResponse response;
  private final OpenWatches watches;
  private final Supplier<Future<?>> access;
  private Future<?> lastCheck = Future.succeededFuture();
  private long timer;

  private StreamGuard(RoutingContext context, OpenWatches watches, Supplier<Future<?>> access) {
    this.vertx = context.vertx();
    this.request = context.request();
    this.response = request.response();
    this.watches = watches;
    this.access = access;
  }

  /**
   * Guards the answer to an authorized read.
   *
   * @param access authenticates and authorizes the request again
   */
  static void start(RoutingContext context, OpenWatches watches, Supplier<Future<?>> access) {
    StreamGuard guard = new StreamGuard(context, watches, access);
    guard.schedule();
    // The upgrade to a WebSocket completes the response, but the watch continues.
    if (!context.request().headers().contains("Upgrade")) {
      context.addBodyEndHandler(_ -> guard.vertx.cancelTimer(guard.timer));
    }
  }

  /** All streams are checked at the same moments, so that they share the calls for it. */
  private void schedule() {
    long delay = PERIOD_MILLIS - Math.floorMod(System.nanoTime() / 1_000_000, PERIOD_MILLIS);
    timer = vertx.setTimer(delay, _ -> check());
  }

  private void check() {
    if (!isOpen()) {
      return;
    }
    if (!lastCheck.succeeded()) {
      end("its access cannot be confirmed");
      return;
    }
    schedule();
    // A request that still waits for its service gets that service's answer first.
    if (response.headWritten() || watches.contains(response)) {
      lastCheck = Future.succeededFuture().compose(_ -> access.get());
      lastCheck.onFailure(failure -> end(failure.getMessage()));
    }
  }

  private boolean isOpen() {
    return watches.contains(response) || !(response.ended() || response.closed());
  }

  /** A client resumes a watch that ended cleanly, and learns the cause from that request. */
  private void end(String cause) {
    LOG.debugf("ending the answer to GET %s: %s", request.path(), cause);
    vertx.cancelTimer(timer);
    if (watches.contains(response)) {
      watches.end(response);
      vertx.setTimer(CLEAN_END_MILLIS, _ -> cut());
    } else {
      cut();
    }
  }

  private void cut() {
    if (isOpen()) {
      WatcherPace.cut(request);
    }
  }
}
