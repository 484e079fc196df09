package io.clusterapi.gateway.access;

import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PemException;
import io.clusterapi.certificates.Tls;
import io.clusterapi.http.WholeAnswer;
import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.http.outbound.OutboundClient;
import io.clusterapi.text.TextFiles;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.ProxyType;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jose4j.http.Response;
import org.jose4j.http.SimpleGet;
import org.jose4j.http.SimpleResponse;

/** HTTP to the OIDC issuer, for its documents and for the exchange of authorization codes. */
public final class IssuerClient implements SimpleGet {
  private static final int TIMEOUT_MILLIS = 5_000;
  private static final int MAX_WAITING_CALLS = 100;
  private static final int MAX_RESPONSE_BYTES = 1 << 20;
  private static final int MAX_REDIRECTS = 20;
  private static final int DOCUMENT_SECONDS = 20;

  private final OutboundClient client;

  /**
   * @throws IllegalStateException if the CA file cannot be read
   */
  public IssuerClient(Vertx vertx, HttpClients outbound, OidcSettings settings) {
    HttpClientOptions options =
        new HttpClientOptions().setConnectTimeout(TIMEOUT_MILLIS).setMaxHeaderSize(64 * 1024);
    settings.caFile().ifPresent(file -> options.setTrustOptions(trust(file)));
    this.client =
        outbound.create(vertx, options, new PoolOptions().setMaxWaitQueueSize(MAX_WAITING_CALLS));
  }

  private static TrustOptions trust(String file) {
    try {
      return TrustOptions.wrap(Tls.trustManager(Pem.certificates(TextFiles.read(Path.of(file)))));
    } catch (IOException | PemException e) {
      throw new IllegalStateException(
          "capi.oidc.ca-file: cannot read certificates from " + file + " (" + e.getMessage() + ")",
          e);
    }
  }

  public RequestOptions prepare(HttpMethod method, URI address) {
    return client
        .prepare(method, address)
        .setTimeout(TIMEOUT_MILLIS)
        .putHeader("User-Agent", "capi-gateway");
  }

  /**
   * @param body null for none
   */
  public Future<WholeAnswer> send(RequestOptions options, Buffer body) {
    return client.send(options, body, MAX_RESPONSE_BYTES);
  }

  /** Reads the discovery document or the keys, with one retry. It blocks. */
  @Override
  public SimpleResponse get(String address) throws IOException {
    try {
      URI target = URI.create(address);
      WholeAnswer answer =
          read(target, 0)
              .recover(_ -> read(target, 0))
              .toCompletionStage()
              .toCompletableFuture()
              .get(DOCUMENT_SECONDS, TimeUnit.SECONDS);
      MultiMap headers = answer.response().headers();
      return new Response(
          answer.code(),
          answer.response().statusMessage(),
          headers.names().stream().collect(Collectors.toMap(name -> name, headers::getAll)),
          answer.body().toString());
    } catch (ExecutionException | TimeoutException | IllegalArgumentException | VertxException e) {
      throw new IOException(address + " cannot be read", e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the gateway is stopping");
    }
  }

  /** A redirect must keep the scheme: keys that arrive without TLS could be anybody's. */
  private Future<WholeAnswer> read(URI address, int redirects) {
    RequestOptions options =
        prepare(HttpMethod.GET, address)
            .putHeader("Accept", "*/*")
            .putHeader("Cache-Control", "no-cache");
    if (options.getProxyOptions() == null) {
      findJvmProxy(address).ifPresent(options::setProxyOptions);
    }
    return send(options, null)
        .compose(answer -> {
          String location = answer.response().getHeader("Location");
          if (answer.code() / 100 == 3
              && location != null
              && redirects < MAX_REDIRECTS
              && address.resolve(location).getScheme().equals(address.getScheme())) {
            return read(address.resolve(location), redirects + 1);
          }
          return answer.code() == 200
              ? Future.succeededFuture(answer)
              : Future.failedFuture(new IOException(address + " answered " + answer.code()));
        });
  }

  /** Existing installations may set {@code https.proxyHost} to reach the issuer's keys. */
  private static Optional<ProxyOptions> findJvmProxy(URI address) {
    Proxy proxy = ProxySelector.getDefault().select(address).getFirst();
    return Optional.ofNullable((InetSocketAddress) proxy.address())
        .map(server ->
            new ProxyOptions()
                .setType(proxy.type() == Proxy.Type.SOCKS ? ProxyType.SOCKS5 : ProxyType.HTTP)
                .setHost(server.getHostString())
                .setPort(server.getPort()));
  }
}
