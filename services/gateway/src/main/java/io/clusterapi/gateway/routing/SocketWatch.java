package io.clusterapi.gateway.routing;

import io.clusterapi.http.OpenWatches;
import io.clusterapi.http.protocol.WatchConnection;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.parsetools.RecordParser;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Relays an owner's watch over a WebSocket, with one text message for each event. Dashboards such
 * as Headlamp watch in no other way.
 */
public final class SocketWatch {
  /** The subprotocol that dashboards ask for. For a watch, Kubernetes encodes nothing in it. */
  public static final String PROTOCOL = "base64.binary.k8s.io";

  private static final int MAX_QUEUED_BYTES = 8 << 10;

  private final Vertx vertx;
  private final HttpServerRequest request;
  private final HttpClientResponse source;
  private final Duration timeout;
  private boolean paused;

  /**
   * @param source the owner's paused answer
   * @param timeout how long the client may read nothing
   */
  SocketWatch(Vertx vertx, HttpServerRequest request, HttpClientResponse source, Duration timeout) {
    this.request = request;
    this.vertx = vertx;
    this.source = source;
    this.timeout = timeout;
  }

  public static boolean isAskedFor(HttpServerRequest request) {
    return request.headers().getAll("Sec-WebSocket-Protocol").stream()
        .flatMap(header -> Stream.of(header.split(",")))
        .anyMatch(protocol -> protocol.strip().equals(PROTOCOL));
  }

  void start(OpenWatches open) {
    Future<ServerWebSocket> upgraded = request.toWebSocket();
    WatchConnection.prepare(request);
    upgraded.onFailure(_ -> source.request().reset()).onSuccess(socket -> relay(socket, open));
  }

  private void relay(ServerWebSocket socket, OpenWatches open) {
    Runnable forget = open.register(request.response(), socket::close);
    socket.closeHandler(_ -> {
      forget.run();
      source.request().reset();
    });
    socket.setWriteQueueMaxSize(MAX_QUEUED_BYTES);
    source.exceptionHandler(_ -> socket.close());
    source.endHandler(_ -> socket.close());
    source.handler(RecordParser.newDelimited("\n", event -> send(event, socket))).resume();
  }

  private void send(Buffer event, ServerWebSocket socket) {
    if (socket.isClosed()) {
      return;
    }
    socket.writeTextMessage(event.toString());
    if (!paused && socket.writeQueueFull()) {
      paused = true;
      source.pause();
      long timer = vertx.setTimer(timeout.toMillis(), _ -> WatcherPace.cut(request));
      socket.drainHandler(_ -> {
        vertx.cancelTimer(timer);
        paused = false;
        source.resume();
      });
    }
  }
}
