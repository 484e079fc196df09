package io.clusterapi.clusterctl;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/**
 * The URL to call. The JDK's HTTP client tries only the first address of a name, but the name of a
 * control plane may have one address for each machine, dead machines included.
 *
 * @param serverName the name that the certificate must have, when the URL does not say it
 */
record ServerAddress(URI url, Optional<String> serverName) {
  private static final int PROBE_MILLIS = 3_000;
  private static final int MOST_PROBES = 8;

  static boolean hasSeveral(Kubeconfig kubeconfig) {
    return resolve(kubeconfig).size() > 1;
  }

  static ServerAddress choose(Kubeconfig kubeconfig) {
    return new ServerAddress(kubeconfig.server(), kubeconfig.serverName())
        .firstListening(resolve(kubeconfig));
  }

  /** Keeps the name unless its first address is dead and another accepts connections. */
  ServerAddress firstListening(List<InetAddress> addresses) {
    if (addresses.size() < 2 || listens(addresses.getFirst())) {
      return this;
    }
    return addresses.stream()
        .limit(MOST_PROBES)
        .skip(1)
        .filter(this::listens)
        .findFirst()
        .map(this::at)
        .orElse(this);
  }

  private ServerAddress at(InetAddress address) {
    String host = address.getHostAddress();
    return new ServerAddress(
        URI.create(
            "%s://%s:%d%s"
                .formatted(
                    url.getScheme(),
                    address instanceof Inet6Address ? "[" + host + "]" : host,
                    port(),
                    url.getRawPath())),
        serverName.or(() -> Optional.of(url.getHost())));
  }

  private boolean listens(InetAddress address) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address, port()), PROBE_MILLIS);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private int port() {
    return url.getPort() > 0 ? url.getPort() : url.getScheme().equals("https") ? 443 : 80;
  }

  /** A proxy resolves the name itself. */
  private static List<InetAddress> resolve(Kubeconfig kubeconfig) {
    if (kubeconfig.proxy().isPresent()
        || System.getProperty(kubeconfig.server().getScheme() + ".proxyHost") != null) {
      return List.of();
    }
    try {
      return List.of(InetAddress.getAllByName(kubeconfig.server().getHost()));
    } catch (UnknownHostException _) {
      return List.of(); // the request fails with the usual message
    }
  }
}
