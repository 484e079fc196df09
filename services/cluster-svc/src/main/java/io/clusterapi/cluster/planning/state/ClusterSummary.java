package io.clusterapi.cluster.planning.state;

import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.InfraClusterDesired;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.events.ReplicaCounts;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import java.time.Instant;
import java.util.Optional;

/**
 * The records of other services about one Cluster.
 *
 * @param infrastructureExists the infrastructure object exists
 * @param infrastructure the infrastructure object's observed state
 * @param controlPlaneExists the control plane object exists
 * @param controlPlaneDesired the control plane's desired state
 * @param controlPlane the control plane's observed state
 * @param workers all machines, summed up
 * @param workload the link to the workload cluster, as last published
 * @param now instant of planning
 */
public record ClusterSummary(
    boolean infrastructureExists,
    Optional<InfraClusterObserved> infrastructure,
    boolean controlPlaneExists,
    Optional<ControlPlaneDesired> controlPlaneDesired,
    Optional<ControlPlaneObserved> controlPlane,
    Optional<WorkersObserved> workers,
    Optional<WorkloadObserved> workload,
    Instant now) {

  public static ClusterSummary of(Cluster cluster, ClusterSnapshot snapshot) {
    ContractVersionedObjectReference infra = cluster.getSpec().infrastructureRef;
    ContractVersionedObjectReference control = cluster.getSpec().controlPlaneRef;
    Optional<InfraClusterObserved> infrastructure =
        infra == null
            ? Optional.empty()
            : snapshot.view(InfraClusterObserved.class, infra.kind, infra.name);
    Optional<ControlPlaneDesired> desired =
        control == null
            ? Optional.empty()
            : snapshot.view(ControlPlaneDesired.class, control.kind, control.name);
    Optional<ControlPlaneObserved> observed =
        control == null
            ? Optional.empty()
            : snapshot.view(ControlPlaneObserved.class, control.kind, control.name);
    return new ClusterSummary(
        infrastructure.isPresent()
            || (infra != null
                && snapshot.view(InfraClusterDesired.class, infra.kind, infra.name).isPresent()),
        infrastructure,
        desired.isPresent() || observed.isPresent(),
        desired,
        observed,
        snapshot
            .view(WorkersObserved.class)
            .filter(workers -> workers.getMeta().getUid().equals(cluster.getMetadata().getUid())),
        snapshot
            .view(WorkloadObserved.class)
            .filter(link -> link.getMeta().getUid().equals(cluster.getMetadata().getUid())),
        snapshot.now());
  }

  /** The stored state of the link, which counts until the link is opened. */
  public WorkloadWatchRequest.Known known() {
    boolean settled =
        workers.map(all -> isSettled(all.getWorkers())).orElse(true)
            && controlPlane.map(plane -> isSettled(plane.getCounts())).orElse(true);
    return workload
        .map(link ->
            new WorkloadWatchRequest.Known(
                link.getConnected(),
                link.getKubeadmConfigPresent(),
                settled,
                link.getEtcdInDoubt()))
        .orElse(WorkloadWatchRequest.Known.NOTHING);
  }

  private static boolean isSettled(ReplicaCounts counts) {
    return counts.getReplicas() == counts.getDesired() && counts.getReady() == counts.getDesired();
  }
}
