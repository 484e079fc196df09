package io.clusterapi.provider.managed;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.provider.lifecycle.InfraClusterController;
import io.clusterapi.provider.lifecycle.V1Beta1Conditions;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/**
 * Manages the infrastructure object of a managed cluster, which repeats the control plane's
 * endpoint.
 *
 * @param <C> the infrastructure cluster
 * @param <P> its control plane
 */
public abstract class ManagedClusterController<C extends HasMetadata, P extends HasMetadata>
    extends InfraClusterController<C> {
  private final ManagedKind<P> planes;

  protected ManagedClusterController(ManagedKind<P> planes) {
    this.planes = planes;
  }

  /** Writes the known state into the object, with the endpoint once the control plane is ready. */
  protected abstract void reportWith(
      C object, Optional<P> readyPlane, PartPlan plan, ClusterSnapshot snapshot);

  @Override
  protected Optional<Refusal> refusal(C object, Parts parts, ClusterSnapshot snapshot) {
    return snapshot
        .view(ClusterDesired.class)
        .map(ClusterDesired::getControlPlaneRef)
        .map(Reference::getKind)
        .filter(kind -> !kind.equals(planes.name()))
        .map(kind ->
            new Refusal(
                V1Beta1Conditions.READY,
                "NotSupported",
                "spec.controlPlaneRef of the Cluster: only the kind %s is supported with an %s, found %s"
                    .formatted(planes.name(), object.getKind(), kind)));
  }

  @Override
  protected final void report(
      C object, ClusterDesired cluster, PartPlan plan, ClusterSnapshot snapshot) {
    reportWith(object, planes.findReady(snapshot), plan, snapshot);
  }
}
