package io.clusterapi.simulator.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class PeerUsersTest {
  @Test
  void onlyAnOpenConnectionOfAListedUserIsAdmitted() throws IOException {
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      SocketAddress server = SocketAddress.inetSocketAddress(listener.getLocalPort(), "127.0.0.1");
      SocketAddress client;
      try (Socket socket = new Socket("127.0.0.1", server.port())) {
        client = SocketAddress.inetSocketAddress(socket.getLocalPort(), "127.0.0.1");

        assertThat(PeerUsers.ownerAndRoot().admits(client, server)).isTrue();
        assertThat(new PeerUsers(Set.of("54321")).admits(client, server)).isFalse();
      }
      assertThat(PeerUsers.ownerAndRoot().admits(client, server)).isFalse();
    }
  }
}
