package io.clusterapi.gateway;

import io.clusterapi.certificates.ServingCertificate;
import io.clusterapi.gateway.routing.SocketWatch;
import io.clusterapi.gateway.tls.AnyClientCertificate;
import io.quarkus.vertx.http.HttpServerOptionsCustomizer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Sets up TLS for clients. The certificate and the clients' authorities may be renewed at any time.
 *
 * <p>A handshake gets more than the usual ten seconds. After a restart a thousand watchers connect
 * together, and each waits for its turn. On two busy cores, up to 129 of 1,000 failed with ten
 * seconds, and none with this limit.
 */
@Singleton
public class Handshakes implements HttpServerOptionsCustomizer {
  private static final int HANDSHAKE_SECONDS = 120;

  private final ServingCertificate certificate;
  private final AnyClientCertificate clients;

  /**
   * @param certificate {@code capi.gateway.tls.certificate}
   * @param key {@code capi.gateway.tls.key}
   */
  Handshakes(
      ClientAuthorities clients,
      @ConfigProperty(name = "capi.gateway.tls.certificate") String certificate,
      @ConfigProperty(name = "capi.gateway.tls.key") String key,
      @ConfigProperty(name = "capi.gateway.loopback.certificate") Optional<String> loopback,
      @ConfigProperty(name = "capi.gateway.loopback.key") Optional<String> loopbackKey) {
    if (loopback.isPresent() != loopbackKey.isPresent()) {
      throw new IllegalStateException(
          "capi.gateway.loopback.certificate and capi.gateway.loopback.key must be set"
              + " together: set both or neither");
    }
    ServingCertificate main =
        new ServingCertificate("capi.gateway.tls.certificate", Path.of(certificate), Path.of(key));
    this.certificate =
        loopback
            .map(file ->
                new ServingCertificate(
                    "capi.gateway.loopback.certificate", Path.of(file), Path.of(loopbackKey.get())))
            .map(main::withLoopback)
            .orElse(main);
    this.clients = new AnyClientCertificate(clients::namedInHandshake);
  }

  @Override
  public void customizeHttpsServer(HttpServerOptions options) {
    options.setSslHandshakeTimeout(HANDSHAKE_SECONDS).setSslHandshakeTimeoutUnit(TimeUnit.SECONDS);
    options.addWebSocketSubProtocol(SocketWatch.PROTOCOL);
    options.setKeyCertOptions(KeyCertOptions.wrap(certificate));
    options.setTrustOptions(TrustOptions.wrap(clients));
  }
}
