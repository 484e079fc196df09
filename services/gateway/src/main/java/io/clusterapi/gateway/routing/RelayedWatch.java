package io.clusterapi.gateway.routing;

import io.clusterapi.http.OpenWatches;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerResponse;

/**
 * Relays an owner's answer to a watch. If either side has to stop between two events, the watch
 * ends as after its timeout, and the client resumes it without an error.
 */
final class RelayedWatch {
  private final HttpClientResponse source;
  private final HttpServerResponse response;
  private final WatcherPace pace;

  /** Whether the client has only whole events. Each event ends with a line feed. */
  private boolean betweenEvents = true;

  private final Promise<Void> ended = Promise.promise();
  private boolean stopping;

  RelayedWatch(HttpClientResponse source, HttpServerResponse response, WatcherPace pace) {
    this.source = source;
    this.response = response;
    this.pace = pace;
  }

  void start(OpenWatches open) {
    if (response.closed()) {
      source.request().reset();
      return;
    }
    response.setStatusCode(source.statusCode());
    Forwarding.copyHeaders(source.headers(), response.headers());
    String length = source.getHeader("Content-Length");
    if (length == null) {
      response.setChunked(true);
    } else {
      response.putHeader("Content-Length", length);
      betweenEvents = false;
    }
    response.writeHead();
    response.closeHandler(_ -> abandon());
    response.exceptionHandler(_ -> abandon());
    Runnable forget = open.register(response, this::stop);
    ended.future().onComplete(_ -> forget.run());
    source.exceptionHandler(_ -> end(betweenEvents));
    source.endHandler(_ -> end(true));
    source.handler(this::relay);
  }

  private void abandon() {
    ended.tryComplete();
    source.request().reset();
  }

  private void relay(Buffer chunk) {
    if (response.ended() || chunk.length() == 0) {
      return;
    }
    response.write(chunk);
    betweenEvents = chunk.getByte(chunk.length() - 1) == '\n';
    if (stopping) {
      stop();
    } else {
      pace.throttle(source::pause, source::resume);
    }
  }

  /** Ends the watch after the event that is on its way. */
  private Future<Void> stop() {
    stopping = true;
    if (betweenEvents) {
      end(true);
      source.request().reset();
    }
    return ended.future();
  }

  /** A stream that breaks within an event must not look complete. */
  private void end(boolean cleanly) {
    if (response.ended() || response.closed()) {
      ended.tryComplete();
    } else if (cleanly) {
      response.end().onComplete(_ -> ended.tryComplete());
    } else {
      response.reset();
      ended.tryComplete();
    }
  }
}
