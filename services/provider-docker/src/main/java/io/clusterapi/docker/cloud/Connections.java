package io.clusterapi.docker.cloud;

import io.smallrye.mutiny.Uni;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Tries whether this process reaches the port of a container. */
@FunctionalInterface
public interface Connections {
  int PATIENCE_MILLIS = 3000;

  /** Why no connection came about; empty if one did. */
  Uni<Optional<String>> tryOut(String address, int port);

  /** Opens a TCP connection, and closes it at once. */
  static Connections overTcp(Executor blocking) {
    return (address, port) ->
        Uni.createFrom().item(() -> connect(address, port)).runSubscriptionOn(blocking);
  }

  private static Optional<String> connect(String address, int port) {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(address, port), PATIENCE_MILLIS);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
