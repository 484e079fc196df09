package io.clusterapi.model.operations;

import io.clusterapi.model.conditions.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;

/**
 * The state of an object of this group, as the three conditions that GitOps tools read. Exactly one
 * of them is true. Ready always has the message, so that one column and one wait tell the state.
 *
 * @param state the type of the condition that is true
 */
public record Progress(String state, String reason, String message) {
  public static final String READY = "Ready";
  public static final String RECONCILING = "Reconciling";
  public static final String STALLED = "Stalled";

  private static final List<String> STATES = List.of(READY, RECONCILING, STALLED);

  /** The work is done, or the object can be used. */
  public static Progress ready(String reason, String message) {
    return new Progress(READY, reason, message);
  }

  /** The work goes on by itself. */
  public static Progress reconciling(String reason, String message) {
    return new Progress(RECONCILING, reason, message);
  }

  /** The work failed or needs a person. Clients stop waiting. */
  public static Progress stalled(String reason, String message) {
    return new Progress(STALLED, reason, message);
  }

  /** Reads the state back. An object that nobody has planned yet is reconciling. */
  public static Progress of(ProgressStatus status) {
    return among(status == null ? null : status.conditions);
  }

  public static Progress among(List<Condition> conditions) {
    for (String state : STATES) {
      if (Conditions.isTrue(conditions, state)) {
        return new Progress(
            state, Conditions.reason(conditions, state), Conditions.message(conditions, state));
      }
    }
    return reconciling(Conditions.NOT_YET_REPORTED, "");
  }

  public boolean isReady() {
    return state.equals(READY);
  }

  public boolean isStalled() {
    return state.equals(STALLED);
  }

  /** Sets the three conditions together with observedGeneration. Other conditions stay. */
  public void writeTo(ProgressStatus status, HasMetadata object, Instant now) {
    status.observedGeneration = object.getMetadata().getGeneration();
    status.conditions =
        Conditions.setAll(
            status.conditions,
            STATES.stream().map(this::condition).toList(),
            status.observedGeneration,
            now);
  }

  private Condition condition(String type) {
    boolean holds = type.equals(state);
    return Conditions.of(type, holds, reason, holds || type.equals(READY) ? message : "");
  }
}
