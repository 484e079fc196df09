package io.clusterapi.gateway;

import io.clusterapi.certificates.ReloadedFiles;
import io.clusterapi.gateway.access.Authorities;
import io.clusterapi.gateway.host.HostLink;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The authorities of the client certificates of the gateway's own users. */
@Singleton
public class ClientAuthorities {
  private final Supplier<Authorities> authorities;
  private final boolean hasHost;

  /**
   * @param clientCa {@code capi.gateway.client-ca}
   */
  ClientAuthorities(
      HostLink host, @ConfigProperty(name = "capi.gateway.client-ca") Optional<String> clientCa) {
    this.hasHost = host.cluster().isPresent();
    if (clientCa.isEmpty() && !hasHost) {
      throw new IllegalStateException(
          "capi.gateway.client-ca is not set: set it to the PEM file of the CA that signs"
              + " the users' client certificates");
    }
    this.authorities =
        clientCa
            .<Supplier<Authorities>>map(file ->
                new ReloadedFiles<>(
                    "capi.gateway.client-ca",
                    List.of(Path.of(file)),
                    texts -> Authorities.parse(texts.getFirst())))
            .orElse(() -> Authorities.NONE);
  }

  Authorities current() {
    return authorities.get();
  }

  /**
   * The authorities that the handshake names; a client sends only a certificate that they signed.
   * With a host the list is empty, so clients send any certificate. The host's API server may get a
   * certificate of a new authority before the gateway knows that authority. It would then keep a
   * connection without a certificate.
   */
  List<X509Certificate> namedInHandshake() {
    return hasHost ? List.of() : current().certificates();
  }
}
