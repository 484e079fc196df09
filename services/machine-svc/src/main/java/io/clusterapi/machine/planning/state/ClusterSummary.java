package io.clusterapi.machine.planning.state;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller.Gone;
import io.clusterapi.loop.plan.Obstacles;
import java.util.Optional;

/**
 * The facts about a Cluster that machine-svc's planners need.
 *
 * @param deleting the Cluster is being deleted
 * @param stage the progress of the deletion
 * @param infrastructureProvisioned hosts can be created
 * @param controlPlaneInitialized workers can join
 * @param hasTopology the Cluster is made from a ClusterClass
 */
public record ClusterSummary(
    String uid,
    boolean deleting,
    DeletionStage stage,
    boolean infrastructureProvisioned,
    boolean controlPlaneInitialized,
    boolean hasTopology) {

  /** Empty until the Cluster is known here. */
  public static Optional<ClusterSummary> of(ClusterSnapshot snapshot) {
    return snapshot
        .view(ClusterDesired.class)
        .map(desired -> {
          Optional<ClusterObserved> observed =
              snapshot
                  .view(ClusterObserved.class)
                  .filter(seen -> seen.getMeta().getUid().equals(desired.getMeta().getUid()));
          return new ClusterSummary(
              desired.getMeta().getUid(),
              Obstacles.isDeleting(snapshot),
              observed.map(ClusterObserved::getDeletionStage).orElse(DeletionStage.NONE),
              observed.map(ClusterObserved::getInfrastructureProvisioned).orElse(false),
              observed.map(ClusterObserved::getControlPlaneInitialized).orElse(false),
              desired.getMeta().getLabels().containsKey(Labels.TOPOLOGY_OWNED));
        });
  }

  /** Whether a record of the Cluster or of its control plane is gone. */
  public static boolean isRetracted(Object change) {
    return change instanceof Gone gone
        && (gone.kind().equals("Cluster") || gone.record().startsWith("ControlPlane"));
  }

  /** Whether the deletion has reached the workers. */
  public boolean removesWorkers() {
    return stage != DeletionStage.NONE;
  }

  /** Whether the workers are gone and the deletion has reached the control plane. */
  public boolean removesControlPlane() {
    return removesWorkers() && stage != DeletionStage.WORKERS;
  }
}
