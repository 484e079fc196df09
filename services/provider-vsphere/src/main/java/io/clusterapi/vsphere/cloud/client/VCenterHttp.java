package io.clusterapi.vsphere.cloud.client;

import io.clusterapi.http.WholeAnswer;
import io.clusterapi.loop.proxy.Proxy;
import io.clusterapi.loop.proxy.ProxyEnvironment;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

/** The connections to one vCenter: checks its certificate and uses the environment's proxy. */
final class VCenterHttp implements AutoCloseable {
  private static final int MOST_CONNECTIONS = 32;

  private final HttpClient client;
  private final URI address;
  private final Duration timeout;
  private final ProxyEnvironment proxies;

  /**
   * @param thumbprint thumbprint of the certificate; empty to trust the authorities
   */
  VCenterHttp(
      Vertx vertx,
      ProxyEnvironment proxies,
      URI address,
      String thumbprint,
      VSphereSettings settings) {
    this.address = address;
    this.timeout = settings.callTimeout();
    this.proxies = proxies;
    HttpClientOptions options =
        new HttpClientOptions()
            .setConnectTimeout(Math.toIntExact(timeout.toMillis()))
            .setKeepAlive(true);
    Certificates.trust(options, thumbprint, settings.verifyCertificates());
    this.client =
        vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(MOST_CONNECTIONS));
  }

  /**
   * Sends a request and reads the answer.
   *
   * @param body empty for none
   */
  Uni<WholeAnswer> send(HttpMethod method, String path, Map<String, String> headers, String body) {
    URI target = address.resolve(path);
    RequestOptions request =
        new RequestOptions()
            .setMethod(method)
            .setAbsoluteURI(target.toString())
            .setTimeout(timeout.toMillis());
    headers.forEach(request::putHeader);
    proxies.proxyFor(target).map(Proxy::toVertx).ifPresent(request::setProxyOptions);
    return Uni.createFrom()
        .completionStage(
            () ->
                WholeAnswer.of(client, request, body.isEmpty() ? null : Buffer.buffer(body))
                    .toCompletionStage());
  }

  @Override
  public void close() {
    client.close();
  }
}
