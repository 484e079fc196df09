package io.clusterapi.simulator.workload.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.workload.pki.TlsIdentity;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.ObjectStore;
import io.clusterapi.simulator.workload.store.StoredObject;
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
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Hands requests for a group that an APIService names on to the Service behind it, with the API
 * server's own certificate and the user in headers.
 */
final class Aggregator implements AutoCloseable {
  private static final String GROUP = "apiregistration.k8s.io";
  private static final Set<String> PER_CONNECTION =
      Set.of("connection", "host", "keep-alive", "te", "trailer", "transfer-encoding", "upgrade");

  private final Vertx vertx;
  private final ObjectStore store;
  private final ServiceBackends backends;
  private final Optional<TlsIdentity> identity;
  private final Map<String, HttpClient> clients = new ConcurrentHashMap<>();

  Aggregator(Vertx vertx, ObjectStore store, Optional<ClusterKeys> keys) {
    this.vertx = vertx;
    this.store = store;
    this.backends = new ServiceBackends(store);
    this.identity = keys.map(ClusterKeys::aggregator);
  }

  /** The APIService by which somebody else serves the version of the group. */
  Optional<JsonNode> find(String group, String version) {
    return store
        .get(ObjectKey.of(GROUP, "apiservices", "", version + "." + group))
        .<JsonNode>map(StoredObject::node)
        .filter(service -> service.at("/spec/service").isObject());
  }

  /** Every APIService that names a Service. */
  List<JsonNode> all() {
    return store.list(GROUP, "apiservices", null).stream()
        .<JsonNode>map(StoredObject::node)
        .filter(service -> service.at("/spec/service").isObject())
        .toList();
  }

  /** Hands the request on and its answer back, as they come. */
  void proxy(JsonNode apiService, HttpServerRequest request, User user) {
    request.pause();
    boolean upgrade = "websocket".equalsIgnoreCase(request.getHeader("Upgrade"));
    call(apiService, request.method(), request.uri(), user)
        .onSuccess(call -> {
          request.headers().forEach(header -> pass(header, call, upgrade));
          request.response().closeHandler(_ -> call.reset());
          // A connection that ends early fails the answer; the client sees that.
          call.exceptionHandler(_ -> {});
          boolean empty = request.method().equals(HttpMethod.GET);
          (upgrade ? call.connect() : empty ? call.send() : call.send(request))
              .onSuccess(answer -> answer(request, answer, upgrade))
              .onFailure(failed -> unavailable(request, failed));
        })
        .onFailure(failed -> unavailable(request, failed));
  }

  private static void pass(Map.Entry<String, String> header, HttpClientRequest to, boolean all) {
    String name = header.getKey().toLowerCase(Locale.ROOT);
    boolean connection = PER_CONNECTION.contains(name) && !(all && !name.equals("host"));
    boolean identity =
        name.equals("authorization")
            || name.startsWith("x-remote-")
            || name.startsWith("impersonate-");
    if (!connection && !identity) {
      to.headers().add(header.getKey(), header.getValue());
    }
  }

  private static void answer(
      HttpServerRequest request, HttpClientResponse answer, boolean upgrade) {
    MultiMap headers = request.response().headers();
    answer.headers().entries().stream()
        .filter(header -> !PER_CONNECTION.contains(header.getKey().toLowerCase(Locale.ROOT)))
        .forEach(header -> headers.add(header.getKey(), header.getValue()));
    if (upgrade && answer.statusCode() == 101) {
      headers.set("Connection", "Upgrade").set("Upgrade", "websocket");
      NetSocket server = answer.netSocket().pause();
      request
          .toNetSocket()
          .onSuccess(client -> {
            server.pipeTo(client);
            client.pipeTo(server);
            server.resume();
          })
          .onFailure(_ -> server.close());
      return;
    }
    request.response().setStatusCode(answer.statusCode());
    if (!answer.headers().contains("Content-Length")) {
      request.response().setChunked(true);
    }
    answer.pipeTo(request.response()).onFailure(_ -> request.response().reset());
  }

  private static void unavailable(HttpServerRequest request, Throwable failed) {
    if (!request.response().headWritten()) {
      Call.answer(
          request,
          503,
          ApiException.unavailable("error trying to reach service: " + failed.getMessage())
              .status());
    }
    request.resume();
  }

  /**
   * Whether the extension server answers for its version.
   *
   * @return failed, with the reason of the condition and a sentence, when it does not
   */
  Future<Void> check(JsonNode apiService) {
    JsonNode spec = apiService.path("spec");
    String path = "/apis/" + spec.path("group").asText() + "/" + spec.path("version").asText();
    User self = new User("system:kube-aggregator", Set.of("system:masters"));
    return call(apiService, HttpMethod.GET, path, self)
        .compose(HttpClientRequest::send)
        .compose(answer ->
            answer
                .body()
                .compose(_ ->
                    answer.statusCode() / 100 == 2
                        ? Future.succeededFuture()
                        : Future.failedFuture(
                            "bad status from " + path + ": " + answer.statusCode())));
  }

  private Future<HttpClientRequest> call(
      JsonNode apiService, HttpMethod method, String uri, User user) {
    JsonNode service = apiService.at("/spec/service");
    String namespace = service.path("namespace").asText();
    String name = service.path("name").asText();
    int port = service.path("port").asInt(443);
    Optional<JsonNode> found = backends.service(namespace, name);
    if (found.isEmpty()) {
      return Future.failedFuture("service/" + name + " in \"" + namespace + "\" is not present");
    }
    List<SocketAddress> ready = backends.ready(found.get(), port);
    if (ready.isEmpty()) {
      return Future.failedFuture(
          "endpoints for service/%s in \"%s\" have no addresses for port %d"
              .formatted(name, namespace, port));
    }
    RequestOptions options =
        new RequestOptions()
            .setMethod(method)
            .setURI(uri)
            .setHost(name + "." + namespace + ".svc")
            .setPort(port)
            .setConnectTimeout(30_000)
            .setServer(ready.get(ThreadLocalRandom.current().nextInt(ready.size())));
    return client(apiService)
        .request(options)
        .onSuccess(request -> {
          MultiMap headers = request.headers();
          headers.set("X-Remote-User", user.name());
          if (!user.uid().isEmpty()) {
            headers.set("X-Remote-Uid", user.uid());
          }
          headers.set("X-Remote-Group", user.groups());
          user.extra()
              .forEach((key, values) -> headers.set("X-Remote-Extra-" + escaped(key), values));
        });
  }

  private static String escaped(String key) {
    return URLEncoder.encode(key, StandardCharsets.UTF_8);
  }

  /** One client for each state of an APIService: its authority belongs to the connections. */
  private HttpClient client(JsonNode apiService) {
    JsonNode spec = apiService.path("spec");
    boolean anyServer = spec.path("insecureSkipTLSVerify").asBoolean();
    String authority = spec.path("caBundle").asText();
    return clients.computeIfAbsent(
        apiService.at("/metadata/name").asText() + anyServer + authority,
        _ -> {
          HttpClientOptions options =
              new HttpClientOptions()
                  .setSsl(true)
                  .setForceSni(true)
                  .setTrustAll(anyServer)
                  .setVerifyHost(!anyServer)
                  .setMaxPoolSize(256);
          if (!authority.isEmpty()) {
            Buffer pem = Buffer.buffer(Base64.getMimeDecoder().decode(authority));
            options.setTrustOptions(new PemTrustOptions().addCertValue(pem));
          }
          identity.ifPresent(own ->
              options.setKeyCertOptions(
                  new PemKeyCertOptions()
                      .addCertValue(Buffer.buffer(own.certificate()))
                      .addKeyValue(Buffer.buffer(own.key()))));
          return vertx.createHttpClient(options);
        });
  }

  @Override
  public void close() {
    clients.values().forEach(HttpClient::close);
  }
}
