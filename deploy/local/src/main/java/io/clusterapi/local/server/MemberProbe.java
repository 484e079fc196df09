package io.clusterapi.local.server;

import io.clusterapi.certificates.InternalCertificates;
import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PemException;
import io.clusterapi.certificates.Tls;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.local.StateFolder;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/** Asks the services of a server whether they are ready. */
public final class MemberProbe {
  private static final int TIMEOUT_MILLIS = 5_000;

  private final SSLSocketFactory tls;

  /** Trusts the internal CA of that state directory. */
  public MemberProbe(StateFolder state) {
    Path ca = InternalCertificates.in(state.pki()).caCertificate();
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          null,
          new TrustManager[] {Tls.trustManager(Pem.certificates(Files.readString(ca)))},
          null);
      tls = context.getSocketFactory();
    } catch (IOException | GeneralSecurityException | PemException e) {
      throw new Failure(
          "Cannot read %s: %s.".formatted(ca, PlainWords.of(e)), "Copy it from another server.");
    }
  }

  /** Why one of its services is not ready; empty if all are. */
  public Optional<String> findProblem(Member member) {
    return member.ports().stream()
        .flatMap(port -> ask(member.address(), port).stream())
        .findFirst();
  }

  /** Whether at least one of its services is ready. */
  public boolean isRunning(Member member) {
    return member.ports().stream().anyMatch(port -> ask(member.address(), port).isEmpty());
  }

  private Optional<String> ask(String address, int port) {
    try {
      HttpsURLConnection connection =
          (HttpsURLConnection)
              new URI("https", null, address, port, "/q/health/ready", null, null)
                  .toURL()
                  .openConnection(Proxy.NO_PROXY);
      connection.setSSLSocketFactory(tls);
      // The CA signs only for this installation's services, and their certificates name no server.
      connection.setHostnameVerifier((_, _) -> true);
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      try {
        return connection.getResponseCode() == 200
            ? Optional.empty()
            : Optional.of("port %d: not ready".formatted(port));
      } finally {
        connection.disconnect();
      }
    } catch (IOException | URISyntaxException e) {
      return Optional.of("port %d: %s".formatted(port, PlainWords.of(e)));
    }
  }
}
