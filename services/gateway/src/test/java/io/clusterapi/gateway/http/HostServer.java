package io.clusterapi.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.host.HostSettings;
import io.clusterapi.http.WholeAnswer;
import io.clusterapi.http.serving.ApiServer;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.httpproxy.HttpProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The API server of a host cluster, as far as the gateway asks it. Secrets, ConfigMaps and
 * Namespaces are in a store; other objects are served as the test gives them.
 */
final class HostServer implements AutoCloseable {
  private final Vertx vertx = Vertx.vertx();
  private final ApiServer objects = new ApiServer(Kinds.ownedBy(Owner.CONTROLPLANE));
  private final HttpClient client = vertx.createHttpClient();
  private final HttpProxy proxy;
  private final HttpServer server;
  private final Path folder;
  private final Map<String, List<HttpServerResponse>> watchers = new ConcurrentHashMap<>();

  /** Objects that the test has given, by their path. */
  private final Map<String, ObjectNode> given = new ConcurrentHashMap<>();

  private int version = 1;

  /** What is allowed: {@code USER VERB RESOURCE NAMESPACE} or {@code USER VERB PATH}. */
  final Set<String> allowed = ConcurrentHashMap.newKeySet();

  /** Users by their token. */
  final Map<String, String> tokens = new ConcurrentHashMap<>();

  /** Specs of the SubjectAccessReviews there were. */
  final List<JsonNode> reviewed = new CopyOnWriteArrayList<>();

  /** The Accept header of the last request, by {@code list PATH} or {@code watch PATH}. */
  final Map<String, String> accepted = new ConcurrentHashMap<>();

  /** If not empty, the gateway's writes of stored objects get a 403 with this message. */
  volatile String refusal = "";

  /** Reviews are answered with 500. */
  volatile boolean confused;

  HostServer(Path folder) {
    this.folder = folder;
    URI url = URI.create(objects.url());
    proxy = HttpProxy.reverseProxy(client).origin(url.getPort(), url.getHost());
    server =
        vertx
            .createHttpServer()
            .requestHandler(this::handle)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join();
    try {
      Files.writeString(folder.resolve("host.token"), ApiServer.TOKEN);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What the API server of a cluster says of itself. */
  static ObjectNode trust(Path clients, Path proxies) throws IOException {
    ObjectNode map = Mapper.json().createObjectNode().put("apiVersion", "v1");
    map.put("kind", "ConfigMap")
        .putObject("metadata")
        .put("name", "extension-apiserver-authentication");
    map.putObject("data")
        .put("client-ca-file", Files.readString(clients))
        .put("requestheader-client-ca-file", Files.readString(proxies))
        .put("requestheader-allowed-names", "[\"front-proxy-client\"]")
        .put("requestheader-username-headers", "[\"X-Remote-User\"]")
        .put("requestheader-uid-headers", "[\"X-Remote-Uid\"]")
        .put("requestheader-group-headers", "[\"X-Remote-Group\"]")
        .put("requestheader-extra-headers-prefix", "[\"X-Remote-Extra-\"]");
    return map;
  }

  /** Makes or replaces its ConfigMap. */
  void trusts(ObjectNode configMap) {
    String collection = "/api/v1/namespaces/kube-system/configmaps";
    if (send("POST", collection, configMap.toString()).code() == 409) {
      send("PUT", collection + "/extension-apiserver-authentication", configMap.toString());
    }
  }

  HostSettings settings() {
    return new HostSettings(
        URI.create("http://127.0.0.1:" + server.actualPort()),
        folder.resolve("host.token"),
        folder.resolve("unused"));
  }

  private void handle(HttpServerRequest request) {
    accepted.put(
        (request.getParam("watch") == null ? "list " : "watch ") + request.path(),
        String.valueOf(request.getHeader("Accept")));
    if (request.getHeader("Upgrade") != null
        && request.getHeader("Upgrade").equalsIgnoreCase("websocket")) {
      // The client then watches by plain HTTP.
      request.response().putHeader("Connection", "close").end();
    } else if (request.path().endsWith("reviews")) {
      request.body().onSuccess(body -> review(request, json(body)));
    } else if (request.path().equals("/api/v1")) {
      request
          .response()
          .end(
              "{\"resources\": [{\"name\": \"configmaps\", \"kind\": \"ConfigMap\", \"namespaced\": true}]}");
    } else if (request.path().startsWith("/apis/") || request.path().contains("/resourcequotas")) {
      request.body().onSuccess(body -> serveGiven(request, body));
    } else if (!refusal.isEmpty() && !request.method().equals(HttpMethod.GET)) {
      request.response().setStatusCode(403).end("{\"message\": \"%s\"}".formatted(refusal));
    } else {
      request.headers().set("X-Remote-User", "gateway");
      proxy.handle(request);
    }
  }

  private void review(HttpServerRequest request, ObjectNode review) {
    if (confused) {
      request.response().setStatusCode(500).end("{\"message\": \"etcd is away\"}");
      return;
    }
    JsonNode spec = review.path("spec");
    ObjectNode status = review.putObject("status");
    if (review.path("kind").asText().equals("TokenReview")) {
      String user = tokens.get(spec.path("token").asText());
      status.put("authenticated", user != null);
      if (user != null) {
        status.putObject("user").put("username", user).put("uid", "7").putArray("groups").add("t");
      }
    } else {
      reviewed.add(spec);
      JsonNode resource = spec.path("resourceAttributes");
      JsonNode path = spec.path("nonResourceAttributes");
      String question =
          spec.path("user").asText()
              + " "
              + (resource.isObject()
                  ? resource.path("verb").asText()
                      + " "
                      + resource.path("resource").asText()
                      + " "
                      + resource.path("namespace").asText()
                  : path.path("verb").asText() + " " + path.path("path").asText());
      boolean yes = allowed.contains(question);
      status.put("allowed", yes).put("reason", yes ? "" : "no RoleBinding");
    }
    request.response().setStatusCode(201).end(Buffer.buffer(Mapper.toBytes(review)));
  }

  private synchronized void serveGiven(HttpServerRequest request, Buffer body) {
    String path = request.path().replaceFirst("/status$", "");
    HttpServerResponse response = request.response();
    if (request.method().equals(HttpMethod.PUT)) {
      boolean current =
          json(body)
              .at("/metadata/resourceVersion")
              .equals(given.get(path).at("/metadata/resourceVersion"));
      if (current) {
        put(path, json(body));
      }
      response.setStatusCode(current ? 200 : 409).end("{}");
    } else if (request.method().equals(HttpMethod.POST)) {
      String created = path + "/" + json(body).at("/metadata/name").asText();
      boolean free = !given.containsKey(created);
      if (free) {
        put(created, json(body));
      }
      response.setStatusCode(free ? 201 : 409).end("{}");
    } else if (given.containsKey(path)) {
      response.end(given.get(path).toString());
    } else if (request.getParam("watch") != null) {
      response.setChunked(true).writeHead();
      watchers.computeIfAbsent(path, _ -> new ArrayList<>()).add(response);
      list(path).forEach(object -> response.write(event("ADDED", object)));
    } else if (request.getParam("limit") != null) {
      ObjectNode list = Mapper.json().createObjectNode();
      list.putObject("metadata").put("resourceVersion", Integer.toString(version));
      list.putArray("items").addAll(list(path));
      if (list(path).isEmpty()
          && request.getHeader("Accept") != null
          && request.getHeader("Accept").contains("PartialObjectMetadata")) {
        // As a real API server does.
        list.putNull("items");
      }
      response.end(list.toString());
    } else {
      response.setStatusCode(404).end("{}");
    }
  }

  private List<ObjectNode> list(String collection) {
    return given.entrySet().stream()
        .filter(entry -> collectionOf(entry.getKey()).equals(collection))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** The path of all objects of the same kind, in all namespaces. */
  private static String collectionOf(String path) {
    return path.substring(0, path.lastIndexOf('/')).replaceFirst("/namespaces/[^/]+/", "/");
  }

  private static String event(String type, JsonNode object) {
    return "{\"type\": \"%s\", \"object\": %s}\n".formatted(type, object);
  }

  /** Creates or replaces the object at a path. */
  synchronized void put(String path, ObjectNode object) {
    object.put("apiVersion", "test/v1").put("kind", "Given");
    object
        .withObject("/metadata")
        .put("name", path.substring(path.lastIndexOf('/') + 1))
        .put("resourceVersion", Integer.toString(++version));
    given.put(path, object);
    watchers
        .getOrDefault(collectionOf(path), List.of())
        .forEach(watcher -> watcher.write(event("MODIFIED", object)));
  }

  JsonNode get(String path) {
    return given.get(path);
  }

  /** Creates or replaces a CustomResourceDefinition. */
  void define(String name, String servedVersion) {
    ObjectNode definition = Mapper.json().createObjectNode();
    definition
        .putObject("spec")
        .putArray("versions")
        .addObject()
        .put("name", servedVersion)
        .put("served", true);
    put("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + name, definition);
  }

  /** Sends a request of somebody who may do everything. */
  GatewayClient.Reply send(String method, String path, String body) {
    return WholeAnswer.of(
            client,
            new RequestOptions()
                .setMethod(HttpMethod.valueOf(method))
                .setAbsoluteURI(objects.url() + path)
                .putHeader("Authorization", "Bearer " + ApiServer.TOKEN)
                .putHeader("X-Remote-User", "somebody")
                .putHeader("Content-Type", "application/json"),
            body == null ? null : Buffer.buffer(body))
        .map(answer -> new GatewayClient.Reply(answer.code(), answer.body(), answer.response()))
        .toCompletionStage()
        .toCompletableFuture()
        .join();
  }

  private static ObjectNode json(Buffer body) {
    try {
      return (ObjectNode) Mapper.json().readTree(body.getBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    objects.close();
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }
}
