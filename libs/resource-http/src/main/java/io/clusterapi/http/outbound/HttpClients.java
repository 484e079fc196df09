package io.clusterapi.http.outbound;

import io.clusterapi.certificates.Tls;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.TrustOptions;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Creates the HTTP clients for servers outside the management plane. */
public final class HttpClients {
  /** Uses no proxy, and trusts the JDK's CAs. */
  public static final HttpClients DIRECT = new HttpClients(_ -> Optional.empty(), List.of());

  private final Function<URI, Optional<Proxy>> proxies;
  private final Optional<TrustManager> trust;

  /**
   * @param proxies chooses the proxy for an address
   * @param additionalCas trusted in addition to the JDK's CAs
   */
  public HttpClients(Function<URI, Optional<Proxy>> proxies, List<X509Certificate> additionalCas) {
    this.proxies = proxies;
    this.trust =
        additionalCas.isEmpty()
            ? Optional.empty()
            : Optional.of(
                Tls.trustManager(Stream.concat(jdkCas(), additionalCas.stream()).toList()));
  }

  private static Stream<X509Certificate> jdkCas() {
    try {
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init((KeyStore) null);
      return Stream.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("The JDK's trust store cannot be read", e);
    }
  }

  /** Trust settings in the options, such as the CA of one server, replace those of this factory. */
  public OutboundClient create(Vertx vertx, HttpClientOptions options, PoolOptions pool) {
    HttpClientOptions own = new HttpClientOptions(options);
    if (own.getTrustOptions() == null && !own.isTrustAll()) {
      trust.map(TrustOptions::wrap).ifPresent(own::setTrustOptions);
    }
    return new OutboundClient(vertx, vertx.createHttpClient(own, pool), proxies);
  }

  /** Empty for a direct call. */
  public Optional<Proxy> proxyFor(URI target) {
    return proxies.apply(target);
  }

  /** For an SDK that has its own HTTP client. Empty if the JDK's default applies. */
  public Optional<TrustManager[]> trustManagers() {
    return trust.map(manager -> new TrustManager[] {manager});
  }
}
