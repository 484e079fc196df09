package io.clusterapi.e2e.recovery;

import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.util.Optional;
import java.util.function.Supplier;

/** Passes each new connection to the primary of that moment, as HAProxy does for Patroni. */
final class PrimaryBalancer implements AutoCloseable {
  private static final String LOOPBACK = "127.0.0.1";

  private final Vertx vertx = Vertx.vertx();
  private final NetClient client = vertx.createNetClient();
  private final int port;

  /**
   * @param primary finds its port; it may block
   */
  PrimaryBalancer(Supplier<Optional<Integer>> primary) {
    this.port =
        vertx
            .createNetServer()
            .connectHandler(socket -> forward(socket, primary))
            .listen(0, LOOPBACK)
            .toCompletionStage()
            .toCompletableFuture()
            .join()
            .actualPort();
  }

  int port() {
    return port;
  }

  private void forward(NetSocket socket, Supplier<Optional<Integer>> primary) {
    socket.pause();
    vertx
        .executeBlocking(() -> primary.get().orElseThrow(), false)
        .compose(target -> client.connect(target, LOOPBACK))
        .onSuccess(server -> {
          socket.pipeTo(server);
          server.pipeTo(socket);
        })
        .onFailure(_ -> socket.close());
  }

  @Override
  public void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }
}
