package io.clusterapi.local.cluster;

import io.clusterapi.clusterctl.Failure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;

/** Checks for the container engine that real nodes need, before anything starts. */
public final class ContainerEngine {
  private static final String UNIX = "unix://";
  private static final int PLAIN_PORT = 2375;
  private static final int CONNECT_MILLIS = 5000;

  private ContainerEngine() {}

  /**
   * @param host the engine's address in the form of {@code DOCKER_HOST}
   * @throws Failure when this user cannot connect to it
   */
  public static void require(String host) {
    try {
      connect(host);
    } catch (IOException | IllegalArgumentException e) {
      throw new Failure(
          "Real nodes need a container engine, and none answers at %s: %s."
              .formatted(host, e.getMessage()),
          """
          Install Docker Engine and join the group docker, or install Podman and start its API as root:
            systemctl start podman.socket
          DOCKER_HOST names another engine. Without an engine, make a simulated cluster: ./capi quickstart\
          """);
    }
  }

  private static void connect(String host) throws IOException {
    if (host.startsWith(UNIX)) {
      SocketChannel.open(UnixDomainSocketAddress.of(host.substring(UNIX.length()))).close();
      return;
    }
    URI uri = URI.create(host);
    if (!"tcp".equals(uri.getScheme()) || uri.getHost() == null) {
      throw new IllegalArgumentException("the address must be unix:///PATH or tcp://HOST:PORT");
    }
    try (Socket socket = new Socket()) {
      int port = uri.getPort() < 0 ? PLAIN_PORT : uri.getPort();
      socket.connect(new InetSocketAddress(uri.getHost(), port), CONNECT_MILLIS);
    }
  }
}
