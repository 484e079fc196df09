package io.clusterapi.gateway.http;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerResponse;

/**
 * Relays an owner's answer to a watch. If either side has to stop between two events, the watch
 * ends like one whose time is over, and the client resumes it without an error.
 */
final class RelayedWatch {
  private final HttpClientResponse source;
  private final HttpServerResponse response;
  private final WatcherPace pace;

  /** Whether the client has only whole events. Each event ends with a line feed. */
  private boolean betweenEvents = true;

  private boolean stopping;

  RelayedWatch(HttpClientResponse source, HttpServerResponse response, WatcherPace pace) {
    this.source = source;
    this.response = response;
    this.pace = pace;
  }

  void start() {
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
    source.exceptionHandler(cut -> end(betweenEvents));
    source.endHandler(over -> end(true));
    source.handler(this::relay);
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
  private void stop() {
    stopping = true;
    if (betweenEvents) {
      end(true);
      source.request().reset();
    }
  }

  /** A stream that breaks within an event must not look complete. */
  private void end(boolean cleanly) {
    if (response.ended() || response.closed()) {
      return;
    }
    if (cleanly) {
      response.end();
    } else {
      response.reset();
    }
  }
}
