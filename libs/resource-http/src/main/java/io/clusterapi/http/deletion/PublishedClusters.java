package io.clusterapi.http.deletion;

import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.ClusterKey;
import io.smallrye.mutiny.Uni;
import java.util.List;

/** The Clusters as this service last heard of them. Reading them calls no other service. */
@FunctionalInterface
public interface PublishedClusters {
  /** The Cluster of a key, if it is known; all Clusters of the namespace for a shared key. */
  Uni<List<Meta>> read(ClusterKey key);
}
