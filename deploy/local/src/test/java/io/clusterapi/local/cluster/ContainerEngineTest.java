package io.clusterapi.local.cluster;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerEngineTest {
  @TempDir Path folder;
  private final ExecutorService thread = Executors.newSingleThreadExecutor();

  @AfterEach
  void stop() {
    thread.shutdownNow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"SecurityOptions":["name=rootless"],"CgroupVersion":"1"} | it runs rootless without cgroup support
          {"SecurityOptions":["name=rootless"],"CgroupDriver":"none"} | Delegate=yes
          {"OSType":"windows"} | it runs Windows containers
          """)
  void anEngineThatCannotServeAClusterIsNamed(String info, String words) throws IOException {
    String host = engine("200 OK", info);
    assertThatThrownBy(() -> ContainerEngine.require(host)).hasMessageContainingAll(host, words);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"OperatingSystem\":\"Docker Desktop\"}",
        "{\"SecurityOptions\":[\"name=rootless\"],\"CgroupVersion\":\"2\"}"
      })
  void anEngineThatHidesItsContainersServesAllButABootstrap(String info) throws IOException {
    ContainerEngine.require(engine("200 OK", info));
    String host = engine("200 OK", info);
    assertThatThrownBy(() -> ContainerEngine.requireVisibleContainers(host))
        .hasMessageContainingAll(host, "does not expose container IP addresses");
  }

  @Test
  void anEngineOfRootOnLinuxPasses() throws IOException {
    String host =
        engine("200 OK", "{\"OSType\":\"linux\",\"SecurityOptions\":[\"name=cgroupns\"]}");
    assertThatCode(() -> ContainerEngine.require(host)).doesNotThrowAnyException();
  }

  @Test
  void anotherServerIsNoEngine() throws IOException {
    String host = engine("404 Not Found", "");
    assertThatThrownBy(() -> ContainerEngine.require(host))
        .hasMessageContainingAll("none answers", "404 Not Found");
  }

  @Test
  void aMissingSocketIsNamed() {
    assertThatThrownBy(() -> ContainerEngine.require("unix://" + folder.resolve("none.sock")))
        .hasMessageContainingAll("none answers", "none.sock");
  }

  /** Starts a server that answers once, and returns its address. */
  private String engine(String status, String body) throws IOException {
    Path socket = folder.resolve("engine.sock");
    Files.deleteIfExists(socket);
    ServerSocketChannel server =
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            .bind(UnixDomainSocketAddress.of(socket));
    var unused =
        thread.submit(() -> {
          try (server;
              SocketChannel client = server.accept()) {
            new BufferedReader(Channels.newReader(client, StandardCharsets.UTF_8))
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .forEach(_ -> {});
            return client.write(
                StandardCharsets.UTF_8.encode("HTTP/1.0 " + status + "\r\n\r\n" + body));
          }
        });
    return "unix://" + socket;
  }
}
