package io.clusterapi.workload.api;

import java.net.URI;
import java.util.Optional;

/** Reads where an untrusted kubeconfig leads. */
public final class KubeconfigServer {
  private KubeconfigServer() {}

  /** The server of the current context as HOST:PORT; empty if the kubeconfig is unreadable. */
  public static Optional<String> endpointOf(String kubeconfig) {
    try {
      URI server = URI.create(Kubeconfig.serverOf(kubeconfig));
      return Optional.ofNullable(server.getHost())
          .map(host -> host + ":" + (server.getPort() < 0 ? 443 : server.getPort()));
    } catch (WorkloadException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
