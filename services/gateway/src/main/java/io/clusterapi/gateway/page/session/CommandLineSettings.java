package io.clusterapi.gateway.page.session;

import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PemException;
import io.clusterapi.certificates.Signers;
import io.clusterapi.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings of {@code clusterctl login}.
 *
 * @param scopes {@code capi.oidc.cli-scopes}; empty for those of the web UI and offline access
 * @param life {@code capi.oidc.cli-session-life}
 * @param externalCa {@code capi.external-ca-file}
 * @param certificate {@code capi.gateway.tls.certificate}
 * @param ownCa {@code capi.gateway.client-ca}, which often signs that certificate too
 * @param behindProxy whether {@code capi.external-proxy} names a proxy that terminates TLS
 */
public record CommandLineSettings(
    Optional<String> scopes,
    Duration life,
    Optional<Path> externalCa,
    Optional<Path> certificate,
    Optional<Path> ownCa,
    boolean behindProxy) {

  /**
   * @throws IllegalStateException with the key that is wrong
   */
  public CommandLineSettings {
    if (life.compareTo(Duration.ofMinutes(1)) < 0) {
      throw new IllegalStateException(
          "capi.oidc.cli-session-life: expected a minute or more, found " + life);
    }
  }

  /**
   * Whether clients see a certificate of {@link #readAuthority}. A proxy shows one of its own.
   *
   * @param forwarded whether the request came through a proxy, such as an Ingress
   */
  boolean knowsPublicCa(boolean forwarded) {
    return externalCa.isPresent() || !(behindProxy || forwarded);
  }

  /** The private CA behind the management plane's URL, if the gateway knows one. Blocks. */
  Optional<X509Certificate> readAuthority() {
    List<X509Certificate> chain = read(certificate);
    List<X509Certificate> external = read(externalCa);
    return external.isEmpty()
        ? Signers.find(chain, read(ownCa))
        : Signers.find(chain, external).or(() -> Optional.of(external.getFirst()));
  }

  /** A file that is being replaced is no reason to fail: the client can name the CA itself. */
  private static List<X509Certificate> read(Optional<Path> file) {
    try {
      return file.isEmpty() ? List.of() : Pem.certificates(TextFiles.read(file.get()));
    } catch (IOException | PemException _) {
      return List.of();
    }
  }
}
