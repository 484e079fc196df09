package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.PATIENCE;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.embedded.test.DescribedAnswers;
import io.clusterapi.gateway.access.SelfReviews;
import io.clusterapi.gateway.installation.InstallationKinds;
import io.clusterapi.gateway.routing.SocketWatch;
import io.clusterapi.http.WholeAnswer;
import io.clusterapi.http.protocol.Discovery;
import io.clusterapi.http.protocol.OpenApi;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.parsetools.RecordParser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Sends requests to a gateway under test, header by header as a client does. */
final class GatewayClient implements AutoCloseable {
  /** Member of {@code capi:admins}. */
  static final String ADMIN = "Bearer admin-token-00001";

  static final String EDITOR = "Bearer editing-token-001";
  static final String VIEWER = "Bearer viewer-token-0001";
  static final String FLUX = "Bearer flux-token-000001";

  static final OpenApi OPEN_API = describeAllKinds();
  static final DescribedAnswers DESCRIBED = new DescribedAnswers(OPEN_API.whole());

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient client;
  private final WebSocketClient sockets;
  private final String url;

  record Reply(int code, Buffer bytes, HttpClientResponse response) {
    JsonNode body() {
      return json(bytes);
    }

    String message() {
      return body().path("message").asText();
    }
  }

  GatewayClient(GatewayServer gateway) {
    this(gateway.url(), new HttpClientOptions());
  }

  private GatewayClient(String url, HttpClientOptions options) {
    this.url = url;
    this.client =
        vertx.createHttpClient(options.setSsl(true).setTrustAll(true).setVerifyHost(false));
    this.sockets =
        vertx.createWebSocketClient(
            new WebSocketClientOptions()
                .setSsl(true)
                .setTrustAll(true)
                .setVerifyHost(false)
                .setKeyCertOptions(options.getKeyCertOptions()));
  }

  /** One that shows a certificate: {@code NAME.crt} and {@code NAME.key} of a folder. */
  static GatewayClient showing(String url, Path folder, String name) {
    return new GatewayClient(
        url,
        new HttpClientOptions()
            .setKeyCertOptions(
                new PemKeyCertOptions()
                    .setCertPath(folder.resolve(name + ".crt").toString())
                    .setKeyPath(folder.resolve(name + ".key").toString())));
  }

  /** One that sends all requests on one connection, as the host's API server does. */
  static GatewayClient overHttp2(String url) {
    return new GatewayClient(
        url, new HttpClientOptions().setUseAlpn(true).setProtocolVersion(HttpVersion.HTTP_2));
  }

  /** Sends a read, and cancels it before its answer. */
  void cancelUnanswered(String path) {
    client
        .request(options("GET", path, ADMIN))
        .compose(request ->
            request
                .exceptionHandler(_ -> {})
                .end()
                .map(_ -> {
                  request.response().onSuccess(early -> early.exceptionHandler(_ -> {}));
                  return request.reset();
                }))
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  /** Opens a watch and cancels it. Returns the connection that carried it. */
  HttpConnection cancelWatch(String path, String authorization) {
    return client
        .request(options("GET", path, authorization))
        .compose(request -> request.exceptionHandler(_ -> {}).send())
        .map(answer -> {
          answer.exceptionHandler(_ -> {});
          answer.request().reset();
          return answer.request().connection();
        })
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  /**
   * Sends a request, and checks its answer against the OpenAPI document.
   *
   * @param authorization null for none
   * @param body null for none
   * @param headers names and values in turn; a name may come again
   */
  Reply send(String method, String path, String authorization, String body, String... headers) {
    Reply reply =
        WholeAnswer.of(
                client,
                options(method, path, authorization, headers),
                body == null ? null : Buffer.buffer(body))
            .map(answer -> new Reply(answer.code(), answer.body(), answer.response()))
            .toCompletionStage()
            .toCompletableFuture()
            .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
            .join();
    checkDescribed(reply.response(), reply.bytes());
    return reply;
  }

  /** Sends HEAD, which the OpenAPI document leaves out. */
  WholeAnswer head(String path, String authorization) {
    return WholeAnswer.of(client, options("HEAD", path, authorization), null)
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  private static OpenApi describeAllKinds() {
    List<Kind> kinds = Stream.concat(Kinds.all().stream(), InstallationKinds.ALL.stream()).toList();
    Discovery discovery = new Discovery(kinds).addEvents();
    SelfReviews.describe(discovery);
    return new OpenApi(kinds, discovery, _ -> true);
  }

  static void checkDescribed(HttpClientResponse response, Buffer body) {
    DESCRIBED.check(
        new DescribedAnswers.Exchange(
            response.request().getMethod().name(),
            response.request().getURI(),
            response.request().headers().get("Accept"),
            response.statusCode(),
            response.getHeader("Content-Type"),
            response.headers().contains("Content-Encoding") ? "" : body.toString()));
  }

  Reply get(String path, String... headers) {
    return send("GET", path, ADMIN, null, headers);
  }

  Reply post(String path, String body) {
    return send("POST", path, ADMIN, body);
  }

  /** The lines of a watch, as they come. */
  List<JsonNode> watch(String path, String... headers) {
    List<JsonNode> lines = new CopyOnWriteArrayList<>();
    client
        .request(options("GET", path, ADMIN, headers))
        .compose(request -> request.send())
        .onSuccess(answer ->
            answer.handler(RecordParser.newDelimited("\n", line -> lines.add(json(line)))))
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
    return lines;
  }

  /** Sends a read, and leaves the body of its answer unread. */
  HttpClientResponse openPaused(String path, String authorization) {
    return client
        .request(options("GET", path, authorization))
        .compose(request -> request.send().map(HttpClientResponse::pause))
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  /** Opens a watch, and returns its end. That fails if the stream is cut. */
  CompletableFuture<Buffer> openWatch(String path) {
    return openWatch(path, ADMIN);
  }

  CompletableFuture<Buffer> openWatch(String path, String authorization, String... headers) {
    CompletableFuture<Buffer> end = new CompletableFuture<>();
    client
        .request(options("GET", path, authorization, headers))
        .compose(request ->
            request
                .send()
                .onSuccess(response ->
                    response.body().onSuccess(end::complete).onFailure(end::completeExceptionally)))
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
    return end;
  }

  /** Watches by WebSocket as a dashboard does, and returns the messages as they come. */
  List<JsonNode> watchBySocket(String path, String authorization, String origin) {
    return watchBySocket(path, authorization, origin, () -> {});
  }

  List<JsonNode> watchBySocket(String path, String authorization, String origin, Runnable onClose) {
    RequestOptions plain = options("GET", path, authorization, "Origin", origin);
    WebSocketConnectOptions options =
        new WebSocketConnectOptions().setAbsoluteURI(url.replace("https", "wss") + path);
    options.setHeaders(plain.getHeaders()).addSubProtocol(SocketWatch.PROTOCOL);
    List<JsonNode> messages = new CopyOnWriteArrayList<>();
    sockets
        .webSocket()
        .closeHandler(_ -> onClose.run())
        .textMessageHandler(text -> messages.add(json(Buffer.buffer(text))))
        .connect(options)
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
    return messages;
  }

  private RequestOptions options(
      String method, String path, String authorization, String... headers) {
    RequestOptions options =
        new RequestOptions()
            .setMethod(HttpMethod.valueOf(method))
            .setAbsoluteURI(url + path)
            .setHeaders(MultiMap.caseInsensitiveMultiMap());
    if (authorization != null) {
      options.putHeader("Authorization", authorization);
    }
    for (int i = 0; i < headers.length; i += 2) {
      options.addHeader(headers[i], headers[i + 1]);
    }
    if (Optional.ofNullable(options.getHeaders().get("Content-Type")).isEmpty()) {
      options.putHeader("Content-Type", "application/json");
    }
    return options;
  }

  private static JsonNode json(Buffer buffer) {
    try {
      return Mapper.json().readTree(buffer.getBytes());
    } catch (IOException e) {
      throw new AssertionError("not JSON: " + buffer, e);
    }
  }

  @Override
  public void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }
}
