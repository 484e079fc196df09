package io.clusterapi.gateway.host.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.api.WriteReview.Change;
import io.clusterapi.gateway.host.client.HostApi;
import io.clusterapi.http.KeyedQueue;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.fabric8.kubernetes.api.model.Quantity;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * Enforces {@code count/RESOURCE.GROUP} of the host's ResourceQuotas. As in Kubernetes, a creation
 * first raises the quota's usage by compare-and-set. The host's controller lowers it again after a
 * deletion, and corrects it every few minutes.
 */
final class Quotas {
  private static final int ATTEMPTS = 20;

  private final HostApi api;
  private final KeyedQueue<String> charges = new KeyedQueue<>();

  Quotas(HostApi api) {
    this.api = api;
  }

  /** Whether a quota counts any custom kind. A quota with scopes counts only Pods and volumes. */
  static boolean countsObjects(JsonNode quota) {
    return quota.at("/spec/scopes").isEmpty()
        && quota.at("/spec/scopeSelector/matchExpressions").isEmpty()
        && quota
            .at("/spec/hard")
            .propertyStream()
            .anyMatch(limit -> limit.getKey().startsWith("count/"));
  }

  /** The names of the quotas that limit the kind of a write in its namespace. */
  static List<String> limiting(AdmissionObjects quotas, ApiCall write) {
    return quotas.all().stream()
        .filter(quota ->
            quota.at("/metadata/namespace").asText().equals(write.namespace())
                && quota.at("/spec/hard").has(key(write)))
        .map(quota -> quota.at("/metadata/name").asText())
        .toList();
  }

  /** Checks all quotas, and then counts the new object in each. Fails with 403 if one is full. */
  Future<Void> charge(List<String> quotas, Change change) {
    Future<Void> result = Future.succeededFuture();
    for (String quota : quotas) {
      result = result.compose(_ -> readCharged(quota, change).mapEmpty());
    }
    if (!change.call().isDryRun()) {
      for (String quota : quotas) {
        result =
            result.compose(
                _ -> charges.runFuture(path(quota, change), () -> charge(quota, change, ATTEMPTS)));
      }
    }
    return result.recover(failure ->
        Future.failedFuture(
            failure instanceof ApiFailure
                ? failure
                : ApiFailure.unavailable(
                    2, "cannot update the quota in the host cluster: " + failure.getMessage())));
  }

  private Future<Void> charge(String quota, Change change, int attempts) {
    return readCharged(quota, change)
        .compose(charged ->
            charged.isEmpty()
                ? Future.succeededFuture()
                : api.send("PUT", path(quota, change) + "/status", charged.get())
                    .compose(answer -> {
                      if (answer.code() == 409 && attempts > 1) {
                        return charge(quota, change, attempts - 1);
                      }
                      return answer.ok()
                          ? Future.succeededFuture()
                          : Future.failedFuture(answer.message());
                    }));
  }

  /** Reads a quota and raises its usage by one; empty if the quota is not in force. */
  private Future<Optional<ObjectNode>> readCharged(String name, Change change) {
    String key = key(change.call());
    return api.get(path(name, change))
        .compose(answer -> {
          if (!answer.ok() && answer.code() != 404) {
            return Future.failedFuture(answer.message());
          }
          JsonNode hard = answer.body().at("/status/hard").path(key);
          JsonNode used = answer.body().at("/status/used").path(key);
          if (hard.isMissingNode()) {
            return Future.succeededFuture(Optional.empty());
          }
          if (used.isMissingNode()) {
            throw change.forbid("status unknown for quota: %s, resources: %s".formatted(name, key));
          }
          BigDecimal next = parse(used).add(BigDecimal.ONE);
          if (next.compareTo(parse(hard)) > 0) {
            throw change.forbid(
                "exceeded quota: %s, requested: %s=1, used: %s=%s, limited: %s=%s"
                    .formatted(name, key, key, used.asText(), key, hard.asText()));
          }
          answer.body().withObject("/status/used").put(key, next.toPlainString());
          return Future.succeededFuture(Optional.of(answer.body()));
        });
  }

  private static BigDecimal parse(JsonNode quantity) {
    return new Quantity(quantity.asText()).getNumericalAmount();
  }

  private static String key(ApiCall write) {
    return "count/" + write.kind().resourceName();
  }

  private static String path(String quota, Change change) {
    return ApiPaths.format(
        new ApiPath("", "v1", change.call().path().namespace(), "resourcequotas", quota, ""));
  }
}
