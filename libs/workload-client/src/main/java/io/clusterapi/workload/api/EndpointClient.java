package io.clusterapi.workload.api;

import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.impl.VertxWrapper;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.ConnectionBase;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The HTTP client for one control-plane endpoint. It adds two features that Go's client has and
 * Vert.x lacks: it tries all addresses of the endpoint's name, and it replaces connections to a
 * server that has gone silent.
 */
final class EndpointClient {
  private static final int MAX_ADDRESSES = 32;

  private final Vertx vertx;
  private final String host;
  private final Optional<WorkloadProxy> proxy;
  private final Set<HttpConnection> http2Connections = ConcurrentHashMap.newKeySet();
  private final HttpClientOptions options;
  private volatile HttpClient client;
  private volatile HttpClient upgrades;
  private volatile String lastGoodAddress;
  private volatile String silentAddress;
  private boolean closed;

  /**
   * @param host a name or an IP address, as in the kubeconfig's URL
   */
  EndpointClient(
      Vertx vertx, String host, Optional<WorkloadProxy> proxy, HttpClientOptions options) {
    this.vertx = vertx;
    this.host = host;
    this.proxy = proxy;
    this.options = options.setProxyOptions(proxy.map(WorkloadProxy::toVertx).orElse(null));
    this.client = vertx.createHttpClient(options);
  }

  static boolean isName(String host) {
    return !NetUtil.isValidIpV4Address(host) && !NetUtil.isValidIpV6Address(host);
  }

  /** The Vert.x to give to fabric8, which accepts no HTTP client but creates its own from it. */
  Vertx vertxForFabric8() {
    return new VertxWrapper((VertxInternal) vertx) {
      @Override
      public HttpClient createHttpClient(HttpClientOptions ignored) {
        return (HttpClient)
            Proxy.newProxyInstance(
                HttpClient.class.getClassLoader(),
                new Class<?>[] {HttpClient.class},
                (_, method, arguments) -> dispatch(method, arguments));
      }
    };
  }

  private Object dispatch(Method method, Object[] arguments) throws Throwable {
    Object onlyArgument = method.getParameterCount() == 1 ? arguments[0] : null;
    if (onlyArgument instanceof WebSocketConnectOptions webSocket) {
      return openWebSocket(webSocket);
    }
    if (onlyArgument instanceof RequestOptions request) {
      return open(request);
    }
    try {
      return method.invoke(client, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  /** Connects if necessary. The caller sends the request. */
  Future<HttpClientRequest> open(RequestOptions request) {
    return openRequest(() -> client, request);
  }

  synchronized void close() {
    closed = true;
    client.close();
    if (upgrades != null) {
      upgrades.close();
    }
  }

  /** The server behind the local port must have a certificate for the endpoint too. */
  void readThrough(int localPort, RequestOptions request, BoundedRead read) {
    HttpClient tunnelled = vertx.createHttpClient(http1Options().setProxyOptions(null));
    try {
      read.await(
          vertx,
          tunnelled.request(
              request.setServer(
                  SocketAddress.inetSocketAddress(
                      localPort, InetAddress.getLoopbackAddress().getHostAddress()))));
    } finally {
      tunnelled.close();
    }
  }

  private synchronized HttpClientOptions http1Options() {
    return new HttpClientOptions(options)
        .setProtocolVersion(HttpVersion.HTTP_1_1)
        .setUseAlpn(false);
  }

  /** Nothing is sent before the future completes, so a write never reaches two servers. */
  private Future<HttpClientRequest> openRequest(
      Supplier<HttpClient> sender, RequestOptions request) {
    return connect(
            address ->
                sender
                    .get()
                    .request(
                        new RequestOptions(request)
                            .setServer(
                                SocketAddress.inetSocketAddress(request.getPort(), address))),
            loser -> loser.exceptionHandler(_ -> {}).reset())
        .map(this::trackConnection);
  }

  /**
   * Vert.x ignores the server address of a WebSocket, so the address replaces the host. {@link
   * MultiplexedHttp} still checks the certificate against the name.
   */
  @SuppressWarnings("deprecation") // fabric8 opens its WebSockets on the HTTP client.
  private Future<WebSocket> openWebSocket(WebSocketConnectOptions webSocket) {
    return connect(
        address ->
            client.webSocket(
                new WebSocketConnectOptions(webSocket)
                    .setHost(address)
                    .putHeader("Host", host + ":" + webSocket.getPort())),
        WebSocket::close);
  }

  /** Switches a connection of its own to another protocol, which only HTTP/1.1 can do. */
  synchronized Future<NetSocket> upgrade(RequestOptions request) {
    if (closed) {
      return Future.failedFuture("the connection is closed");
    }
    if (upgrades == null) {
      upgrades = vertx.createHttpClient(http1Options());
    }
    return openRequest(() -> upgrades, request)
        .compose(opened -> opened.exceptionHandler(_ -> {}).connect())
        .compose(response -> {
          if (response.statusCode() == 101) {
            return Future.succeededFuture(response.netSocket());
          }
          response.request().connection().close();
          return Future.failedFuture("the API server answered " + response.statusCode());
        });
  }

  private <T> Future<T> connect(Function<String, Future<T>> connector, Consumer<T> closer) {
    return new AddressRace<>(vertx, this::resolve, connector, closer)
        .start(lastGoodAddress)
        .recover(failure ->
            Future.failedFuture(proxy.map(used -> used.explain(failure)).orElse(failure)))
        .map(winner -> {
          lastGoodAddress = winner.address();
          return winner.connection();
        });
  }

  private Future<List<String>> resolve() {
    // A proxy looks the name up, since often only its own network knows it.
    if (!isName(host) || proxy.isPresent()) {
      return Future.succeededFuture(List.of(host));
    }
    Promise<List<InetSocketAddress>> resolved = Promise.promise();
    ((VertxInternal) vertx).addressResolver().resolveHostnameAll(host, resolved);
    String last = silentAddress;
    return resolved
        .future()
        .map(addresses ->
            addresses.stream()
                .map(address -> address.getAddress().getHostAddress())
                .map(address -> address.contains(":") ? "[" + address + "]" : address)
                .distinct()
                .sorted(Comparator.comparing(address -> address.equals(last)))
                .limit(MAX_ADDRESSES)
                .toList());
  }

  private HttpClientRequest trackConnection(HttpClientRequest request) {
    HttpConnection connection = request.connection();
    if (request.version() == HttpVersion.HTTP_2 && http2Connections.add(connection)) {
      connection.closeHandler(_ -> http2Connections.remove(connection));
      // The requests report a broken connection. Without a handler, Vert.x also logs an error.
      connection.exceptionHandler(_ -> {});
    }
    return request;
  }

  /**
   * Sends an HTTP/2 PING on each open connection, and reconnects if an answer is missing.
   *
   * @return completes with true if it reconnected
   */
  CompletableFuture<Boolean> ping(Timers timers, Duration timeout) {
    CompletableFuture<Boolean> reconnected = CompletableFuture.completedFuture(false);
    for (HttpConnection connection : http2Connections) {
      reconnected = reconnected.thenCombine(ping(connection, timers, timeout), Boolean::logicalOr);
    }
    return reconnected;
  }

  private CompletableFuture<Boolean> ping(
      HttpConnection connection, Timers timers, Duration timeout) {
    // Vert.x registers for the answer after the write. From another thread it may be too late.
    Promise<Buffer> answer = Promise.promise();
    ((ConnectionBase) connection)
        .channel()
        .eventLoop()
        .execute(() -> connection.ping(Buffer.buffer(new byte[8])).onComplete(answer));
    CompletableFuture<Buffer> answered = answer.future().toCompletionStage().toCompletableFuture();
    Runnable cancelDeadline =
        timers.after(timeout, () -> answered.completeExceptionally(new TimeoutException()));
    return answered.handle((_, failure) -> {
      cancelDeadline.run();
      return failure != null && http2Connections.remove(connection) && reconnect();
    });
  }

  /**
   * Closes all connections, which ends their requests and watches. The next request connects anew,
   * and tries the silent address last. A first connection that is still opening is left alone.
   *
   * @return whether there was a connection to close
   */
  synchronized boolean reconnect() {
    if (closed || lastGoodAddress == null) {
      return false;
    }
    silentAddress = lastGoodAddress;
    lastGoodAddress = null;
    http2Connections.clear();
    HttpClient silent = client;
    client = vertx.createHttpClient(options);
    silent.close();
    return true;
  }
}
