package io.clusterapi.vsphere.cloud.client;

import io.clusterapi.http.WholeAnswer;
import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.http.outbound.OutboundClient;
import io.clusterapi.provider.driver.CloudCallLog;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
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

  private final OutboundClient client;
  private final URI address;
  private final Duration timeout;

  /**
   * @param thumbprint thumbprint of the certificate; empty to trust the authorities
   */
  VCenterHttp(
      Vertx vertx, HttpClients outbound, URI address, String thumbprint, VSphereSettings settings) {
    this.address = address;
    this.timeout = settings.callTimeout();
    HttpClientOptions options =
        new HttpClientOptions()
            .setConnectTimeout(Math.toIntExact(timeout.toMillis()))
            .setKeepAlive(true);
    Certificates.trust(options, thumbprint, settings.verifyCertificates());
    this.client =
        outbound.create(vertx, options, new PoolOptions().setHttp1MaxSize(MOST_CONNECTIONS));
  }

  /**
   * Sends a request and reads the answer.
   *
   * @param body empty for none
   */
  Uni<WholeAnswer> send(HttpMethod method, String path, Map<String, String> headers, String body) {
    RequestOptions request =
        client.prepare(method, address.resolve(path)).setTimeout(timeout.toMillis());
    headers.forEach(request::putHeader);
    Buffer content = body.isEmpty() ? null : Buffer.buffer(body);
    // The ID is part of the action, so that a call without a response has it too.
    String action = Xml.describe(body).orElse(method + " " + path) + " at " + address.getHost();
    return CloudCallLog.recordHttp(action, () -> client.send(request, content));
  }

  @Override
  public void close() {
    client.close();
  }
}
