package io.clusterapi.loop.plan;

import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.model.operations.EtcdRestore;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * Tells a planner that the workload cluster has gone back in time. The planner stores the count
 * beside each fact that it remembers of that cluster, and renews the fact when the count differs.
 */
public final class RestoreCount {
  private RestoreCount() {}

  /** The number of finished restores; 0 while the control plane is unknown. */
  public static int of(ClusterSnapshot snapshot) {
    return find(EtcdRestore.COUNT, snapshot).map(RestoreCount::parse).orElse(0);
  }

  /**
   * @param annotation the value of {@link EtcdRestore#COUNT}; null for none
   */
  public static int parse(String annotation) {
    return annotation != null && annotation.matches("[0-9]{1,9}")
        ? Integer.parseInt(annotation)
        : 0;
  }

  /** The time to which the last restore went back. Empty if release 0.4 has run that restore. */
  public static Optional<Instant> findSnapshotTime(ClusterSnapshot snapshot) {
    try {
      return find(EtcdRestore.SNAPSHOT_TIME, snapshot).map(Instant::parse);
    } catch (DateTimeParseException _) {
      // A foreign control plane may have any text there.
      return Optional.empty();
    }
  }

  private static Optional<String> find(String annotation, ClusterSnapshot snapshot) {
    return snapshot
        .view(ControlPlaneDesired.class)
        .map(controlPlane -> controlPlane.getMeta().getAnnotations().get(annotation));
  }
}
