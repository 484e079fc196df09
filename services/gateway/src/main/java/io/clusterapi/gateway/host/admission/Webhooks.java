package io.clusterapi.gateway.host.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.http.protocol.Patches;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.vertx.core.Future;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** Runs the host's mutating and validating webhooks as its API server does. */
final class Webhooks {
  private static final Logger LOG = Logger.getLogger(Webhooks.class);
  private static final Set<String> DRY_RUN_SAFE = Set.of("None", "NoneOnDryRun");

  private final WebhookClient client;
  private final CelEvaluator cel;

  Webhooks(WebhookClient client, CelEvaluator cel) {
    this.client = client;
    this.cel = cel;
  }

  /** The webhooks of some configurations, in the order in which they run. */
  static Stream<JsonNode> of(AdmissionObjects configurations) {
    return configurations.all().stream()
        .flatMap(configuration -> configuration.path("webhooks").valueStream());
  }

  /**
   * Calls mutating webhooks in turn. A webhook with {@code reinvocationPolicy: IfNeeded} runs a
   * second time if the object has changed since its first call.
   */
  Future<AdmissionRequest> mutate(List<JsonNode> webhooks, AdmissionRequest request) {
    Map<Integer, ObjectNode> lastSeen = new HashMap<>();
    Future<AdmissionRequest> result = Future.succeededFuture(request);
    for (int i = 0; i < webhooks.size(); i++) {
      int index = i;
      result =
          result.compose(current ->
              invoke(webhooks.get(index), current, true)
                  .map(mutated -> {
                    mutated.ifPresent(after -> lastSeen.put(index, after.change().object()));
                    return mutated.orElse(current);
                  }));
    }
    for (int i = 0; i < webhooks.size(); i++) {
      int index = i;
      if (webhooks.get(index).path("reinvocationPolicy").asText().equals("IfNeeded")) {
        result =
            result.compose(current ->
                lastSeen.get(index) == null || lastSeen.get(index).equals(current.change().object())
                    ? Future.succeededFuture(current)
                    : invoke(webhooks.get(index), current, true)
                        .map(mutated -> mutated.orElse(current)));
      }
    }
    return result;
  }

  /** Calls validating webhooks in parallel, and fails with the first refusal in their order. */
  Future<Void> validate(List<JsonNode> webhooks, AdmissionRequest request) {
    Future<Void> result = Future.succeededFuture();
    for (JsonNode webhook : webhooks) {
      Future<?> verdict = invoke(webhook, request, false);
      result = result.compose(_ -> verdict.mapEmpty());
    }
    return result;
  }

  /**
   * Calls a webhook if it matches, and returns the request after it; empty if it does not match.
   */
  private Future<Optional<AdmissionRequest>> invoke(
      JsonNode webhook, AdmissionRequest request, boolean mutating) {
    Optional<String> version = Matching.matchWebhook(webhook, request.target());
    if (version.isEmpty()) {
      return Future.succeededFuture(Optional.empty());
    }
    ObjectNode sent = request.toJson(version.get());
    return checkConditions(webhook, request, sent)
        .compose(matches ->
            matches
                ? call(webhook, request, sent, mutating).map(Optional::of)
                : Future.succeededFuture(Optional.empty()));
  }

  private Future<Boolean> checkConditions(
      JsonNode webhook, AdmissionRequest request, ObjectNode sent) {
    if (webhook.path("matchConditions").isEmpty()) {
      return Future.succeededFuture(true);
    }
    return cel.run(request, sent, scope -> scope.matchesAll(webhook.path("matchConditions")))
        .recover(failure ->
            ignoresFailures(webhook)
                ? Future.succeededFuture(false)
                : Future.failedFuture(
                    request
                        .change()
                        .forbid(
                            "matchConditions of webhook \"%s\": %s"
                                .formatted(name(webhook), failure.getMessage()))));
  }

  private Future<AdmissionRequest> call(
      JsonNode webhook, AdmissionRequest request, ObjectNode sent, boolean mutating) {
    if (request.call().isDryRun() && !DRY_RUN_SAFE.contains(webhook.path("sideEffects").asText())) {
      return Future.failedFuture(
          ApiFailure.badRequest(
              "admission webhook \"%s\" does not support dry run".formatted(name(webhook))));
    }
    return client
        .call(webhook, sent)
        .compose(response -> checkPatchType(response, mutating))
        .transform(result -> {
          if (result.succeeded()) {
            return Future.succeededFuture(applyResponse(webhook, request, sent, result.result()));
          }
          String problem =
              "failed calling webhook \"%s\": %s"
                  .formatted(name(webhook), PlainWords.of(result.cause()));
          LOG.warn(problem);
          return ignoresFailures(webhook)
              ? Future.succeededFuture(request)
              : Future.failedFuture(internalError(problem));
        });
  }

  private static Future<JsonNode> checkPatchType(JsonNode response, boolean mutating) {
    if (response.path("patch").asText("").isEmpty()) {
      return Future.succeededFuture(response);
    }
    if (!mutating) {
      return Future.failedFuture("a validating webhook must not answer with a patch");
    }
    return response.path("patchType").asText("JSONPatch").equals("JSONPatch")
        ? Future.succeededFuture(response)
        : Future.failedFuture("patchType: expected JSONPatch");
  }

  /**
   * @throws ApiFailure if the webhook denies the request, or if its patch does not fit
   */
  private static AdmissionRequest applyResponse(
      JsonNode webhook, AdmissionRequest request, ObjectNode sent, JsonNode response) {
    response.path("warnings").forEach(warning -> request.change().warnings().add(warning.asText()));
    if (!response.path("allowed").asBoolean()) {
      throw denial(webhook, response.path("status"));
    }
    String patch = response.path("patch").asText("");
    if (patch.isEmpty()) {
      return request;
    }
    try {
      JsonNode operations = Bodies.json(Base64.getDecoder().decode(patch));
      if (operations.isEmpty()) {
        return request;
      }
      if (sent.path("object").isObject()
          && Patches.json(sent.path("object"), operations) instanceof ObjectNode patched) {
        return request.withObject(patched);
      }
    } catch (ApiFailure | IllegalArgumentException | ManifestInvalid misfit) {
      throw internalError(
          "cannot apply the patch of webhook \"%s\": %s"
              .formatted(name(webhook), misfit.getMessage()));
    }
    throw internalError(
        "webhook \"%s\" answered with a patch whose result is not an object"
            .formatted(name(webhook)));
  }

  private static ApiFailure denial(JsonNode webhook, JsonNode status) {
    String reason = status.path("reason").asText("");
    String message =
        status.path("message").asText("").isEmpty() ? reason : status.path("message").asText();
    int code = status.path("code").asInt();
    return ApiFailure.of(
        code < 400 || code > 599 ? 400 : code,
        reason,
        "admission webhook \"%s\" denied the request%s"
            .formatted(name(webhook), message.isEmpty() ? " without explanation" : ": " + message));
  }

  private static ApiFailure internalError(String problem) {
    return ApiFailure.of(500, "InternalError", "Internal error occurred: " + problem);
  }

  static boolean ignoresFailures(JsonNode webhookOrPolicy) {
    return webhookOrPolicy.path("failurePolicy").asText().equals("Ignore");
  }

  private static String name(JsonNode webhook) {
    return webhook.path("name").asText();
  }
}
