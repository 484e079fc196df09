package io.clusterapi.http.tls;

import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.schemas.WrongSetting;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.eclipse.microprofile.config.Config;

/**
 * How the services of an installation talk to each other: with TLS and certificates on both sides
 * when {@code capi.internal.tls.*} is set, otherwise without.
 */
@Singleton
public class InternalTls implements HealthIndicator {
  private static final String PREFIX = "capi.internal.tls.";
  static final String CERTIFICATE = PREFIX + "certificate";
  static final String KEY = PREFIX + "key";
  static final String CA = PREFIX + "ca";

  private final Optional<TlsFiles> files;

  @Inject
  InternalTls(Config config) {
    this(key -> config.getOptionalValue(key, String.class));
  }

  /**
   * @param settings the value of a key, empty when it is not set
   * @throws ConfigurationException when a setting cannot work
   */
  public InternalTls(Function<String, Optional<String>> settings) {
    this(settings, System::nanoTime);
  }

  InternalTls(Function<String, Optional<String>> settings, LongSupplier nanoTime) {
    try {
      this.files = read(settings, nanoTime);
    } catch (WrongSetting e) {
      throw new ConfigurationException(e.getMessage());
    }
  }

  @Override
  public Optional<Trouble> trouble() {
    return files.flatMap(TlsFiles::trouble);
  }

  private static Optional<TlsFiles> read(
      Function<String, Optional<String>> settings, LongSupplier nanoTime) {
    List<String> keys = List.of(CERTIFICATE, KEY, CA);
    List<Path> paths =
        keys.stream()
            .map(settings)
            .flatMap(Optional::stream)
            .filter(file -> !file.isBlank())
            .map(file -> Path.of(file.strip()))
            .toList();
    if (paths.isEmpty()) {
      return Optional.empty();
    }
    if (paths.size() < keys.size()) {
      String missing =
          keys.stream()
              .filter(key -> settings.apply(key).filter(file -> !file.isBlank()).isEmpty())
              .findFirst()
              .orElseThrow();
      throw new WrongSetting(
          "%s is not set. TLS between the services needs %s, %s and %s; set all three or none."
              .formatted(missing, CERTIFICATE, KEY, CA));
    }
    return Optional.of(new TlsFiles(paths.get(0), paths.get(1), paths.get(2), nanoTime));
  }

  /** A client for calls to other services. It shows the certificate of this one. */
  public HttpClient client(Vertx vertx, HttpClientOptions options, PoolOptions pool) {
    HttpClientOptions own = new HttpClientOptions(options);
    files.ifPresent(identity ->
        own.setSsl(true)
            .setKeyCertOptions(KeyCertOptions.wrap(identity.keys()))
            .setTrustOptions(TrustOptions.wrap(identity.trust())));
    return vertx.createHttpClient(own, pool);
  }

  /** Makes a server of the service speak TLS. A caller may show a certificate. */
  public void serve(HttpServerOptions options) {
    files.ifPresent(identity ->
        options
            .setSsl(true)
            .setKeyCertOptions(KeyCertOptions.wrap(identity.keys()))
            .setTrustOptions(TrustOptions.wrap(identity.trust()))
            .setClientAuth(ClientAuth.REQUEST));
  }

  /** Whether the caller is a service of the installation, as far as certificates tell. */
  public boolean admits(HttpServerRequest request) {
    if (files.isEmpty()) {
      return true;
    }
    try {
      return request.sslSession() != null && request.sslSession().getPeerCertificates().length > 0;
    } catch (SSLPeerUnverifiedException _) {
      return false;
    }
  }
}
