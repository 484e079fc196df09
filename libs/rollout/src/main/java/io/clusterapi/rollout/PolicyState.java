package io.clusterapi.rollout;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import java.util.List;
import java.util.Objects;

/**
 * Where the rollout of one RolloutPolicy stands.
 *
 * @param name {@code NAMESPACE/NAME}
 */
public record PolicyState(
    String name,
    State state,
    String reason,
    String message,
    List<RolloutPolicyStatus.Stage> stages,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String warning,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RolloutPolicyStatus.Image> images) {

  /** From the best to the worst. The names are those of the output. */
  public enum State {
    Complete,
    InProgress,
    Paused,
    AwaitingApproval,
    Stopped
  }

  /** The JSON form omits an empty warning, and an empty list of images. */
  public PolicyState {
    warning = Objects.toString(warning, "");
    images = images == null ? List.of() : images;
  }

  static PolicyState of(RolloutPolicy policy) {
    RolloutPolicyStatus status = policy.getStatus();
    Progress progress = Progress.of(status);
    List<RolloutPolicyStatus.Stage> stages =
        status == null || status.stages == null ? List.of() : status.stages;
    return new PolicyState(
        Rollouts.key(policy.getMetadata()),
        stateOf(policy, progress, stages),
        progress.reason(),
        progress.message(),
        stages,
        status == null ? "" : Conditions.message(status.conditions, Rollouts.GATES_KNOWN),
        status == null ? null : status.images);
  }

  private static State stateOf(
      RolloutPolicy policy, Progress progress, List<RolloutPolicyStatus.Stage> stages) {
    if (policy.getStatus() == null
        || !Objects.equals(
            policy.getStatus().observedGeneration, policy.getMetadata().getGeneration())) {
      return State.InProgress;
    }
    if (progress.isStalled()) {
      return State.Stopped;
    }
    if (RolloutControls.isPaused(policy)) {
      return State.Paused;
    }
    if (stages.stream().anyMatch(PolicyState::awaitsApproval)) {
      return State.AwaitingApproval;
    }
    return progress.isReady() ? State.Complete : State.InProgress;
  }

  public static boolean awaitsApproval(RolloutPolicyStatus.Stage stage) {
    return RolloutPolicyStatus.Phase.AwaitingApproval.name().equals(stage.phase);
  }
}
