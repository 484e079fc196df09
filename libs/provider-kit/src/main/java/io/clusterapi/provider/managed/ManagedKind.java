package io.clusterapi.provider.managed;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Endpoint;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.ManagedService;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/**
 * A kind of control plane that a cloud runs. {@link InfraContract} reads its fields.
 *
 * @param available the condition that is True while the API server serves
 * @param updating the condition that is True while the cloud updates the control plane
 */
public record ManagedKind<P extends HasMetadata>(Class<P> type, String available, String updating) {

  /** The control plane of the snapshot's cluster. */
  public Optional<P> find(ClusterSnapshot snapshot) {
    return snapshot
        .view(ClusterDesired.class)
        .map(ClusterDesired::getControlPlaneRef)
        .flatMap(reference -> snapshot.named(type, reference.getName()))
        .or(() -> snapshot.all(type).stream().findFirst());
  }

  public Optional<P> findReady(ClusterSnapshot snapshot) {
    return find(snapshot).filter(InfraContract::isClusterProvisioned);
  }

  /**
   * Null until the endpoint is the cloud's. A Cluster keeps the first endpoint that it hears of, so
   * it must not hear of a declared one.
   */
  public static Endpoint endpoint(HasMetadata plane) {
    return InfraContract.isInitialized(plane) ? InfraContract.reportedEndpoint(plane) : null;
  }

  /** A version with v and a patch number; empty for none. */
  public static String normalize(String version) {
    return version == null || version.isEmpty()
        ? ""
        : version.replaceFirst("^v?", "v").replaceFirst("^v[0-9]+\\.[0-9]+$", "$0.0");
  }

  String name() {
    return Kinds.of(type).kind();
  }

  ManagedService service() {
    return ManagedService.of(name())
        .orElseThrow(() ->
            new IllegalStateException(
                name() + " is missing in its descriptor's managedServices()"));
  }
}
