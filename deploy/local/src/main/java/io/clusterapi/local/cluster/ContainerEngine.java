package io.clusterapi.local.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.docker.descriptor.EngineInfo;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Checks for the container engine that real nodes need, before anything starts. */
public final class ContainerEngine {
  private static final String UNIX = "unix://";
  private static final int PLAIN_PORT = 2375;
  private static final int PATIENCE_SECONDS = 60;
  private static final int LONGEST_ANSWER = 1 << 20;

  private static final String REMEDY =
      """
      Start Docker Desktop or "podman machine". On Linux, join the group docker, or start Podman's API:
        systemctl start podman.socket
      Set DOCKER_HOST to use another engine. Without one, create a simulated cluster: ./capi quickstart\
      """;

  private ContainerEngine() {}

  /**
   * @param host the engine's address in the form of {@code DOCKER_HOST}
   * @throws Failure when this user cannot connect to it, or when it cannot serve a cluster
   */
  public static void require(String host) {
    inspect(host);
  }

  /** As {@link #require}, for a cluster that manages itself and so calls its own address. */
  public static void requireVisibleContainers(String host) {
    if (EngineInfo.hidesContainers(inspect(host))) {
      throw new Failure(
          ("The container engine at %s does not expose container IP addresses, which a"
                  + " self-hosted cluster needs.")
              .formatted(host),
          "Use Docker Engine or Podman as root on Linux, or keep the management plane on"
              + " this machine: ./capi quickstart --infrastructure docker");
    }
  }

  private static JsonNode inspect(String host) {
    JsonNode info = describe(host);
    EngineInfo.findObstacle(info)
        .ifPresent(obstacle -> {
          throw new Failure(
              "Real nodes cannot run on the container engine at %s: it %s."
                  .formatted(host, obstacle),
              "Fix the engine's configuration, or set DOCKER_HOST to another engine.");
        });
    return info;
  }

  // A channel to a socket file has no timeout. An interruption closes it.
  private static JsonNode describe(String host) {
    FutureTask<JsonNode> call = new FutureTask<>(() -> readInfo(host));
    Thread caller = new Thread(call, "engine-check");
    caller.setDaemon(true);
    caller.start();
    try {
      return call.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw noEngine(host, e.getCause().getMessage());
    } catch (TimeoutException _) {
      throw noEngine(host, "no response within " + PATIENCE_SECONDS + " s");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new Failure("Interrupted.", "");
    } finally {
      call.cancel(true);
    }
  }

  private static Failure noEngine(String host, String why) {
    return new Failure(
        "A container engine is needed to run real nodes, but none answers at %s: %s."
            .formatted(host, why),
        REMEDY);
  }

  private static JsonNode readInfo(String host) throws IOException {
    if (host.startsWith(UNIX)) {
      return get(UnixDomainSocketAddress.of(host.substring(UNIX.length())), "/info");
    }
    URI uri = URI.create(host);
    if (!"tcp".equals(uri.getScheme()) || uri.getHost() == null) {
      throw new IOException("the address must be unix:///PATH or tcp://HOST:PORT");
    }
    InetSocketAddress address =
        new InetSocketAddress(uri.getHost(), uri.getPort() < 0 ? PLAIN_PORT : uri.getPort());
    if (address.isUnresolved()) {
      throw new IOException("the host is unknown");
    }
    return get(address, uri.getRawPath().replaceFirst("/$", "") + "/info");
  }

  // The JDK's HTTP client reaches no socket file. With HTTP/1.0 the answer has no chunks.
  private static JsonNode get(SocketAddress address, String path) throws IOException {
    try (SocketChannel channel = SocketChannel.open(address)) {
      String request = "GET " + path + " HTTP/1.0\r\nHost: engine\r\n\r\n";
      Channels.newOutputStream(channel).write(request.getBytes(StandardCharsets.UTF_8));
      byte[] bytes = Channels.newInputStream(channel).readNBytes(LONGEST_ANSWER);
      String[] answer = new String(bytes, StandardCharsets.UTF_8).split("\r\n\r\n", 2);
      String status = answer[0].lines().findFirst().orElse("nothing");
      if (answer.length < 2 || !status.matches("HTTP/\\S+ 200\\b.*")) {
        throw new IOException("GET /info returned " + status);
      }
      return Mapper.json().readTree(answer[1]);
    }
  }
}
