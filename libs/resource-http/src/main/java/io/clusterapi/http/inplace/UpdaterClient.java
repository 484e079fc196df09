package io.clusterapi.http.inplace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.plan.InPlaceUpdater.Verdict;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.redaction.TextRedaction;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpMethod;
import java.util.Map;
import java.util.Optional;

/**
 * Calls the hooks of updates in place through cluster-svc, which knows the extensions. The objects
 * may hold keys, so they are never stored or published on the way.
 */
public final class UpdaterClient {
  /** The name of cluster-svc's {@link InternalCall}. */
  public static final String CALL = "in-place-hook";

  /** An extension may take 30 s. */
  private static final long TIMEOUT_MILLIS = 45_000;

  private final ServiceClient services;
  private final String namespace;

  UpdaterClient(ServiceClient services, String namespace) {
    this.services = services.waiting(TIMEOUT_MILLIS);
    this.namespace = namespace;
  }

  /** Calls CanUpdateMachine or CanUpdateMachineSet. */
  public Uni<Verdict> ask(HookObjects current, HookObjects desired) {
    String hook = "CanUpdate" + current.owner().path("kind").asText();
    return call(hook, Map.of("current", current.toTree(), "desired", desired.toTree()))
        .map(
            answer ->
                answer
                    .map(given -> current.judge(given, desired))
                    .orElseGet(() -> new Verdict(describeMissing(hook))));
  }

  /** Calls UpdateMachine, and returns its answer of Success. */
  public Uni<JsonNode> update(HookObjects desired) {
    return call(InPlaceMarks.UPDATE_HOOK, Map.of("desired", desired.toTree()))
        .map(
            answer ->
                answer.orElseThrow(
                    () ->
                        failure(
                            describeMissing(InPlaceMarks.UPDATE_HOOK)
                                + "; register one, or delete the Machine")));
  }

  /**
   * The result of a question. If an object cannot take the change, Machines are replaced. A missing
   * template is awaited.
   */
  public static Uni<OperationResult> toResult(Uni<Verdict> question) {
    return question
        .onFailure(
            cause -> cause instanceof Clones.Unfit && !(cause instanceof Clones.MissingTemplate))
        .recoverWithItem(unfit -> new Verdict(unfit.getMessage()))
        .map(
            verdict ->
                OperationResult.of(new Verdict(TextRedaction.redact(verdict.obstacle())).toJson()));
  }

  public static OperationFailure failure(String message) {
    return OperationFailure.transientProblem("InPlaceUpdateFailed", message, null);
  }

  private String describeMissing(String hook) {
    return "no handler of %s serves the namespace %s".formatted(hook, namespace);
  }

  /** The answer is empty if the hook has no handler. */
  private Uni<Optional<JsonNode>> call(String hook, Map<String, ObjectNode> objects) {
    ObjectNode call =
        Mapper.json().createObjectNode().put("hook", hook).put("namespace", namespace);
    call.putObject("objects").setAll(objects);
    return Uni.createFrom()
        .completionStage(
            () ->
                services
                    .send(
                        Owner.CLUSTER,
                        HttpMethod.POST,
                        InternalCall.PATH + CALL,
                        Map.of("Content-Type", "application/json"),
                        Mapper.toBytes(call))
                    .toCompletionStage())
        .onFailure()
        .transform(cause -> failure(hook + ": cluster-svc does not answer"))
        .map(
            reply -> {
              if (!reply.ok() || reply.body().has("problem")) {
                throw failure(
                    hook
                        + ": "
                        + reply
                            .body()
                            .path("problem")
                            .asText("cluster-svc answered " + reply.code()));
              }
              return Optional.ofNullable(reply.body().get("answer"));
            });
  }
}
