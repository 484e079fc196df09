package io.clusterapi.gateway.host.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.host.client.HostApi;
import io.clusterapi.http.protocol.ApiPath;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads the parameter objects of a policy's binding from the host, at the time of each request. */
final class PolicyParams {
  private static final int MAX_PARAMS = 500;

  private final HostApi api;

  PolicyParams(HostApi api) {
    this.api = api;
  }

  /**
   * The parameters that a policy is evaluated with, once for each. A policy without parameters gets
   * a single null.
   *
   * @param namespace the namespace of the request; empty for a cluster-scoped object
   * @return fails with the reason if the binding cannot be used
   */
  Future<List<JsonNode>> find(JsonNode paramKind, JsonNode paramRef, String namespace) {
    if (!paramKind.isObject() || !paramRef.isObject()) {
      return Future.succeededFuture(List.of(NullNode.getInstance()));
    }
    return locate(paramKind, paramRef, namespace)
        .compose(path -> read(path, paramRef.path("selector")))
        .compose(found ->
            found.isEmpty() && !paramRef.path("parameterNotFoundAction").asText().equals("Allow")
                ? Future.failedFuture(
                    "no params found for policy binding with `Deny` parameterNotFoundAction")
                : Future.succeededFuture(found));
  }

  private Future<ApiPath> locate(JsonNode paramKind, JsonNode paramRef, String requestNamespace) {
    String apiVersion = paramKind.path("apiVersion").asText();
    String kind = paramKind.path("kind").asText();
    int slash = apiVersion.indexOf('/');
    return api.get((slash < 0 ? "/api/" : "/apis/") + apiVersion)
        .compose(discovery -> {
          Optional<JsonNode> resource =
              discovery
                  .body()
                  .path("resources")
                  .valueStream()
                  .filter(entry ->
                      entry.path("kind").asText().equals(kind)
                          && !entry.path("name").asText().contains("/"))
                  .findFirst();
          if (resource.isEmpty()) {
            return Future.failedFuture(
                "the host cluster does not serve the paramKind %s in %s"
                    .formatted(kind, apiVersion));
          }
          boolean namespaced = resource.get().path("namespaced").asBoolean();
          String named = paramRef.path("namespace").asText("");
          String namespace = named.isEmpty() && namespaced ? requestNamespace : named;
          if (namespaced == namespace.isEmpty()) {
            return Future.failedFuture(
                "paramRef.namespace must %sbe set for the paramKind %s"
                    .formatted(namespaced ? "" : "not ", kind));
          }
          return Future.succeededFuture(
              new ApiPath(
                  apiVersion.substring(0, Math.max(slash, 0)),
                  apiVersion.substring(slash + 1),
                  namespaced ? Optional.of(namespace) : Optional.empty(),
                  resource.get().path("name").asText(),
                  paramRef.path("name").asText(""),
                  ""));
        });
  }

  private Future<List<JsonNode>> read(ApiPath path, JsonNode selector) {
    Map<String, String> query =
        path.collection()
            ? Map.of("limit", Integer.toString(MAX_PARAMS), "labelSelector", format(selector))
            : Map.of();
    return api.get(ApiPaths.format(path, query))
        .compose(answer -> {
          if (answer.code() == 404) {
            return Future.succeededFuture(List.of());
          }
          if (!answer.ok()) {
            return Future.failedFuture(
                answer.message()
                    + (answer.code() == 403
                        ? "; allow the gateway's ServiceAccount to get and list the params"
                        : ""));
          }
          if (!answer.body().at("/metadata/continue").asText().isEmpty()) {
            return Future.failedFuture(
                "paramRef.selector selects more than %d objects".formatted(MAX_PARAMS));
          }
          return Future.succeededFuture(
              path.collection()
                  ? answer.body().path("items").valueStream().toList()
                  : List.<JsonNode>of(answer.body()));
        });
  }

  /** A label selector in the notation of query parameters. */
  static String format(JsonNode selector) {
    List<String> parts = new ArrayList<>();
    selector
        .path("matchLabels")
        .properties()
        .forEach(label -> parts.add(label.getKey() + "=" + label.getValue().asText()));
    for (JsonNode requirement : selector.path("matchExpressions")) {
      String key = requirement.path("key").asText();
      String values =
          requirement
              .path("values")
              .valueStream()
              .map(JsonNode::asText)
              .collect(Collectors.joining(",", "(", ")"));
      parts.add(
          switch (requirement.path("operator").asText()) {
            case "In" -> key + " in " + values;
            case "NotIn" -> key + " notin " + values;
            case "Exists" -> key;
            default -> "!" + key;
          });
    }
    return String.join(",", parts);
  }
}
