package io.clusterapi.aws.lifecycle;

import io.clusterapi.aws.planning.Balancer;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.Optional;

/** Says what the user must do after somebody has deleted the API servers' load balancer. */
final class BalancerLoss {
  private BalancerLoss() {}

  /** The message for a load balancer that is gone, and that no other can replace. */
  static Optional<String> findDeleted(AWSCluster object, String cluster, Parts parts) {
    return findAffected(parts)
        .filter(part -> !part.exists() && Balancer.isHostFixed(object))
        .map(_ ->
            ("Load balancer %s no longer exists, but this provider did not delete it."
                    + " A new load balancer would not get the address %s, which the Nodes and kubeconfigs use."
                    + " To recover, take an existing etcd snapshot, or copy etcd's data from a control plane"
                    + " instance if you have none, and restore it into a new Cluster")
                .formatted(
                    Balancer.PRIMARY.nameIn(object, cluster),
                    Balancer.findHost(object).orElseThrow()));
  }

  /** The message for a load balancer that has replaced the one behind the user's DNS name. */
  static Optional<String> findRecreated(AWSCluster object, Parts parts) {
    return findAffected(parts)
        .filter(part -> part.ready() && !Balancer.isHostFixed(object))
        .flatMap(part ->
            Balancer.findHost(object)
                .map(host ->
                    "Load balancer %s was recreated: update your DNS record for %s to point to %s"
                        .formatted(part.attribute("name"), host, part.attribute("dnsName"))));
  }

  private static Optional<PartState> findAffected(Parts parts) {
    return parts.part(PartKinds.KEY_LOAD_BALANCER).filter(part -> part.incarnation() > 0);
  }
}
