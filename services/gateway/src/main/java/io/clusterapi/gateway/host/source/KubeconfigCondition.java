package io.clusterapi.gateway.host.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Shows on a Cluster that the host refuses a kubeconfig. Each kubeconfig has its own condition,
 * which exists only that long.
 */
final class KubeconfigCondition {
  static final Kind CLUSTER = Kinds.find(Groups.CLUSTER, "Cluster").orElseThrow();
  private static final int MAX_MESSAGE_LENGTH = 1_000;

  private final Forwarding forwarding;

  KubeconfigCondition(Forwarding forwarding) {
    this.forwarding = forwarding;
  }

  static boolean isShown(JsonNode cluster, Kubeconfig kubeconfig) {
    return cluster
        .at("/status/conditions")
        .valueStream()
        .anyMatch(condition -> hasType(condition, type(kubeconfig)));
  }

  private static String type(Kubeconfig kubeconfig) {
    return kubeconfig.forUsers() ? "UserKubeconfigPublished" : "KubeconfigPublished";
  }

  private static boolean hasType(JsonNode condition, String type) {
    return condition.path("type").asText().equals(type);
  }

  Future<Void> show(Kubeconfig kubeconfig, String refusal) {
    String reason = refusal.substring(0, Math.min(refusal.length(), MAX_MESSAGE_LENGTH));
    return write(
        kubeconfig,
        "The host cluster rejected %s: %s. The gateway keeps trying."
            .formatted(kubeconfig.source(), reason));
  }

  Future<Void> clear(Kubeconfig kubeconfig) {
    return write(kubeconfig, "");
  }

  /** Sets the condition, or removes it if the message is empty. */
  private Future<Void> write(Kubeconfig kubeconfig, String message) {
    ApiPath status =
        new ApiPath(
            CLUSTER.group(),
            CLUSTER.storageVersion(),
            Optional.of(kubeconfig.namespace()),
            CLUSTER.plural(),
            kubeconfig.cluster(),
            "status");
    return forwarding
        .send(ApiCall.of("GET", CLUSTER, status, HostSources.SELF))
        .compose(read ->
            read.ok()
                ? planPatch(read.body(), type(kubeconfig), message)
                    .map(patch ->
                        forwarding.send(
                            ApiCall.of("PATCH", CLUSTER, status, HostSources.SELF)
                                .withBody(ApiCall.MERGE_PATCH, patch)))
                    .orElseGet(() -> Future.succeededFuture(read))
                : Future.succeededFuture(read))
        .compose(answer ->
            answer.ok() || answer.code() == 404
                ? Future.succeededFuture()
                : Future.failedFuture(answer.message()));
  }

  private static Optional<ObjectNode> planPatch(JsonNode cluster, String type, String message) {
    ArrayNode conditions = Mapper.json().createArrayNode();
    JsonNode shown = MissingNode.getInstance();
    for (JsonNode condition : cluster.at("/status/conditions")) {
      if (hasType(condition, type)) {
        shown = condition;
      } else {
        conditions.add(condition);
      }
    }
    if (shown.path("message").asText().equals(message)) {
      return Optional.empty();
    }
    if (!message.isEmpty()) {
      conditions
          .addObject()
          .put("type", type)
          .put("status", "False")
          .put("reason", "RefusedByHost")
          .put("message", message)
          .put(
              "lastTransitionTime",
              shown
                  .path("lastTransitionTime")
                  .asText(Instant.now().truncatedTo(ChronoUnit.SECONDS).toString()));
    }
    ObjectNode patch = Mapper.json().createObjectNode();
    patch.putObject("metadata").set("resourceVersion", cluster.at("/metadata/resourceVersion"));
    if (conditions.isEmpty() && cluster.path("status").size() == 1) {
      patch.putNull("status");
    } else {
      patch.putObject("status").set("conditions", conditions.isEmpty() ? null : conditions);
    }
    return Optional.of(patch);
  }
}
