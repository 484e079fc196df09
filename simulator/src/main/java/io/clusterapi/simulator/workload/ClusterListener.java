package io.clusterapi.simulator.workload;

import io.clusterapi.simulator.workload.api.ApiServer;
import io.clusterapi.simulator.workload.pki.Authority;
import io.clusterapi.simulator.workload.pki.TlsIdentity;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.TrustOptions;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The API at a cluster's load balancer address: it listens exactly while an API server behind the
 * load balancer lives, with the certificate of one of them.
 */
final class ClusterListener {
  private static final Logger LOG = Logger.getLogger(ClusterListener.class.getName());

  private final Vertx vertx;
  private final Supplier<String> host;
  private final int port;
  private final ApiServer api;
  private final Supplier<Optional<ControlPlaneInstance>> wanted;
  private final Runnable changed;
  private Future<Void> last = Future.succeededFuture();
  private final Set<HttpConnection> open = ConcurrentHashMap.newKeySet();
  private HttpServer server;
  private TlsIdentity servedWith;
  private volatile String servedBy = "";
  private volatile String failure = "";
  private volatile List<X509Certificate> trusted = List.of();

  /**
   * @param host the address to listen on, asked each time: a name has none while nothing is behind
   * @param wanted the instance to serve as, empty to serve nothing
   * @param changed runs after it started or stopped listening
   */
  ClusterListener(
      Vertx vertx,
      Supplier<String> host,
      int port,
      ApiServer api,
      Supplier<Optional<ControlPlaneInstance>> wanted,
      Runnable changed) {
    this.vertx = vertx;
    this.host = host;
    this.port = port;
    this.api = api;
    this.wanted = wanted;
    this.changed = changed;
  }

  /** The machine whose certificate is served now, empty while nothing listens. */
  String servedBy() {
    return servedBy;
  }

  /** The authorities of the API server that serves, or served last. */
  List<X509Certificate> trusted() {
    return trusted;
  }

  /** Why it could not listen, empty when it could. */
  String failure() {
    return failure;
  }

  /** Brings listening in line with what is wanted; runs after any refresh before it. */
  synchronized Future<Void> refresh() {
    last = last.transform(_ -> applyOnLoop()).otherwiseEmpty();
    return last;
  }

  // Never on the caller's thread: it may hold the locks of the load balancer that is asked here.
  private Future<Void> applyOnLoop() {
    Promise<Void> applied = Promise.promise();
    vertx.runOnContext(_ -> apply().onComplete(applied));
    return applied.future();
  }

  private Future<Void> apply() {
    Optional<ControlPlaneInstance> instance = wanted.get();
    String machine = instance.map(ControlPlaneInstance::machineId).orElse("");
    TlsIdentity identity = instance.map(ControlPlaneInstance::api).orElse(null);
    if (machine.equals(servedBy) && Objects.equals(identity, servedWith)) {
      return Future.succeededFuture();
    }
    servedWith = identity;
    instance.ifPresent(next -> trusted = Authority.bundle(next.api().clientAuthority()));
    if (server != null && instance.isPresent()) {
      return takeOver(instance.get()).onComplete(_ -> changed.run());
    }
    return stop()
        .compose(_ -> instance.map(this::listen).orElse(Future.succeededFuture()))
        .onComplete(_ -> changed.run());
  }

  /**
   * Another API server takes over. Connections to the one before break, and new ones succeed at
   * once, as behind a load balancer that knows several.
   */
  private Future<Void> takeOver(ControlPlaneInstance instance) {
    List<HttpConnection> broken = List.copyOf(open);
    return server
        .updateSSLOptions(options(instance.api()).getSslOptions())
        .onSuccess(_ -> {
          servedBy = instance.machineId();
          broken.forEach(HttpConnection::close);
        })
        .mapEmpty();
  }

  private void opened(HttpConnection connection) {
    open.add(connection);
    connection.closeHandler(_ -> open.remove(connection));
  }

  private Future<Void> stop() {
    servedBy = "";
    HttpServer running = server;
    server = null;
    return running == null ? Future.succeededFuture() : running.close();
  }

  private Future<Void> listen(ControlPlaneInstance instance) {
    String address = host.get();
    return listen(vertx, api, instance.api(), address, port, this::opened)
        .onSuccess(listening -> {
          server = listening;
          servedBy = instance.machineId();
          failure = "";
        })
        .onFailure(failed -> {
          failure = "cannot listen on " + address + ":" + port + ": " + failed.getMessage();
          LOG.log(Level.WARNING, failure);
        })
        .mapEmpty();
  }

  /** An API server on the address; port 0 takes a free one. */
  static Future<HttpServer> listen(
      Vertx vertx,
      ApiServer api,
      TlsIdentity identity,
      String host,
      int port,
      Handler<HttpConnection> connections) {
    return vertx
        .createHttpServer(options(identity))
        .connectionHandler(connections)
        .requestHandler(api)
        .listen(port, host);
  }

  private static HttpServerOptions options(TlsIdentity identity) {
    return new HttpServerOptions()
        .setSsl(true)
        .setUseAlpn(true)
        .setKeyCertOptions(identity.keyCertificate())
        .setTrustOptions(TrustOptions.wrap(new AnyClient()))
        .setClientAuth(ClientAuth.REQUEST)
        .setWebSocketSubProtocols(List.of("v4.channel.k8s.io"))
        .setMaxHeaderSize(32 * 1024);
  }

  /**
   * Lets every client certificate through the handshake. It is verified per request, because an API
   * server answers 401 to a certificate it does not know instead of breaking the connection.
   */
  private static final class AnyClient extends X509ExtendedTrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
