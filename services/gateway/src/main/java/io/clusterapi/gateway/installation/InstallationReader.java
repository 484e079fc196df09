package io.clusterapi.gateway.installation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.OpenWatches;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.FieldSelector;
import io.clusterapi.http.protocol.LabelSelector;
import io.clusterapi.http.protocol.ListOptions;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.Representation.Shape;
import io.clusterapi.http.protocol.ResponseWriter;
import io.clusterapi.http.protocol.Tables;
import io.clusterapi.http.protocol.Tables.IncludeObject;
import io.clusterapi.http.protocol.WatchConnection;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Answers get, list and watch of {@link InstallationKinds}. */
public final class InstallationReader {
  private static final long WATCH_SECONDS = 45 * 60;

  private final Vertx vertx;
  private final Installation installation;
  private final OpenWatches openWatches;
  private final Clock clock;

  /**
   * @param kinds the served kinds
   * @param version the project's version
   */
  public InstallationReader(
      Vertx vertx, Collection<Kind> kinds, String version, OpenWatches openWatches, Clock clock) {
    this.openWatches = openWatches;
    this.vertx = vertx;
    this.installation = new Installation(kinds, version, clock.instant());
    this.clock = clock;
  }

  /** The installation kind that a path names, if any. */
  public static Optional<Kind> find(ApiPath path) {
    return InstallationKinds.ALL.stream()
        .filter(kind -> kind.group().equals(path.group()) && kind.plural().equals(path.resource()))
        .filter(kind -> kind.serves(path.version()))
        .findFirst();
  }

  /**
   * Answers a request.
   *
   * @return fails with {@link ApiFailure}: 405 for a write, 404 for an unknown object
   */
  public Future<Void> answer(
      HttpServerRequest request, Kind kind, ApiPath path, Map<String, String> query) {
    if (!request.method().name().equals("GET")) {
      throw ApiFailure.methodNotAllowed(
          "%s are read-only: they show which services are installed"
              .formatted(kind.resourceName()));
    }
    if (!path.subresource().isEmpty() || (path.namespace().isPresent() && !kind.namespaced())) {
      throw ApiFailure.noSuchResource(path, List.of());
    }
    Representation representation = Representation.negotiate(request.getHeader("Accept"));
    LabelSelector labels = LabelSelector.parse(query.get("labelSelector"));
    FieldSelector fields = FieldSelector.parse(kind, query.get("fieldSelector"));
    boolean watch = ListOptions.watch(query);
    if (path.collection() || watch) {
      ListOptions.check(query);
    }
    if (watch) {
      WatchConnection.prepare(request);
    }
    return vertx
        .executeBlocking(
            () ->
                installation.objects(kind).stream()
                    .filter(labels::matches)
                    .filter(fields::matches)
                    .filter(object -> matchesPath(path, object))
                    .toList(),
            false)
        .map(found -> {
          if (watch) {
            watch(request, new Shaping(kind, path, query, representation), found);
            return null;
          }
          if (!path.collection() && found.isEmpty()) {
            throw ApiFailure.notFound(kind, path.name());
          }
          Shaping shaping = new Shaping(kind, path, query, representation);
          ObjectNode body =
              path.collection() ? shaping.list(found) : shaping.single(found.getFirst());
          ResponseWriter.write(vertx, request.response(), representation, 200, body, List.of());
          return null;
        });
  }

  /** Brings the items of a list into the shape that a request asks for. A Status has no items. */
  public ObjectNode shapeList(
      Kind kind,
      ApiPath path,
      Map<String, String> query,
      Representation representation,
      ObjectNode list) {
    ObjectNode shaped =
        new Shaping(kind, path, query, representation)
            .list(list.path("items").valueStream().map(ObjectNode.class::cast).toList());
    // Without a version from the owner, a watch must start from the current objects.
    shaped.putObject("metadata").put("resourceVersion", "0");
    if (list.has("items")) {
      shaped.set("metadata", list.get("metadata"));
    }
    return shaped;
  }

  private static boolean matchesPath(ApiPath path, ObjectNode object) {
    JsonNode metadata = object.path("metadata");
    return (path.namespace().isEmpty()
            || path.namespace().get().equals(metadata.path("namespace").asText()))
        && (path.collection() || path.name().equals(metadata.path("name").asText()));
  }

  /** The objects never change while a gateway runs. A watch sends them and then stays silent. */
  private void watch(HttpServerRequest request, Shaping shaping, List<ObjectNode> found) {
    Map<String, String> query = shaping.query;
    long seconds = parseTimeout(query.get("timeoutSeconds"));
    HttpServerResponse response = request.response();
    response.putHeader("Content-Type", shaping.representation.contentType());
    response.putHeader("Cache-Control", "no-cache, private");
    response.setChunked(true).writeHead();
    String from = query.getOrDefault("resourceVersion", "");
    boolean initialEvents = ListOptions.flag(query, "sendInitialEvents");
    boolean fresh = from.isEmpty() || from.equals("0");
    if (!fresh && !from.equals(installation.resourceVersion())) {
      response.write(
          shaping.event(
              "ERROR",
              ApiFailure.expired(
                      "the installed services have changed since this resourceVersion: list the services"
                          + " again, and restart the watch")
                  .status()));
      response.end();
      return;
    }
    if (initialEvents || (fresh && !query.containsKey("sendInitialEvents"))) {
      found.forEach(object -> response.write(shaping.event("ADDED", shaping.single(object))));
    }
    if (initialEvents && ListOptions.flag(query, "allowWatchBookmarks")) {
      response.write(shaping.event("BOOKMARK", shaping.bookmark()));
    }
    Supplier<Future<?>> end = () -> response.ended() ? Future.succeededFuture() : response.end();
    Runnable forget = openWatches.register(response, end);
    long timer = vertx.setTimer(seconds * 1_000, _ -> end.get().onComplete(_ -> forget.run()));
    response.closeHandler(_ -> {
      vertx.cancelTimer(timer);
      forget.run();
    });
  }

  private static long parseTimeout(String timeout) {
    try {
      long seconds = timeout == null ? 0 : Long.parseLong(timeout);
      return seconds > 0 ? Math.min(seconds, WATCH_SECONDS) : WATCH_SECONDS;
    } catch (NumberFormatException _) {
      throw ApiFailure.badRequest("timeoutSeconds: expected a number, found " + timeout);
    }
  }

  /** Brings objects into the version and shape that a request asks for. */
  private final class Shaping {
    private final Kind kind;
    private final ApiPath path;
    private final Map<String, String> query;
    private final Representation representation;

    Shaping(Kind kind, ApiPath path, Map<String, String> query, Representation representation) {
      this.kind = kind;
      this.path = path;
      this.query = query;
      this.representation = representation;
    }

    ObjectNode single(ObjectNode object) {
      return switch (representation.shape()) {
        case OBJECT -> object;
        case METADATA -> Tables.metadataOnly(object);
        case TABLE -> table(List.of(object));
      };
    }

    ObjectNode list(List<ObjectNode> found) {
      if (representation.shape() == Shape.TABLE) {
        return table(found);
      }
      boolean partial = representation.shape() == Shape.METADATA;
      ObjectNode list = JsonNodeFactory.instance.objectNode();
      list.put("kind", partial ? "PartialObjectMetadataList" : kind.listKind());
      list.put("apiVersion", partial ? "meta.k8s.io/v1" : path.apiVersion());
      list.set("metadata", metadata());
      ArrayNode items = list.putArray("items");
      found.forEach(object -> items.add(single(object)));
      return list;
    }

    ObjectNode bookmark() {
      ObjectNode last = JsonNodeFactory.instance.objectNode();
      last.put("kind", kind.kind()).put("apiVersion", path.apiVersion());
      ObjectNode metadata = metadata();
      metadata.putNull("creationTimestamp");
      metadata.putObject("annotations").put("k8s.io/initial-events-end", "true");
      last.set("metadata", metadata);
      return representation.shape() == Shape.TABLE ? table(List.of()) : single(last);
    }

    Buffer event(String type, ObjectNode object) {
      ObjectNode event = JsonNodeFactory.instance.objectNode();
      event.put("type", type).set("object", object);
      return representation.yaml()
          ? Buffer.buffer("---\n" + Mapper.toYaml(event))
          : Buffer.buffer(Mapper.toBytes(event)).appendByte((byte) '\n');
    }

    private ObjectNode table(List<ObjectNode> found) {
      return Tables.table(
          kind,
          found,
          found,
          metadata(),
          IncludeObject.parse(query.get("includeObject")),
          clock.instant());
    }

    private ObjectNode metadata() {
      return JsonNodeFactory.instance
          .objectNode()
          .put("resourceVersion", installation.resourceVersion());
    }
  }
}
