package io.clusterapi.loop.leadership;

import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Where the other processes of this service reach this one. */
@Singleton
public class OwnAddress {
  private final String url;

  /**
   * @param advertised {@code capi.http.advertised-host}
   * @param certificate {@code capi.internal.tls.certificate}: whether this process speaks TLS
   */
  OwnAddress(
      @ConfigProperty(name = "capi.http.host") String host,
      @ConfigProperty(name = "capi.http.port") int port,
      @ConfigProperty(name = "capi.http.advertised-host") Optional<String> advertised,
      @ConfigProperty(name = "capi.internal.tls.certificate") Optional<String> certificate) {
    String reached = advertised.orElseGet(() -> isEveryAddress(host) ? ownHost() : host);
    this.url =
        "%s://%s:%d"
            .formatted(
                certificate.isPresent() ? "https" : "http",
                reached.contains(":") ? "[" + reached + "]" : reached,
                port);
  }

  private static boolean isEveryAddress(String host) {
    return host.equals("0.0.0.0") || host.equals("::");
  }

  /** In a Pod, this is the address of the Pod. */
  private static String ownHost() {
    try {
      return InetAddress.getLocalHost().getHostAddress();
    } catch (UnknownHostException _) {
      return "127.0.0.1";
    }
  }

  public String url() {
    return url;
  }
}
