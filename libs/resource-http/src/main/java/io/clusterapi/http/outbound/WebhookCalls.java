package io.clusterapi.http.outbound;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.http.WholeAnswer;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SocketAddress;
import java.net.URI;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.X509KeyManager;

/**
 * Posts JSON to servers of others: admission webhooks and runtime extensions. An answer is bounded
 * in time and size, and a redirect is not followed.
 */
public final class WebhookCalls {
  /** Kubernetes' limit for a request body. A patch of an object has no reason to be larger. */
  private static final int MAX_ANSWER_BYTES = 3 << 20;

  private static final int MAX_CLIENTS = 32;
  private static final String JSON = "application/json";

  private final Vertx vertx;
  private final String userAgent;
  private final Supplier<Optional<X509KeyManager>> identity;

  /** A renewed certificate gets new connections. */
  private record Ends(String caBundle, Optional<X509KeyManager> identity) {}

  /** A client for each {@code caBundle}, the least recently used first. */
  private final Map<Ends, OutboundClient> clients = new LinkedHashMap<>(16, 0.75f, true);

  public WebhookCalls(Vertx vertx, String userAgent) {
    this(vertx, userAgent, Optional::empty);
  }

  /**
   * @param identity the current client certificate, for servers that ask for one
   */
  public WebhookCalls(Vertx vertx, String userAgent, Supplier<Optional<X509KeyManager>> identity) {
    this.identity = identity;
    this.vertx = vertx;
    this.userAgent = userAgent;
  }

  /**
   * The URL of a server. The cluster's DNS resolves the name of a Service, as for the API server.
   */
  public static String address(JsonNode clientConfig) {
    JsonNode service = clientConfig.path("service");
    return clientConfig.hasNonNull("url")
        ? clientConfig.path("url").asText()
        : "https://%s.%s.svc:%d%s"
            .formatted(
                service.path("name").asText(),
                service.path("namespace").asText(),
                service.path("port").asInt(443),
                service.path("path").asText("/"));
  }

  /**
   * @param caBundle Base64 of PEM; empty for the JDK's authorities
   * @return fails with the reason if no whole answer arrives
   */
  public Future<WholeAnswer> post(URI url, String caBundle, int seconds, byte[] body) {
    return post(url, Optional.empty(), caBundle, seconds, body);
  }

  /**
   * @param server takes the call in place of the URL's host. Its certificate must name that host.
   */
  public Future<WholeAnswer> post(
      URI url, Optional<SocketAddress> server, String caBundle, int seconds, byte[] body) {
    if (!"https".equals(url.getScheme())) {
      return Future.failedFuture("clientConfig.url: expected https, found " + url.getScheme());
    }
    RequestOptions options =
        new RequestOptions()
            .setMethod(HttpMethod.POST)
            .setAbsoluteURI(
                url + (url.getRawPath().isEmpty() ? "/" : "") + "?timeout=" + seconds + "s")
            .putHeader("Content-Type", JSON)
            .putHeader("Accept", JSON)
            .putHeader("User-Agent", userAgent);
    server.ifPresent(options::setServer);
    OutboundClient client = clientFor(caBundle);
    Promise<WholeAnswer> answer = Promise.promise();
    long timer =
        vertx.setTimer(
            seconds * 1_000L, _ -> answer.tryFail("no answer within %d s".formatted(seconds)));
    answer.future().onComplete(_ -> vertx.cancelTimer(timer));
    client
        .open(options.setConnectTimeout(seconds * 1_000L))
        .compose(request -> {
          answer.future().onFailure(_ -> request.reset());
          return request
              .send(Buffer.buffer(body))
              .compose(response -> client.read(response, MAX_ANSWER_BYTES, 0));
        })
        .onSuccess(answer::tryComplete)
        .onFailure(answer::tryFail);
    return answer.future();
  }

  private synchronized OutboundClient clientFor(String caBundle) {
    Ends ends = new Ends(caBundle, identity.get());
    OutboundClient client = clients.get(ends);
    if (client == null) {
      HttpClientOptions options = new HttpClientOptions().setSsl(true).setKeepAliveTimeout(30);
      ends.identity().ifPresent(keys -> options.setKeyCertOptions(KeyCertOptions.wrap(keys)));
      if (!caBundle.isEmpty()) {
        options.setTrustOptions(
            new PemTrustOptions()
                .addCertValue(Buffer.buffer(Base64.getMimeDecoder().decode(caBundle))));
      }
      client = HttpClients.DIRECT.create(vertx, options, new PoolOptions().setHttp1MaxSize(64));
      clients.put(ends, client);
      if (clients.size() > MAX_CLIENTS) {
        clients.remove(clients.keySet().iterator().next()).close();
      }
    }
    return client;
  }
}
