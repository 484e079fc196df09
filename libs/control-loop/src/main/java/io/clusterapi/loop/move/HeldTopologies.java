package io.clusterapi.loop.move;

import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.Difference;
import java.util.List;

/** Applies the topologies of clusters that no service reconciles. Only cluster-svc has one. */
public interface HeldTopologies {
  /**
   * Passes a Cluster's topology on to its objects. Blocks, and deletes nothing.
   *
   * @return the Machines that later plans of the topology delete, or why it cannot be applied
   */
  List<Difference> settle(ClusterName cluster);
}
