package io.clusterapi.docker.engine;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.limit.RateLimiter;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client on a socket file, where the simulator does not listen. */
class EngineTest {

  @TempDir Path folder;
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
  private final Engine engine =
      new Engine(
          () -> "unix://" + folder.resolve("engine.sock"),
          PATIENCE,
          RateLimiter.lifted(threads, Clock.systemUTC()));

  @AfterEach
  void stop() {
    engine.close();
    threads.shutdownNow();
  }

  private void answerOnce(String answer) throws IOException {
    ServerSocketChannel server =
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            .bind(UnixDomainSocketAddress.of(folder.resolve("engine.sock")));
    var unused =
        threads.submit(() -> {
          try (server;
              SocketChannel client = server.accept()) {
            new BufferedReader(Channels.newReader(client, StandardCharsets.UTF_8))
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .forEach(_ -> {});
            return client.write(StandardCharsets.UTF_8.encode(answer));
          }
        });
  }

  @Test
  void eventsAreHandedOnWhereverTheirChunksEnd() throws IOException {
    answerOnce(
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
            + "6\r\n{\"Acti\r\n1c\r\non\":\"die\"}\n{\"Action\":\"top\"}\n\r\n0\r\n\r\n");
    List<String> actions = new CopyOnWriteArrayList<>();
    engine
        .followEvents(event -> actions.add(event.path("Action").asText()))
        .await()
        .atMost(PATIENCE);
    assertThat(actions).containsExactly("die", "top");
  }

  @Test
  void aFailedPullIsAlsoReadFromTheOlderField() throws IOException {
    answerOnce("HTTP/1.1 200 OK\r\nContent-Length: 19\r\n\r\n{\"error\":\"denied\"}\n");
    assertThatThrownBy(() -> engine.pullImage("node:1").await().atMost(PATIENCE))
        .hasMessageContaining("could not pull image node:1: denied");
  }

  @Test
  void halfAnAnswerLeavesTheOutcomeUnknown() throws IOException {
    answerOnce("HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n[]");
    assertThatThrownBy(() -> engine.listNetworks().await().atMost(PATIENCE))
        .matches(failure -> CloudException.is(failure, Category.UNKNOWN_OUTCOME));
  }

  @Test
  void aMissingEngineIsNamedWithWhatToDo() {
    assertThatThrownBy(() -> engine.listNetworks().await().atMost(PATIENCE))
        .hasMessageContainingAll("No container engine answers", "engine.sock", "capi.docker.host");
  }
}
