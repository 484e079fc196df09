package io.clusterapi.workload.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import java.net.URI;
import java.util.concurrent.CompletionException;

/** Writes the kubeconfig for a program, which would obey every field of a tenant's kubeconfig. */
public final class ProgramKubeconfig {
  private static final int CONNECT_MILLIS = 10_000;
  private static final int HTTPS_PORT = 443;

  private ProgramKubeconfig() {}

  /**
   * The program knows only the system's DNS servers, so it gets an address if the operator names
   * others.
   */
  public static String write(String untrusted, WorkloadSettings settings) {
    ObjectNode config = Kubeconfig.rewrite(untrusted, settings.allowedProxies());
    ObjectNode cluster = config.withObject("/clusters/0/cluster");
    if (!settings.dnsServers().isEmpty() && !cluster.hasNonNull("proxy-url")) {
      URI server = URI.create(cluster.path("server").asText());
      cluster.put(
          "server",
          server.getScheme() + "://" + findAddress(server, settings) + server.getRawPath());
      if (cluster.path("tls-server-name").asText("").isEmpty()) {
        cluster.put("tls-server-name", server.getHost());
      }
    }
    return config.toString();
  }

  private static String findAddress(URI server, WorkloadSettings settings) {
    NetClient client =
        NameServers.vertx(settings.dnsServers())
            .createNetClient(new NetClientOptions().setConnectTimeout(CONNECT_MILLIS));
    int port = server.getPort() < 0 ? HTTPS_PORT : server.getPort();
    try {
      String address =
          client
              .connect(port, server.getHost())
              .map(socket -> socket.remoteAddress().hostAddress())
              .toCompletionStage()
              .toCompletableFuture()
              .join();
      return (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
    } catch (CompletionException e) {
      throw new WorkloadException(
          Problem.OTHER, "cannot reach " + server.getHost() + PlainWords.inBrackets(e.getCause()));
    } finally {
      client.close();
    }
  }
}
