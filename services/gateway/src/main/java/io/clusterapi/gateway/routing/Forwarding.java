package io.clusterapi.gateway.routing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.api.Failures;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.OpenWatches;
import io.clusterapi.http.WholeAnswer;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.Requests;
import io.clusterapi.http.protocol.ResponseWriter;
import io.clusterapi.http.protocol.WatchConnection;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.httpproxy.Body;
import io.vertx.httpproxy.HttpProxy;
import io.vertx.httpproxy.ProxyContext;
import io.vertx.httpproxy.ProxyInterceptor;
import io.vertx.httpproxy.ProxyOptions;
import io.vertx.httpproxy.ProxyResponse;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/** Passes requests on to the owner of a kind. */
public final class Forwarding {
  private static final Logger LOG = Logger.getLogger(Forwarding.class);

  /** Each watch holds a connection. This allows 1,000 watchers, and leaves room for requests. */
  private static final int MAX_CONNECTIONS = 2_000;

  /** A watch whose client does not read holds a few buffers of this size. */
  private static final int WATCH_BUFFER_BYTES = 8 << 10;

  /** Less than a Pod's shutdown delay, so that no idle connection leads to a Pod at its end. */
  private static final int IDLE_SECONDS = 3;

  /** Kubernetes' limit for a request that is not a watch. */
  private static final Duration OWNER_TIMEOUT = Duration.ofSeconds(60);

  /** Only a process that serves the API answers here, with 404. Others ask their leader. */
  private static final String PROBE_PATH = "/apis/probe";

  private static final Set<String> HOP_BY_HOP_HEADERS =
      Set.of(
          "connection",
          "keep-alive",
          "transfer-encoding",
          "content-length",
          "te",
          "trailer",
          "upgrade",
          "host");

  private final InternalToken token;
  private final Owners owners;
  private final HttpClient requests;
  private final HttpClient watches;
  private final Vertx vertx;
  private final Duration watcherTimeout;
  private final Duration ownerTimeout;
  private final Outages outages;
  private final OwnerWaits waits;
  private final OpenWatches openWatches = new OpenWatches();

  public Forwarding(Vertx vertx, InternalTls tls, Owners owners, InternalToken token) {
    this(vertx, tls, owners, token, WatcherPace.TIMEOUT, OWNER_TIMEOUT, System::nanoTime);
  }

  /**
   * @param watcherTimeout how long a watcher may read nothing before the gateway closes its watch
   * @param ownerTimeout how long an owner may be silent during any other request
   */
  public Forwarding(
      Vertx vertx,
      InternalTls tls,
      Owners owners,
      InternalToken token,
      Duration watcherTimeout,
      Duration ownerTimeout,
      LongSupplier nanos) {
    this.token = token;
    this.owners = owners;
    this.vertx = vertx;
    this.watcherTimeout = watcherTimeout;
    this.ownerTimeout = ownerTimeout;
    this.outages = new Outages(nanos);
    this.waits = new OwnerWaits(vertx, this::probe, nanos);
    this.requests = tls.client(vertx, requestOptions(ownerTimeout), poolOptions());
    this.watches = tls.client(vertx, watchOptions(), poolOptions());
  }

  private static HttpClientOptions clientOptions() {
    return new HttpClientOptions()
        .setConnectTimeout(2_000)
        .setKeepAliveTimeout(IDLE_SECONDS)
        .setDecompressionSupported(false);
  }

  /** A replica that is cut off closes no connection, also in the middle of an answer. */
  private static HttpClientOptions requestOptions(Duration timeout) {
    return clientOptions()
        .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
        .setIdleTimeout(Math.toIntExact(timeout.toMillis()));
  }

  /** A process that stops ends its watches. The next watch must not use the same connection. */
  private static HttpClientOptions watchOptions() {
    return clientOptions().setReceiveBufferSize(WATCH_BUFFER_BYTES).setKeepAlive(false);
  }

  private static PoolOptions poolOptions() {
    return new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS);
  }

  /** The watches of all clients, which end cleanly when the gateway stops. */
  public OpenWatches openWatches() {
    return openWatches;
  }

  public Vertx vertx() {
    return vertx;
  }

  public OwnerWaits waits() {
    return waits;
  }

  /** Finds a replica that serves, if the owner has several addresses. Never fails. */
  public Future<Void> chooseReplica(Owner owner) {
    return owners.replicas(owner).size() > 1
        ? probe(owner, OwnerWaits.FIRST_PROBE_LIMIT).otherwiseEmpty()
        : Future.succeededFuture();
  }

  private Future<Void> probe(Owner owner, Duration limit) {
    Future<Void> found = Future.failedFuture("no address was tried");
    for (URI url : owners.replicas(owner)) {
      found = found.recover(_ -> probe(url, limit).onSuccess(_ -> owners.choose(owner, url)));
    }
    return found.onFailure(_ -> outages.recordFailure(owner));
  }

  /** A 503 without {@code Retry-After} tells of a long outage of the database, not of a restart. */
  private Future<Void> probe(URI url, Duration limit) {
    RequestOptions options =
        newRequest(url, "GET", PROBE_PATH)
            .setTimeout(limit.toMillis())
            .putHeader("Authorization", token.authorization());
    return WholeAnswer.of(requests, options, null)
        .compose(answer ->
            answer.code() == 503 && answer.response().getHeader("Retry-After") != null
                ? Future.failedFuture(
                    "the service has no process that can handle requests right now")
                : Future.succeededFuture());
  }

  /** Records that an address of an owner did not answer, and returns the 503 for this user. */
  private ApiFailure recordUnreachable(Owner owner, URI url, User user) {
    owners.avoid(owner, url);
    return outages.recordUnreachable(owner, user);
  }

  /** Records a request without an answer. Only a write that has left gets 504. */
  private ApiFailure recordUnanswered(Owner owner, URI url, User user, boolean writeHasLeft) {
    ApiFailure unreachable = recordUnreachable(owner, url, user);
    return writeHasLeft ? Outages.unconfirmed(owner) : unreachable;
  }

  public WatcherPace newPace(HttpServerRequest request) {
    return new WatcherPace(vertx, request, watcherTimeout);
  }

  /** Streams a request to its owner on behalf of a user, and the answer back. */
  public void forward(HttpServerRequest request, Kind kind, User user) {
    URI url = owners.of(kind);
    if (request.version() == HttpVersion.HTTP_2
        && !request.method().equals(HttpMethod.GET)
        && !request.headers().contains("Content-Length")) {
      // Without this header, the proxy drops a body of unknown length.
      request.headers().set("Transfer-Encoding", "chunked");
    }
    OutageReporting reporting = new OutageReporting(kind.owner(), url, user);
    HttpProxy.reverseProxy(new ProxyOptions().setSupportWebSocket(false), requests)
        .origin(reporting::connect)
        .addInterceptor(reporting)
        .addInterceptor(new Compression(request, kind))
        .handle(request);
  }

  /**
   * Sends a request and reads the whole answer.
   *
   * @return never fails: an owner that cannot be reached gives an answer with 503, and a write that
   *     may be stored gives 504
   */
  public Future<Answer> send(ApiCall call) {
    Owner owner = call.kind().owner();
    URI url;
    RequestOptions options;
    try {
      url = owners.of(call.kind());
      options = newRequest(url, call.method(), ApiPaths.format(call.path(), call.query()));
      OwnerLimits.checkAddress(options.getURI());
    } catch (ApiFailure refused) {
      return Future.succeededFuture(Answer.of(refused));
    }
    options
        .setTimeout(ownerTimeout.toMillis())
        .putHeader("Accept", ApiCall.JSON)
        .putHeader("User-Agent", call.agent());
    if (call.contentType() != null) {
      options.putHeader("Content-Type", call.contentType());
    }
    identify(options.getHeaders(), call.user());
    Buffer body = call.body().length == 0 ? null : Buffer.buffer(call.body());
    boolean write = Requests.mayStore(call.method(), call.isDryRun());
    Future<HttpClientRequest> connected = requests.request(options);
    return connected
        .compose(request -> WholeAnswer.of(request, body))
        .map(whole -> {
          Answer answer =
              Answer.parse(whole.code(), whole.body().getBytes(), readWarnings(whole.response()));
          if (!recordAnswer(owner, whole.code(), call.user())
              && answer.body().path("details") instanceof ObjectNode details) {
            details.remove("retryAfterSeconds");
          }
          return answer;
        })
        .otherwise(_ ->
            Answer.of(recordUnanswered(owner, url, call.user(), write && connected.succeeded())));
  }

  /**
   * Records an answer of an owner, and returns whether its {@code Retry-After} may go out. An owner
   * answers 503 while its database is down, and the host's controllers must not hang on that.
   */
  private boolean recordAnswer(Owner owner, int code, User user) {
    if (code == 503) {
      return outages.recordFailure(owner).compareTo(Outages.BRIEF_FOR_HOST) < 0 || !user.ofHost();
    }
    if (code != 504) {
      outages.recordAnswer(owner);
    }
    return true;
  }

  /** The texts of headers of the form {@code 299 - "text"}. */
  private static List<String> readWarnings(HttpClientResponse response) {
    return response.headers().getAll("Warning").stream()
        .map(header -> header.replaceFirst("^299 - \"(.*)\"$", "$1").replaceAll("\\\\(.)", "$1"))
        .toList();
  }

  /**
   * Forwards a watch. The proxy would hold the response's head back until the first byte of its
   * body. But a watcher must learn at once that its watch is open, and the first change may be
   * hours away.
   */
  public void forwardWatch(HttpServerRequest request, Kind kind, User user) {
    URI url = owners.of(kind);
    RequestOptions options = newRequest(url, request.method().name(), request.uri());
    WatchConnection.prepare(request);
    copyHeaders(request.headers(), options.getHeaders());
    identify(options.getHeaders(), user);
    HttpServerResponse response = request.response();
    watches
        .request(options)
        .compose(upstream -> {
          response.closeHandler(_ -> upstream.reset());
          response.exceptionHandler(_ -> upstream.reset());
          return upstream.send();
        })
        .onSuccess(answer -> {
          if (!recordAnswer(kind.owner(), answer.statusCode(), user)) {
            answer.headers().remove("Retry-After");
          }
          new RelayedWatch(answer, response, newPace(request)).start(openWatches);
        })
        .onFailure(_ -> {
          if (!response.closed()) {
            ResponseWriter.failure(
                response, Representation.JSON, recordUnreachable(kind.owner(), url, user));
          }
        });
  }

  /** Forwards a watch over a WebSocket. A refusal of the owner is a plain answer. */
  public void forwardSocketWatch(HttpServerRequest request, Kind kind, User user) {
    request.pause();
    openWatch(kind.owner(), request.uri(), user, ApiCall.JSON)
        .onSuccess(answer -> {
          if (answer.statusCode() == 200) {
            new SocketWatch(vertx, request, answer, watcherTimeout).start(openWatches);
          } else {
            request.resume();
            new RelayedWatch(answer, request.response(), newPace(request)).start(openWatches);
            answer.resume();
          }
        })
        .onFailure(_ -> Failures.answer(request, outages.recordUnreachable(kind.owner(), user)));
  }

  /**
   * Opens a watch at an owner.
   *
   * @return the paused response; fails unless the owner answers 200
   */
  public Future<HttpClientResponse> openWatch(Owner owner, String address, User user) {
    return openWatch(owner, address, user, ApiCall.JSON)
        .compose(answer -> {
          if (answer.statusCode() != 200) {
            answer.request().reset();
            return Future.failedFuture(owner + " answered " + answer.statusCode());
          }
          return Future.succeededFuture(answer);
        });
  }

  /** Opens a watch in a media type, and returns the paused response with any status code. */
  public Future<HttpClientResponse> openWatch(
      Owner owner, String address, User user, String accept) {
    URI url = owners.of(owner);
    RequestOptions options =
        newRequest(url, "GET", address)
            .setIdleTimeout(OwnerWatch.SILENCE.toMillis())
            .putHeader("Accept", accept);
    identify(options.getHeaders(), user);
    return watches
        .request(options)
        .compose(request -> request.send().onSuccess(HttpClientResponse::pause))
        .onSuccess(answer -> recordAnswer(owner, answer.statusCode(), user))
        .onFailure(_ -> recordUnreachable(owner, url, user));
  }

  private static RequestOptions newRequest(URI owner, String method, String address) {
    return new RequestOptions()
        .setMethod(HttpMethod.valueOf(method))
        .setHost(owner.getHost())
        .setPort(owner.getPort())
        .setURI(address)
        .setHeaders(MultiMap.caseInsensitiveMultiMap());
  }

  /** Copies the headers that are meant for the other end. */
  static void copyHeaders(MultiMap from, MultiMap to) {
    for (Map.Entry<String, String> header : from) {
      if (!HOP_BY_HOP_HEADERS.contains(header.getKey().toLowerCase(Locale.ROOT))) {
        to.add(header.getKey(), header.getValue());
      }
    }
  }

  /**
   * Replaces the client's credentials by the gateway's token and the user's name. Owners need no
   * groups, and the groups of a user may exceed an owner's limit on headers.
   */
  private void identify(MultiMap headers, User user) {
    List.copyOf(headers.names()).stream()
        .filter(OwnerLimits::isCredential)
        .forEach(headers::remove);
    headers.set("Authorization", token.authorization());
    headers.set("X-Remote-User", user.name());
  }

  /** Answers for an owner that is silent with a Status that names it, not with a bare 502. */
  private final class OutageReporting implements ProxyInterceptor {
    private final Owner owner;
    private final URI url;
    private final User user;
    private volatile boolean writeHasLeft;

    OutageReporting(Owner owner, URI url, User user) {
      this.url = url;
      this.owner = owner;
      this.user = user;
    }

    Future<HttpClientRequest> connect(ProxyContext context) {
      boolean write = Requests.mayStore(context.request().proxiedRequest());
      SocketAddress server = SocketAddress.inetSocketAddress(url.getPort(), url.getHost());
      return requests
          .request(new RequestOptions().setServer(server))
          .andThen(connected -> writeHasLeft = write && connected.succeeded());
    }

    @Override
    public Future<ProxyResponse> handleProxyRequest(ProxyContext context) {
      // This is a copy of the headers. The client's credentials are checked again during a long
      // answer.
      identify(context.request().headers(), user);
      return context
          .sendRequest()
          .map(response -> {
            if (!recordAnswer(owner, response.getStatusCode(), user)) {
              response.headers().remove("Retry-After");
            }
            return response;
          })
          .otherwise(failure -> {
            LOG.debugf("%s does not answer: %s", owner, failure.getMessage());
            ApiFailure status = recordUnanswered(owner, url, user, writeHasLeft);
            ProxyResponse response = context.request().response();
            response.setStatusCode(status.code());
            response.putHeader("Content-Type", ApiCall.JSON);
            if (status.retryAfter() > 0) {
              response.putHeader("Retry-After", Integer.toString(status.retryAfter()));
            }
            return response.setBody(Body.body(Buffer.buffer(Mapper.toBytes(status.status()))));
          });
    }
  }
}
