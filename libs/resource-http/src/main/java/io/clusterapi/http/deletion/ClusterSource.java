package io.clusterapi.http.deletion;

import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.usage.ObjectUser;
import io.clusterapi.model.usage.Usage;
import io.clusterapi.model.usage.UsingCluster;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The Clusters that this service knows. Reading them calls no other service. */
@FunctionalInterface
public interface ClusterSource {
  /** The Cluster of a key, if it is known; all Clusters of the namespace for a shared key. */
  Uni<List<UsingCluster>> read(ClusterKey key);

  /** For the service that owns the Clusters. */
  static ClusterSource of(ResourceStore store) {
    Kind kind = Kinds.of(Cluster.class);
    return key ->
        key.isShared()
            ? StoreScan.collect(
                store,
                kind,
                Optional.of(key.namespace()),
                List.of(),
                cluster -> Stream.of(UsingCluster.of(cluster.object())))
            : store
                .find(kind, key.namespace(), key.cluster())
                .map(found ->
                    found.stream().map(cluster -> UsingCluster.of(cluster.object())).toList());
  }

  /** The live Clusters that an object belongs to or selects. */
  default Uni<List<ObjectUser>> findUsers(StoredResource object) {
    return Usage.of(object.kind(), object.object(), object.cluster())
        .map(
            usage -> read(new ClusterKey(usage.namespace(), usage.cluster())).map(usage::findUsers))
        .orElseGet(() -> Uni.createFrom().item(List.of()));
  }
}
