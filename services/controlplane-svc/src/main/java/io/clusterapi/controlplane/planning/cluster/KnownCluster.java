package io.clusterapi.controlplane.planning.cluster;

import io.clusterapi.controlplane.bootstrap.ClusterSummary;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.Endpoint;
import io.clusterapi.events.FailureDomain;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Obstacles;
import io.clusterapi.model.order.Order;
import java.util.List;
import java.util.Optional;
import org.apache.avro.specific.SpecificRecord;

/**
 * The Cluster, as its records describe it.
 *
 * @param deleting the Cluster is being deleted
 * @param stage the stage of the deletion
 * @param endpoint where its API servers answer, once known
 * @param summary the Cluster's inputs to bootstrap data
 */
public record KnownCluster(
    String namespace,
    String name,
    String uid,
    boolean deleting,
    DeletionStage stage,
    boolean infrastructureProvisioned,
    boolean initialized,
    Optional<Endpoint> endpoint,
    List<FailureDomain> failureDomains,
    ClusterSummary summary) {

  /** Empty until cluster-svc has reported the Cluster. */
  public static Optional<KnownCluster> of(ClusterSnapshot snapshot) {
    return snapshot.view(ClusterDesired.class).map(desired -> of(desired, snapshot));
  }

  /**
   * Reads a per-Cluster record, if it belongs to the current Cluster. A recreated Cluster must not
   * inherit the records of its predecessor, whose tombstones are on other topics and may come
   * later.
   */
  public static <V extends SpecificRecord> Optional<V> observed(
      Class<V> record, ClusterSnapshot snapshot) {
    Optional<String> uid =
        snapshot.view(ClusterDesired.class).map(found -> found.getMeta().getUid());
    return snapshot
        .view(record)
        .filter(seen -> uid.equals(Optional.of(((Meta) seen.get(0)).getUid())));
  }

  private static KnownCluster of(ClusterDesired desired, ClusterSnapshot snapshot) {
    Optional<ClusterObserved> observed = observed(ClusterObserved.class, snapshot);
    Optional<Endpoint> endpoint =
        observed
            .map(ClusterObserved::getControlPlaneEndpoint)
            .or(() -> Optional.ofNullable(desired.getControlPlaneEndpoint()))
            .filter(given -> !given.getHost().isEmpty());
    return new KnownCluster(
        desired.getMeta().getNamespace(),
        desired.getMeta().getName(),
        desired.getMeta().getUid(),
        Obstacles.isDeleting(snapshot),
        observed.map(ClusterObserved::getDeletionStage).orElse(DeletionStage.NONE),
        observed.map(ClusterObserved::getInfrastructureProvisioned).orElse(false),
        observed.map(ClusterObserved::getControlPlaneInitialized).orElse(false),
        endpoint,
        observed.map(ClusterObserved::getFailureDomains).orElse(List.of()),
        new ClusterSummary(
            desired.getMeta().getName(),
            endpoint.map(KnownCluster::hostAndPort).orElse(""),
            desired.getServiceDomain(),
            desired.getServiceCidrs(),
            desired.getPodCidrs()));
  }

  /** The Cluster as an order needs to know it. */
  public static Optional<Order.Target> findTarget(ClusterSnapshot snapshot) {
    return of(snapshot).map(cluster -> new Order.Target(cluster.uid(), cluster.deleting()));
  }

  private static String hostAndPort(Endpoint endpoint) {
    String host = endpoint.getHost();
    boolean bareIpv6 = host.indexOf(':') >= 0 && !host.startsWith("[");
    return (bareIpv6 ? "[" + host + "]" : host) + ":" + endpoint.getPort();
  }

  /** Whether the Cluster's deletion has reached the control plane. */
  public boolean removesControlPlane() {
    return stage == DeletionStage.CONTROL_PLANE
        || stage == DeletionStage.INFRASTRUCTURE
        || stage == DeletionStage.DONE;
  }
}
