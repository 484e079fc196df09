package io.clusterapi.loop.plan;

import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import java.time.Duration;
import java.util.Optional;

/**
 * One operation of the object that is being planned, begun or not. A step reads its progress and
 * decides what follows:
 *
 * <pre>{@code
 * Operation drain = scope.operation("drain-node");
 * switch (drain.take(PAUSE)) {
 *   case NOT_BEGUN -> drain.begin(request, because);
 *   case UNDER_WAY -> condition(drain.describe("draining the Node"));
 *   case SUCCEEDED -> scope.remember(scope.memory().withDrained(true));
 *   case FAILED -> {} // planned again after the pause
 * }
 * }</pre>
 */
public final class Operation {

  /** How far an operation is. */
  public enum Progress {
    NOT_BEGUN,
    /** Being tried, or waiting for the next try. */
    UNDER_WAY,
    SUCCEEDED,
    /** Will not succeed by trying again. */
    FAILED
  }

  private final PlanningScope<?, ?> scope;
  private final String type;
  private final String id;
  private final Optional<OperationState> state;

  Operation(PlanningScope<?, ?> scope, String type, String id, Optional<OperationState> state) {
    this.scope = scope;
    this.type = type;
    this.id = id;
    this.state = state;
  }

  Operation(PlanningScope<?, ?> scope, OperationState state) {
    this(scope, state.type(), state.id(), Optional.of(state));
  }

  /** Ids are stored: {@code <owner's UID>/<type>/<key>}. */
  static String id(String ownerUid, String type, String... key) {
    String id = ownerUid + "/" + type;
    return key.length == 0 ? id : id + "/" + String.join("/", key);
  }

  public String id() {
    return id;
  }

  public String type() {
    return type;
  }

  /** What tells it from others of its type; empty if it has no key. */
  public String key() {
    String start = id(scope.uid(), type) + "/";
    return id.startsWith(start) ? id.substring(start.length()) : "";
  }

  /** Its state before this reconciliation; empty if it has not begun. */
  public Optional<OperationState> state() {
    return state;
  }

  public Progress progress() {
    return state
        .map(begun ->
            switch (begun.phase()) {
              case RUNNING, RETRYING -> Progress.UNDER_WAY;
              case SUCCEEDED -> Progress.SUCCEEDED;
              case FAILED -> Progress.FAILED;
            })
        .orElse(Progress.NOT_BEGUN);
  }

  public boolean isUnderWay() {
    return progress() == Progress.UNDER_WAY;
  }

  /** Succeeded, or failed for good. */
  public boolean hasEnded() {
    return progress() == Progress.SUCCEEDED || progress() == Progress.FAILED;
  }

  /** Why the last try failed. */
  public Optional<String> problem() {
    return state.flatMap(OperationState::problem).map(OperationState.Problem::message);
  }

  /** The act in words, followed by why its last try failed. */
  public String describe(String act) {
    return act + problem().map(problem -> ": " + problem).orElse("");
  }

  /** Begins it with a token derived from its id. */
  public void begin(String request, Note because) {
    begin(ChildNames.token(id), request, because);
  }

  /**
   * Begins it; no change if it has begun already.
   *
   * @param token idempotency token handed to the outside
   * @param request JSON for the handler; no secrets
   */
  public void begin(String token, String request, Note because) {
    scope.effect(
        new Effect.Begin(new OperationIntent(id, scope.uid(), type, token, request), because));
  }

  /** Drops it, so that it can begin anew. No change if it has not begun. */
  public void forget() {
    if (state.isPresent()) {
      scope.effect(new Effect.Forget(id));
    }
  }

  /**
   * Its progress. One that has ended is forgotten, so a step sees each outcome once. After a
   * failure the object is planned again when the pause is over, and the operation can begin anew.
   */
  public Progress take(Duration pause) {
    Progress progress = progress();
    if (hasEnded()) {
      forget();
    }
    if (progress == Progress.FAILED) {
      scope.wakeAfter(pause);
    }
    return progress;
  }
}
