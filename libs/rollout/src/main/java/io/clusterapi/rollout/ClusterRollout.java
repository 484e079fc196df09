package io.clusterapi.rollout;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.clusterapi.model.rollout.RolloutAnnotations;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of a Cluster that a RolloutPolicy or a MaintenanceWindow selects. While a Cluster has
 * one, the owners of its Machines replace only what it admits.
 *
 * @param change the change that goes first; null if nothing is pending
 * @param waiting null unless the change waits
 * @param admitted the tokens of the replacements that have their permit
 * @param closed whether the policy or the calendar keeps the admitted edits waiting. The token of a
 *     rotation is listed only while the rotation may replace Machines.
 * @param closesAt when the window closes; null for never. So a window also closes while cluster-svc
 *     is down.
 * @param deferred the edit that stands behind a rotation; else null
 * @param refresh null unless the policy sets a maximum age or pins images. The other fields do not
 *     describe it.
 */
public record ClusterRollout(
    PendingChange change,
    RolloutWait waiting,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> admitted,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean closed,
    Instant closesAt,
    PendingChange deferred,
    MachineRefresh refresh) {
  public static final ClusterRollout IDLE = new ClusterRollout(null, null, List.of(), false, null);

  public ClusterRollout {
    admitted = admitted == null ? List.of() : List.copyOf(admitted);
  }

  /** A state with at most one change. */
  public ClusterRollout(
      PendingChange change,
      RolloutWait waiting,
      List<String> admitted,
      boolean closed,
      Instant closesAt) {
    this(change, waiting, admitted, closed, closesAt, null);
  }

  /** A state without a refresh. */
  public ClusterRollout(
      PendingChange change,
      RolloutWait waiting,
      List<String> admitted,
      boolean closed,
      Instant closesAt,
      PendingChange deferred) {
    this(change, waiting, admitted, closed, closesAt, deferred, null);
  }

  public ClusterRollout withRefresh(MachineRefresh next) {
    return new ClusterRollout(change, waiting, admitted, closed, closesAt, deferred, next);
  }

  /** The pending refresh, if it is the only change, or runs while the other one waits. */
  public Optional<MachineRefresh> findLeadingRefresh() {
    return Optional.ofNullable(refresh)
        .filter(due -> due.change() != null)
        .filter(due -> change == null || (waiting != null && due.open()));
  }

  /**
   * The state with the {@link #findLeadingRefresh leading refresh} as its change, for readers of
   * one change.
   */
  public ClusterRollout inFront() {
    return findLeadingRefresh()
        .map(due ->
            new ClusterRollout(
                new PendingChange(
                    due.change(), due.machines(), "", due.reverting(), PendingChange.Cause.Refresh),
                due.waiting(),
                List.of(),
                !due.open(),
                due.closesAt(),
                null,
                due))
        .orElse(this);
  }

  /** Empty for a Cluster that nothing holds. */
  public static Optional<ClusterRollout> of(Map<String, String> annotations) {
    return RolloutAnnotations.read(annotations, RolloutAnnotations.STATE, ClusterRollout.class);
  }

  /** What the change waits for, as a sentence for conditions and events. */
  public Optional<String> describeWait() {
    return Optional.ofNullable(waiting).map(wait -> "Change " + change.id() + " " + wait.message());
  }

  /** The pending edit, whether it goes first or stands behind a rotation. */
  public Optional<PendingChange> findEdit() {
    return Optional.ofNullable(change != null && change.rotates() ? deferred : change);
  }

  /** What the edit waits for, as a sentence for conditions. */
  public Optional<String> describeEditWait() {
    return deferred != null && closed
        ? Optional.of(
            "Change %s is queued behind change %s, which rotates credentials"
                .formatted(deferred.id(), change.id()))
        : describeWait();
  }

  /** Whether an admitted edit may begin to replace a Machine. */
  public boolean isOpenAt(Instant time) {
    return !closed && isBeforeClosing(time);
  }

  /** Whether a rotation may begin to replace a Machine. */
  public boolean admitsRotation(String id, Instant time) {
    return admitted.contains(id) && isBeforeClosing(time);
  }

  private boolean isBeforeClosing(Instant time) {
    return closesAt == null || time.isBefore(closesAt);
  }
}
