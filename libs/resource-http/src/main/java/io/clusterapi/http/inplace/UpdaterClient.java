package io.clusterapi.http.inplace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.inplace.HookResponse.Allowed;
import io.clusterapi.http.inplace.HookResponse.Permission;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.plan.InPlaceUpdater.Completion;
import io.clusterapi.loop.plan.InPlaceUpdater.Verdict;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.redaction.TextRedaction;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpMethod;
import java.time.Clock;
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

  /**
   * Calls CanUpdateMachine or CanUpdateMachineSet. A change that cannot be made in place is asked
   * about too, because the extension may forbid the replacement.
   *
   * @param obstacle why no extension can make the change in place; empty if none is known
   * @param dryRun runs before an update is permitted, and may fail with {@link Clones.Unfit}
   */
  public Uni<Verdict> ask(
      HookObjects current, HookObjects desired, String obstacle, Uni<?> dryRun, Clock clock) {
    String hook = "CanUpdate" + current.owner().path("kind").asText();
    return call(hook, Map.of("current", current.toTree(), "desired", desired.toTree()))
        .chain(answer -> {
          if (answer.isEmpty()) {
            return Uni.createFrom().item(new Verdict(describeMissing(hook)));
          }
          Permission permission = HookResponse.readPermission(answer.get(), current.patchFields());
          String known =
              obstacle.isEmpty() ? current.judge(answer.get(), desired).obstacle() : obstacle;
          Uni<String> found =
              known.isEmpty() && permission.allowed().contains(Allowed.UpdateInPlace)
                  ? dryRun
                      .replaceWith("")
                      .onFailure(UpdaterClient::isRejection)
                      .recoverWithItem(Throwable::getMessage)
                  : Uni.createFrom().item(known);
          return found.map(why -> permission.decide(why, clock.instant()));
        });
  }

  /** Whether an object cannot take the change. A missing template is awaited instead. */
  public static boolean isRejection(Throwable cause) {
    return cause instanceof Clones.Unfit && !(cause instanceof Clones.MissingTemplate);
  }

  /** Calls UpdateMachine, and fails until the extension reports that the update is complete. */
  public Uni<Completion> update(HookObjects desired) {
    return call(InPlaceMarks.UPDATE_HOOK, Map.of("desired", desired.toTree()))
        .map(answer ->
            answer.orElseThrow(() ->
                failure(
                    describeMissing(InPlaceMarks.UPDATE_HOOK)
                        + "; register a handler with an ExtensionConfig, or delete the Machine")))
        .map(HookResponse::readCompletion);
  }

  /** The result of a question. A Machine that has lost one of its objects is replaced. */
  public static Uni<OperationResult> toResult(Uni<Verdict> question) {
    return question
        .onFailure(UpdaterClient::isRejection)
        .recoverWithItem(unfit -> new Verdict(TextRedaction.redact(unfit.getMessage())))
        .map(verdict -> OperationResult.of(verdict.toJson()));
  }

  public static OperationFailure failure(String message) {
    return OperationFailure.transientProblem("InPlaceUpdateFailed", message, null);
  }

  private String describeMissing(String hook) {
    return "no runtime extension handler for hook %s is registered for namespace %s"
        .formatted(hook, namespace);
  }

  /** The answer is empty if the hook has no handler. */
  private Uni<Optional<JsonNode>> call(String hook, Map<String, ObjectNode> objects) {
    ObjectNode call =
        Mapper.json().createObjectNode().put("hook", hook).put("namespace", namespace);
    call.putObject("objects").setAll(objects);
    return Uni.createFrom()
        .completionStage(() ->
            services
                .send(
                    Owner.CLUSTER,
                    HttpMethod.POST,
                    InternalCall.PATH + CALL,
                    Map.of("Content-Type", "application/json"),
                    Mapper.toBytes(call))
                .toCompletionStage())
        .onFailure()
        .transform(_ -> failure(hook + ": cluster-svc does not answer"))
        .map(reply -> {
          if (!reply.ok() || reply.body().has("problem")) {
            throw failure(
                hook
                    + ": "
                    + reply
                        .body()
                        .path("problem")
                        .asText("cluster-svc answered with HTTP status " + reply.code()));
          }
          return Optional.ofNullable(reply.body().get("answer"));
        });
  }
}
