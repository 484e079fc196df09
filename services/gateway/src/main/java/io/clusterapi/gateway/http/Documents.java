package io.clusterapi.gateway.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.SelfReviews;
import io.clusterapi.gateway.api.Failures;
import io.clusterapi.gateway.api.Host;
import io.clusterapi.gateway.installation.InstallationKinds;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Discovery;
import io.clusterapi.http.protocol.Discovery.Aggregated;
import io.clusterapi.http.protocol.OpenApi;
import io.clusterapi.http.protocol.OpenApiV2;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.LeftVersions;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** Discovery, version and OpenAPI: the documents that a client reads before any object. */
final class Documents {
  /** Reported as Kubernetes' version: clients decide by it which features to use. */
  private static final String KUBERNETES = "v1.35.0";

  /** Stands for the document of all groups and versions, at {@code /openapi}. */
  private static final String WHOLE = "";

  private static final String VERSION_2 = "v2";
  private static final String VERSION_2_PROTOBUF = "v2 protobuf";

  private final Vertx vertx;
  private final OpenApi openApi;
  private final Discovery discovery;
  private final String hash;
  private final Map<String, Buffer> built = new ConcurrentHashMap<>();

  private Documents(Vertx vertx, List<Kind> kinds, Discovery discovery) {
    this.vertx = vertx;
    this.openApi = new OpenApi(kinds, discovery, _ -> true);
    this.discovery = discovery;
    this.hash = openApi.hash();
  }

  /** The documents for the gateway's own address. */
  static Documents all(Vertx vertx, Owners owners, Host host) {
    List<Kind> kinds = served(owners).filter(kind -> !host.keeps(kind)).toList();
    Discovery discovery = new Discovery(kinds).addEvents();
    SelfReviews.describe(discovery);
    return new Documents(vertx, kinds, discovery);
  }

  /**
   * The documents for the host's API server, with only the groups that it passes on. It merges the
   * documents of all its servers, so a description of Secrets here would replace its own.
   *
   * <p>A version without kinds would fail the discovery of the whole host. So such a version lists
   * the kinds of services that are not configured, as read-only. The host's controllers skip them,
   * because they cannot be deleted.
   */
  static Documents aggregated(Vertx vertx, Owners owners, Set<String> groups) {
    LeftVersions left = LeftVersions.ofProcess();
    List<Kind> kinds = passedOn(served(owners), groups, left);
    Discovery discovery = new Discovery(kinds);
    Set<String> served = Set.copyOf(discovery.groupVersions());
    // Leaves out our infrastructure kinds that a foreign provider replaces. The host's discovery
    // would otherwise list two kinds of the same name.
    Stream<Kind> own =
        Kinds.all().stream()
            .filter(kind -> !(left.displaces(kind) && kind.group().equals(Groups.INFRASTRUCTURE)));
    List<Kind> described = new ArrayList<>(kinds);
    for (Kind kind : passedOn(own, groups, left)) {
      for (String version : kind.servedVersions()) {
        if (!served.contains("apis/" + kind.apiVersion(version))) {
          discovery.addReadable(kind, version);
          described.add(kind);
        }
      }
    }
    return new Documents(vertx, described, discovery);
  }

  /** The kinds of the groups, each with only the versions that the host passes on. */
  private static List<Kind> passedOn(Stream<Kind> kinds, Set<String> groups, LeftVersions left) {
    return kinds
        .filter(kind -> groups.contains(kind.group()))
        .map(kind -> kind.withVersions(version -> !left.contains(kind.apiVersion(version))))
        .filter(kind -> !kind.servedVersions().isEmpty())
        .toList();
  }

  private static Stream<Kind> served(Owners owners) {
    return Stream.concat(
        Kinds.all().stream().filter(owners::present), InstallationKinds.ALL.stream());
  }

  OpenApi openApi() {
    return openApi;
  }

  Discovery discovery() {
    return discovery;
  }

  /** Answers a request for a document; returns false if the path names none. */
  boolean answer(HttpServerRequest request) {
    String path = request.path();
    if (path.length() > 1 && path.endsWith("/")) {
      path = path.substring(0, path.length() - 1);
    }
    Optional<Aggregated> aggregated = Aggregated.wanted(request.getHeader("Accept"));
    String[] parts = path.substring(1).split("/");
    switch (path) {
      case "/api":
        send(
            request,
            aggregated,
            aggregated
                .map(form -> discovery.aggregated(form, true))
                .orElseGet(discovery::coreVersions));
        return true;
      case "/apis":
        send(
            request,
            aggregated,
            aggregated
                .map(form -> discovery.aggregated(form, false))
                .orElseGet(discovery::groupList));
        return true;
      case "/version":
        send(request, Optional.empty(), version());
        return true;
      case "/openapi":
        answerOpenApi(request, WHOLE, "application/json");
        return true;
      case "/openapi/v2":
        answerOpenApiV2(request);
        return true;
      case "/openapi/v3":
        send(request, Optional.empty(), openApi.index(hash));
        return true;
      default:
        break;
    }
    if (path.startsWith("/openapi/v3/")) {
      answerOpenApi(request, path.substring("/openapi/v3/".length()), "application/json");
      return true;
    }
    Optional<ObjectNode> found = Optional.empty();
    if (parts.length == 2 && parts[0].equals("api")) {
      found = discovery.resources("", parts[1]);
    } else if (parts.length == 2 && parts[0].equals("apis")) {
      found = discovery.group(parts[1]);
    } else if (parts.length == 3 && parts[0].equals("apis")) {
      found = discovery.resources(parts[1], parts[2]);
    } else {
      return false;
    }
    send(request, Optional.empty(), found.orElseThrow(ApiFailure::noSuchResource));
    return true;
  }

  private static void send(HttpServerRequest request, Optional<Aggregated> form, ObjectNode body) {
    byte[] document = Mapper.toBytes(body);
    CRC32 crc = new CRC32();
    crc.update(document);
    HttpServerResponse response = request.response();
    response.putHeader("Vary", "Accept").putHeader("Cache-Control", "no-cache, private");
    if (!answerIfCached(request, Long.toHexString(crc.getValue()))) {
      response
          .putHeader("Content-Type", form.map(Aggregated::contentType).orElse("application/json"))
          .end(Buffer.buffer(document));
    }
  }

  /**
   * Sets the ETag, and answers 304 to a client that has the document. The host's API server asks
   * for each group every minute.
   */
  private static boolean answerIfCached(HttpServerRequest request, String tag) {
    String quoted = "\"" + tag + "\"";
    request.response().putHeader("ETag", quoted);
    if (!quoted.equals(request.getHeader("If-None-Match"))) {
      return false;
    }
    request.response().setStatusCode(304).end();
    return true;
  }

  private void answerOpenApiV2(HttpServerRequest request) {
    boolean protobuf = OpenApiV2.wantsProtobuf(request.getHeader("Accept"));
    answerOpenApi(
        request,
        protobuf ? VERSION_2_PROTOBUF : VERSION_2,
        protobuf ? OpenApiV2.PROTOBUF_TYPE : "application/json");
  }

  /** A document takes up to 100 ms to build, so it is built once, off the event loop. */
  private void answerOpenApi(HttpServerRequest request, String name, String type) {
    Buffer known = built.get(name);
    Future<Buffer> document =
        known != null
            ? Future.succeededFuture(known)
            : vertx.executeBlocking(
                () -> built.computeIfAbsent(name, any -> Buffer.buffer(build(any))), false);
    document
        .onSuccess(buffer -> sendOpenApi(request, type, buffer))
        .onFailure(failure -> Failures.answer(request, failure));
  }

  private void sendOpenApi(HttpServerRequest request, String type, Buffer document) {
    HttpServerResponse response = request.response();
    response.putHeader("Vary", "Accept");
    if (hash.equals(request.getParam("hash"))) {
      // The address names the contents: a client may keep it for good.
      response.putHeader("Cache-Control", "public, immutable");
    }
    // The same contents in another form are another document.
    if (!answerIfCached(request, hash + "-" + Integer.toHexString(type.hashCode()))) {
      response.putHeader("Content-Type", type).end(document);
    }
  }

  private byte[] build(String name) {
    return switch (name) {
      case WHOLE -> Mapper.toBytes(openApi.whole());
      case VERSION_2 -> Mapper.toBytes(openApi.version2());
      case VERSION_2_PROTOBUF -> OpenApiV2.protobuf(openApi.version2());
      default -> Mapper.toBytes(openApi.of(name));
    };
  }

  private static ObjectNode version() {
    ObjectNode version = JsonNodeFactory.instance.objectNode();
    version.put("major", "1").put("minor", "35").put("gitVersion", KUBERNETES);
    version.put("gitCommit", "").put("gitTreeState", "clean").put("buildDate", "");
    version.put("goVersion", "").put("compiler", "java").put("platform", "jvm");
    return version;
  }
}
