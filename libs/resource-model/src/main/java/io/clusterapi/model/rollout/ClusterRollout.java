package io.clusterapi.model.rollout;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of a Cluster that a RolloutPolicy or a MaintenanceWindow selects. While a Cluster has
 * one, the owners of its Machines replace only what it admits.
 *
 * @param change null if nothing is pending
 * @param waiting null unless the change waits
 * @param admitted the tokens of the replacements that have their permit
 * @param closed whether the calendar keeps the admitted replacements waiting
 * @param closesAt when it will do so; null for never. So a window also closes while cluster-svc is
 *     down.
 */
public record ClusterRollout(
    PendingChange change,
    RolloutWait waiting,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> admitted,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean closed,
    Instant closesAt) {
  public static final ClusterRollout IDLE = new ClusterRollout(null, null, List.of(), false, null);

  public ClusterRollout {
    admitted = admitted == null ? List.of() : List.copyOf(admitted);
  }

  /** Empty for a Cluster that nothing holds. */
  public static Optional<ClusterRollout> of(Map<String, String> annotations) {
    return RolloutAnnotations.read(annotations, RolloutAnnotations.STATE, ClusterRollout.class);
  }

  /** What the change waits for, as a sentence for conditions and events. */
  public Optional<String> describeWait() {
    return Optional.ofNullable(waiting).map(wait -> "Change " + change.id() + " " + wait.message());
  }

  /** Whether an admitted replacement may begin. */
  public boolean isOpenAt(Instant time) {
    return !closed && (closesAt == null || time.isBefore(closesAt));
  }
}
