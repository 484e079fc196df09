package io.clusterapi.docker.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConnectionsTest {
  private static final String HERE = "127.0.0.1";

  @Test
  void onlyAPortWithAListenerIsReached() throws IOException {
    try (ServerSocket listening = new ServerSocket();
        Socket deaf = new Socket()) {
      listening.bind(new InetSocketAddress(HERE, 0));
      deaf.bind(new InetSocketAddress(HERE, 0));

      assertThat(tryOut(listening.getLocalPort())).isEmpty();
      assertThat(tryOut(deaf.getLocalPort())).isPresent();
    }
  }

  private static Optional<String> tryOut(int port) {
    return Connections.overTcp(Runnable::run).tryOut(HERE, port).await().indefinitely();
  }
}
