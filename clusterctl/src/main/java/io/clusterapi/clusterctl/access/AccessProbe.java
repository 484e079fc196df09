package io.clusterapi.clusterctl.access;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.clusterapi.certificates.PkiException;
import io.clusterapi.certificates.Tls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.security.cert.CertificateException;
import java.util.Set;

/**
 * Asks a workload cluster whether it still takes a credential. kubectl does not tell its plug-in of
 * a refusal, and the management plane need not be up for this.
 */
public final class AccessProbe {
  private static final int PATIENCE_MILLIS = 1000;
  private static final int HTTPS = 443;

  /** Every known user may read /api. A certificate of another authority may count as anonymous. */
  private static final Set<String> REFUSALS = Set.of("HTTP/1.1 401", "HTTP/1.1 403");

  private static final int STATUS_LENGTH = "HTTP/1.1 401".length();

  private AccessProbe() {}

  /**
   * True also if the cluster has an authority that the grant lacks. False if it does not answer.
   */
  public static boolean isRefused(Access access) {
    try (Socket plain = new Socket()) {
      URI server = URI.create(access.grant().path("server").asText());
      int port = server.getPort() < 0 ? HTTPS : server.getPort();
      plain.connect(new InetSocketAddress(server.getHost(), port), PATIENCE_MILLIS);
      plain.setSoTimeout(PATIENCE_MILLIS);
      // The cluster's own authority vouches for the server, and the request holds no secret.
      try (Socket secure =
          Tls.context(access.authorities(), access.certificate(), access.key())
              .getSocketFactory()
              .createSocket(
                  plain, access.grant().path("serverName").asText(server.getHost()), port, true)) {
        secure
            .getOutputStream()
            .write(
                ("GET /api HTTP/1.1\r\nHost: "
                        + server.getAuthority()
                        + "\r\nConnection: close\r\n\r\n")
                    .getBytes(US_ASCII));
        return REFUSALS.contains(
            new String(secure.getInputStream().readNBytes(STATUS_LENGTH), US_ASCII));
      }
    } catch (IOException e) {
      return e.getCause() instanceof CertificateException;
    } catch (PkiException | IllegalArgumentException _) {
      return true;
    }
  }
}
