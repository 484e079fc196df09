package io.clusterapi.rollout;

import io.clusterapi.model.rollout.RolloutAnnotations;
import java.util.Map;
import java.util.Optional;

/**
 * Where a control plane, MachineDeployment or MachinePool stands in its rollout. It has one only
 * while a WorkloadCheck selects its Cluster.
 *
 * @param token changes with each step, so that a {@link Clearance} permits only one
 */
public record Checkpoint(String token, Stage stage) {

  /** What the owner needs. */
  public enum Stage {
    /** It asks to start a replacement. */
    Ready,
    /** A replacement is in progress, and no other owner may start one. */
    Replacing,
    /** It could not use a clearance, for example because its version cannot join yet. */
    Blocked,
    /** It has replaced its last Machine, and asks to complete its change. */
    Finished;

    public boolean asks() {
      return this == Ready || this == Finished;
    }
  }

  public static Optional<Checkpoint> of(Map<String, String> annotations) {
    return RolloutAnnotations.read(annotations, RolloutAnnotations.CHECKPOINT, Checkpoint.class)
        .filter(found -> found.token != null && found.stage != null);
  }
}
