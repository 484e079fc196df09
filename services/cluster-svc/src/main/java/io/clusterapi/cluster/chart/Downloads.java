package io.clusterapi.cluster.chart;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.cluster.planning.addon.AddonReason;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.http.outbound.OutboundClient;
import io.clusterapi.http.outbound.Proxy;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.Mapper;
import io.netty.buffer.ByteBufInputStream;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.io.InputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads files of one source, within limits. A repository may lead to other servers. They must be
 * public or known to the operator, and they get no login, except a registry's token service.
 */
final class Downloads {
  private static final int MOST_REQUESTS = 8;
  private static final int SECONDS = 60;
  private static final int CONNECT_MILLIS = 10_000;
  private static final Pattern PARAMETER = Pattern.compile("(realm|service|scope)=\"([^\"]*)\"");
  private final Vertx vertx;
  private final AllowedSources allowed;
  private final HttpClients outbound;
  private final ChartSource source;
  private String authorization;

  /**
   * @param body empty unless the status is 200
   */
  record Answer(int status, MultiMap headers, Buffer body) {
    InputStream open() {
      return new ByteBufInputStream(body.getByteBuf());
    }
  }

  Downloads(Vertx vertx, AllowedSources allowed, HttpClients outbound, ChartSource source) {
    this.vertx = vertx;
    this.allowed = allowed;
    this.outbound = outbound;
    this.source = source;
    this.authorization = basicLogin();
  }

  private String basicLogin() {
    return source.login() == null ? null : "Basic " + source.login();
  }

  Answer get(URI first, int mostMebibytes) throws IOException {
    URI url = first;
    boolean challenged = false;
    for (int i = 0; i < MOST_REQUESTS; i++) {
      boolean own = AllowedSources.isSameServer(source.url(), url);
      Answer answer = call(url, own ? authorization : null, mostMebibytes);
      String challenge = String.valueOf(answer.headers().get("WWW-Authenticate"));
      if (answer.status() / 100 == 3 && answer.headers().contains("Location")) {
        url = follow(url, answer.headers().get("Location"));
      } else if (answer.status() == 401
          && own
          && !challenged
          && source.isRegistry()
          && challenge.startsWith("Bearer ")) {
        challenged = true;
        authorization = "Bearer " + fetchToken(challenge);
      } else {
        return requireOk(answer, url);
      }
    }
    throw ChartFailure.unavailable(describe(first) + " redirects too often; check spec.repoURL");
  }

  /** A link to another server may have a mirror too. */
  URI follow(URI from, String link) {
    URI next = from.resolve(link);
    return next.toString().startsWith(source.url().toString())
        ? next
        : URI.create(allowed.mirror(next.toString()));
  }

  private static Answer requireOk(Answer answer, URI url) {
    if (answer.status() != 200) {
      throw ChartFailure.unavailable(
          "%s returned HTTP %d; check %s"
              .formatted(
                  describe(url),
                  answer.status(),
                  answer.status() == 401 || answer.status() == 403
                      ? "spec.credentials and spec.chartName"
                      : "spec.repoURL, spec.chartName and spec.version"));
    }
    return answer;
  }

  private String fetchToken(String challenge) throws IOException {
    Map<String, String> parameters = new TreeMap<>();
    PARAMETER
        .matcher(challenge)
        .results()
        .forEach(found -> parameters.put(found.group(1), found.group(2)));
    String realm = String.valueOf(parameters.remove("realm"));
    URI url =
        URI.create(
            realm
                + (realm.contains("?") ? "&" : "?")
                + parameters.entrySet().stream()
                    .map(entry -> entry.getKey() + "=" + URLEncoder.encode(entry.getValue(), UTF_8))
                    .collect(Collectors.joining("&")));
    JsonNode answer = Mapper.json().readTree(requireOk(call(url, basicLogin(), 1), url).open());
    return answer.path("token").asText(answer.path("access_token").asText());
  }

  private Answer call(URI url, String login, int mostMebibytes) {
    boolean known = allowed.knows(url);
    if (url.getHost() == null || !(known || "https".equals(url.getScheme()))) {
      throw notAllowed(url);
    }
    Optional<Proxy> proxy = outbound.proxyFor(url);
    RequestOptions request =
        new RequestOptions()
            .setAbsoluteURI(url.toString())
            .putHeader("Accept", "application/vnd.oci.image.manifest.v1+json, */*")
            .putHeader("User-Agent", "cluster-svc");
    if (login != null) {
      request.putHeader("Authorization", login);
    }
    if (!known) {
      requirePublic(url, request, proxy.isPresent());
    }
    HttpClientOptions options =
        chooseTrust(url).setConnectTimeout(CONNECT_MILLIS).setForceSni(true);
    proxy.map(Proxy::toVertx).ifPresent(request::setProxyOptions);
    OutboundClient client = outbound.create(vertx, options, new PoolOptions());
    try {
      // The handlers must be set on the event loop, or the first bytes may pass them.
      CompletableFuture<Answer> answer = new CompletableFuture<>();
      vertx.runOnContext(_ ->
          client
              .open(request)
              .compose(
                  begun -> begun.send().compose(response -> read(response, url, mostMebibytes)))
              .onSuccess(answer::complete)
              .onFailure(answer::completeExceptionally));
      return answer.get(SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof OperationFailure failure
          ? failure
          : ChartFailure.unavailable(
              "cannot read "
                  + describe(url)
                  + PlainWords.inBrackets(e.getCause())
                  + "; check spec.repoURL and spec.tlsConfig");
    } catch (TimeoutException _) {
      throw ChartFailure.unavailable(
          "%s did not respond within %d s".formatted(describe(url), SECONDS));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw ChartFailure.unavailable("cluster-svc is stopping");
    } finally {
      client.close();
    }
  }

  private HttpClientOptions chooseTrust(URI url) {
    HttpClientOptions options = new HttpClientOptions();
    if (source.insecure() && AllowedSources.isSameServer(source.url(), url)) {
      return options.setTrustAll(true).setVerifyHost(false);
    }
    return source.authorities() == null || !allowed.knows(url)
        ? options
        : options.setTrustOptions(
            new PemTrustOptions().addCertValue(Buffer.buffer(source.authorities())));
  }

  /** The call goes to the checked address, since a second lookup could give another. */
  private void requirePublic(URI url, RequestOptions request, boolean proxied) {
    try {
      InetAddress address = InetAddress.getByName(url.getHost());
      if (!isPublic(address)) {
        throw notAllowed(url);
      }
      if (!proxied) {
        request.setServer(
            SocketAddress.inetSocketAddress(new InetSocketAddress(address, request.getPort())));
      }
    } catch (UnknownHostException _) {
      if (!proxied) {
        throw ChartFailure.unavailable(
            ("downloading %s requires the host %s, whose name cannot be resolved; ask an"
                    + " administrator to add a mirror to the setting capi.addons.mirrors")
                .formatted(source, url.getHost()));
      }
    }
  }

  static boolean isPublic(InetAddress address) {
    byte[] bytes = address.getAddress();
    if (address instanceof Inet6Address) {
      return (bytes[0] & 0xe0) == 0x20;
    }
    boolean ofCarrier = bytes[0] == 100 && (bytes[1] & 0xc0) == 0x40;
    return !(bytes[0] == 0
        || ofCarrier
        || address.isLoopbackAddress()
        || address.isLinkLocalAddress()
        || address.isSiteLocalAddress()
        || address.isMulticastAddress());
  }

  private OperationFailure notAllowed(URI url) {
    return ChartFailure.of(
        AddonReason.RepositoryNotAllowed,
        ("downloading %s requires access to %s, which is not a public HTTPS server; ask an"
                + " administrator to add that address to the setting capi.addons.allowed-repositories")
            .formatted(source, describe(url)));
  }

  private static Future<Answer> read(HttpClientResponse response, URI url, int mostMebibytes) {
    Promise<Answer> done = Promise.promise();
    Buffer body = Buffer.buffer();
    Answer answer = new Answer(response.statusCode(), response.headers(), body);
    response.exceptionHandler(done::tryFail);
    if (answer.status() != 200) {
      return Future.succeededFuture(answer);
    }
    response
        .handler(chunk -> {
          if (body.length() + chunk.length() > mostMebibytes << 20) {
            response.pause();
            done.tryFail(
                ChartFailure.refused(
                    "%s is larger than %d MiB; use a smaller chart or repository"
                        .formatted(describe(url), mostMebibytes)));
          } else {
            body.appendBuffer(chunk);
          }
        })
        .endHandler(_ -> done.tryComplete(answer));
    return done.future();
  }

  /** Leaves out the query, which may be a signature. */
  private static String describe(URI url) {
    String shown =
        url.getScheme()
            + "://"
            + url.getHost()
            + (url.getPort() < 0 ? "" : ":" + url.getPort())
            + url.getRawPath();
    return shown.substring(0, Math.min(shown.length(), 300));
  }
}
