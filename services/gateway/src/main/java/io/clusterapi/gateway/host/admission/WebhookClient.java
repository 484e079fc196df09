package io.clusterapi.gateway.host.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.http.outbound.WebhookCalls;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Posts AdmissionReviews to webhooks. */
final class WebhookClient {
  private static final int DEFAULT_TIMEOUT_SECONDS = 10;

  private final WebhookCalls calls;

  WebhookClient(Vertx vertx) {
    this.calls = new WebhookCalls(vertx, "capi-gateway-admission");
  }

  /**
   * Returns the webhook's {@code response}; fails with the reason if there is no valid response.
   */
  Future<JsonNode> call(JsonNode webhook, ObjectNode request) {
    Optional<String> apiVersion =
        webhook
            .path("admissionReviewVersions")
            .valueStream()
            .map(JsonNode::asText)
            .filter(Set.of("v1", "v1beta1")::contains)
            .findFirst()
            .map(version -> "admission.k8s.io/" + version);
    if (apiVersion.isEmpty()) {
      return Future.failedFuture("admissionReviewVersions: expected v1 or v1beta1");
    }
    ObjectNode review =
        Mapper.json()
            .createObjectNode()
            .put("apiVersion", apiVersion.get())
            .put("kind", "AdmissionReview");
    review.set("request", request);
    int seconds = webhook.path("timeoutSeconds").asInt(DEFAULT_TIMEOUT_SECONDS);
    return Future.succeededFuture(webhook.path("clientConfig"))
        .compose(config -> post(config, seconds, review))
        .compose(answer -> checkResponse(review, answer));
  }

  private Future<Answer> post(JsonNode clientConfig, int seconds, ObjectNode review) {
    return calls
        .post(
            URI.create(WebhookCalls.address(clientConfig)),
            clientConfig.path("caBundle").asText(""),
            seconds,
            Mapper.toBytes(review))
        .map(answer -> Answer.parse(answer.code(), answer.body().getBytes(), List.of()));
  }

  private static Future<JsonNode> checkResponse(ObjectNode review, Answer answer) {
    JsonNode response = answer.body().path("response");
    if (!answer.ok()) {
      return Future.failedFuture("the webhook answered with HTTP status " + answer.code());
    }
    if (!response.isObject()) {
      return Future.failedFuture("expected an AdmissionReview with a response");
    }
    boolean strict = review.path("apiVersion").asText().endsWith("/v1");
    if (strict
        && !(answer.body().path("apiVersion").equals(review.path("apiVersion"))
            && response.path("uid").equals(review.at("/request/uid")))) {
      return Future.failedFuture(
          "the apiVersion or uid in the webhook's response does not match the request");
    }
    return Future.succeededFuture(response);
  }
}
