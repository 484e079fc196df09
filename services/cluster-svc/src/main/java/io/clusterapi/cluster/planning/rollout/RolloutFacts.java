package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.model.rollout.MaintenanceCalendar;
import io.clusterapi.rollout.PendingChange;
import java.util.Optional;

/**
 * What the permit of a Cluster is decided from.
 *
 * @param change the change that goes first; empty if nothing is pending
 * @param deferred the edit that stands behind a rotation
 * @param rotationStep see {@link DueRotation#step}; null unless the change is a rotation
 * @param assessed whether the change reflects the Cluster, class and templates of this snapshot. It
 *     is false while the topology is being planned, and while that fails.
 * @param begun whether this change has had its permit inside a window
 * @param calendar of the Cluster's windows; always open if it has none
 */
record RolloutFacts(
    Optional<PendingChange> change,
    Optional<PendingChange> deferred,
    String rotationStep,
    boolean assessed,
    boolean begun,
    MaintenanceCalendar calendar) {
  static RolloutFacts ofEdit(
      Optional<PendingChange> edit, boolean assessed, boolean begun, MaintenanceCalendar calendar) {
    return new RolloutFacts(edit, Optional.empty(), null, assessed, begun, calendar);
  }
}
