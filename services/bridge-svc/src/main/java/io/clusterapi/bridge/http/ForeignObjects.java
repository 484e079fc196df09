package io.clusterapi.bridge.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.bridge.host.HostCache;
import io.clusterapi.bridge.host.HostCalls;
import io.clusterapi.bridge.host.HostCalls.Reply;
import io.clusterapi.bridge.planning.Contract;
import io.clusterapi.bridge.planning.Definition;
import io.clusterapi.bridge.planning.ObjectName;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.RequestBody;
import io.clusterapi.http.protocol.ResponseWriter;
import io.clusterapi.http.serving.ExtraResource;
import io.clusterapi.model.ForeignKinds;
import io.clusterapi.model.Mapper;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import jakarta.enterprise.context.ApplicationScoped;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Passes the services' reads, patches and deletions of foreign objects on to the host. It serves
 * only kinds that follow a contract. Its paths have the kind in place of the plural.
 */
@ApplicationScoped
class ForeignObjects implements ExtraResource {
  private static final long MAX_BODY = 3 * 1024 * 1024;
  private static final String APPLY_PATCH = "application/apply-patch+yaml";
  private static final Set<String> METHODS = Set.of("GET", "PATCH", "DELETE");

  private final Vertx vertx;
  private final HostCache cache;
  private final HostCalls calls;

  ForeignObjects(Vertx vertx, HostCache cache, HostCalls calls) {
    this.vertx = vertx;
    this.cache = cache;
    this.calls = calls;
  }

  @Override
  public boolean serves(ApiPath path) {
    return path.namespace().isPresent()
        && path.subresource().isEmpty()
        && ForeignKinds.isForeign(path.group(), path.resource());
  }

  @Override
  public void handle(Request request) {
    HttpServerRequest http = request.http();
    ApiPath path = request.path();
    String method = http.method().name();
    if (!METHODS.contains(method) || (path.collection() && !method.equals("GET"))) {
      throw ApiFailure.methodNotAllowed(
          "bridge-svc supports only get, apply and delete of single objects");
    }
    ObjectName name =
        new ObjectName(path.group(), path.resource(), path.namespace().orElseThrow(), path.name());
    // Not 404: the object may exist, and an administrator may yet install its provider.
    Definition kind =
        cache
            .definition(name.group(), name.kind())
            .orElseThrow(() -> unavailable(cache.find(name).message()));
    String version =
        path.version().equals(ForeignKinds.CONTRACT_VERSION) ? kind.version() : path.version();
    String patchType =
        ServiceClient.MERGE_PATCH.equals(http.getHeader("Content-Type"))
            ? ServiceClient.MERGE_PATCH
            : APPLY_PATCH;
    Contract contract =
        cache
            .findContract(name, version)
            .orElseThrow(() ->
                unavailable(
                    ("the CustomResourceDefinition of %s has no Cluster API contract"
                            + " label for version %s; use version %s")
                        .formatted(name.groupKind(), path.version(), kind.version())));
    String target =
        "/apis/%s/namespaces/%s/%s%s%s"
            .formatted(
                path.group() + "/" + version,
                encode(name.namespace()),
                kind.plural(),
                path.collection() ? "" : "/" + encode(name.name()),
                http.query() == null ? "" : "?" + http.query());
    Context context = vertx.getOrCreateContext();
    readBody(http, patchType)
        .compose(body ->
            Future.fromCompletionStage(
                calls
                    .send(method, target, method.equals("PATCH") ? patchType : HostCalls.JSON, body)
                    .onFailure()
                    .transform(_ -> unavailable("the host cluster does not answer"))
                    .subscribeAsCompletionStage(),
                context))
        .map(reply -> readAnswer(reply, contract))
        .onSuccess(body ->
            ResponseWriter.write(vertx, http.response(), Representation.JSON, 200, body, List.of()))
        .onFailure(failure ->
            ResponseWriter.failure(
                http.response(), Representation.JSON, request.explain().apply(failure)));
  }

  /** The host's client sends a method other than GET only with a body. */
  private static Future<ObjectNode> readBody(HttpServerRequest http, String patchType) {
    return switch (http.method().name()) {
      case "PATCH" ->
          RequestBody.read(http, MAX_BODY)
              .map(body ->
                  patchType.equals(APPLY_PATCH)
                      ? Bodies.single(body)
                      : (ObjectNode) Bodies.json(body));
      case "DELETE" ->
          Future.succeededFuture(
              Mapper.json()
                  .createObjectNode()
                  .put("apiVersion", "v1")
                  .put("kind", "DeleteOptions"));
      default -> Future.succeededFuture();
    };
  }

  private static ObjectNode readAnswer(Reply reply, Contract contract) {
    if (reply.ok() && reply.body() instanceof ObjectNode object) {
      if (object.path("kind").asText().endsWith("Template")) {
        object
            .withObject("/metadata/annotations")
            .put(ForeignKinds.CONTRACT_ANNOTATION, contract.name().toLowerCase(Locale.ROOT));
      }
      return object;
    }
    // An apply that does not fit the schema is answered with the value, which may be secret.
    String message =
        "the host cluster rejected the request: "
            + reply.message().replaceFirst("(?s), got .*", "");
    // Kubernetes gives RBAC and admission the same code and reason. Only its words differ.
    boolean lacksRight = reply.code() == 403 && message.contains("is forbidden: User");
    throw lacksRight || !Set.of(400, 403, 404, 422).contains(reply.code())
        ? unavailable(message)
        : ApiFailure.of(reply.code(), reply.body().path("reason").asText(), message);
  }

  private static ApiFailure unavailable(String message) {
    return ApiFailure.of(503, "ServiceUnavailable", message);
  }

  private static String encode(String segment) {
    return URLEncoder.encode(segment, StandardCharsets.UTF_8);
  }
}
