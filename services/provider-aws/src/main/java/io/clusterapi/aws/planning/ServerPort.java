package io.clusterapi.aws.planning;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.Objects;
import java.util.Optional;

/**
 * The port at which the API servers listen on their machines. The Cluster's {@code apiServerPort}
 * does not reach kubeadm, so the two may differ.
 */
public final class ServerPort {
  private static final String KUBEADM = "KubeadmControlPlane";

  private ServerPort() {}

  /** The port of the endpoint, unless the AWSCluster declares another. */
  public static int ofEndpoint(ClusterDesired cluster) {
    return Objects.requireNonNullElse(cluster.getApiServerPort(), InfraContract.DEFAULT_PORT);
  }

  /** Empty while the control plane that decides the port is unknown. */
  public static Optional<Integer> find(
      ClusterDesired cluster, Parts parts, ClusterSnapshot snapshot) {
    return findInUse(parts).or(() -> findDeclared(cluster, snapshot));
  }

  /** AWS cannot change the port of a target group, or the one to which a listener forwards. */
  private static Optional<Integer> findInUse(Parts parts) {
    return parts
        .part(PartKinds.KEY_TARGET_GROUP)
        .filter(PartState::exists)
        .flatMap(group -> PoolParams.read(group.parameters(), Params.TargetGroup.class))
        .map(Params.TargetGroup::port)
        .or(() ->
            parts
                .ofKind(PartKinds.CLASSIC_LOAD_BALANCER)
                .filter(PartState::exists)
                .findFirst()
                .flatMap(
                    part -> PoolParams.read(part.parameters(), Params.ClassicLoadBalancer.class))
                .map(Params.ClassicLoadBalancer::serverPort));
  }

  private static Optional<Integer> findDeclared(ClusterDesired cluster, ClusterSnapshot snapshot) {
    int endpoint = ofEndpoint(cluster);
    Reference plane = cluster.getControlPlaneRef();
    if (endpoint == InfraContract.DEFAULT_PORT
        || plane == null
        || !plane.getKind().equals(KUBEADM)) {
      return Optional.of(endpoint);
    }
    return snapshot
        .view(ControlPlaneDesired.class, KUBEADM, plane.getName())
        .map(found -> Objects.requireNonNullElse(found.getBindPort(), endpoint));
  }
}
