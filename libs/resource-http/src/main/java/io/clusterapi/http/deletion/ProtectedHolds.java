package io.clusterapi.http.deletion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.WorkloadCheck;
import io.clusterapi.model.usage.Usage;
import io.clusterapi.model.usage.UsingCluster;
import io.clusterapi.rollout.ClusterRollout;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A lost label takes a window or a policy from a Cluster as its deletion would. While a change of a
 * protected Cluster waits, such an edit is rejected too.
 */
public final class ProtectedHolds {
  private ProtectedHolds() {}

  /** Fails with 403 if the edit takes the Cluster out of its last window, policy or check. */
  public static Uni<Void> checkLabels(ResourceStore store, ObjectNode stored, ObjectNode next) {
    UsingCluster before = UsingCluster.of(stored);
    UsingCluster after = UsingCluster.of(next);
    if (!before.isProtected()
        || !after.isProtected()
        || before.deleting()
        || before.labels().equals(after.labels())
        || !isWaiting(stored)) {
      return Uni.createFrom().voidItem();
    }
    return check(store, Kinds.of(MaintenanceWindow.class), before, after)
        .chain(() -> check(store, Kinds.of(RolloutPolicy.class), before, after))
        .chain(() -> check(store, Kinds.of(WorkloadCheck.class), before, after));
  }

  private static boolean isWaiting(ObjectNode cluster) {
    return ClusterRollout.of(
            Mapper.value(cluster.path("metadata"), ObjectMeta.class).getAnnotations())
        .map(ClusterRollout::waiting)
        .isPresent();
  }

  private static Uni<Void> check(
      ResourceStore store, Kind kind, UsingCluster before, UsingCluster after) {
    return StoreScan.collect(
            store,
            kind,
            Optional.of(before.namespace()),
            List.of(),
            hold -> Stream.of(hold).filter(_ -> selects(hold, before) || selects(hold, after)))
        .invoke(holds -> {
          if (!holds.isEmpty() && holds.stream().noneMatch(hold -> selects(hold, after))) {
            throw ApiFailure.forbidden(
                Groups.CLUSTER,
                "clusters",
                before.name(),
                ("metadata.labels: this edit would remove the protected Cluster from the selector of %s"
                        + " %s, which is delaying a change to the Cluster; keep the Cluster's labels, or first"
                        + " remove the Cluster's annotation %s")
                    .formatted(kind.kind(), holds.getFirst().name(), Protection.ANNOTATION));
          }
        })
        .replaceWithVoid();
  }

  private static boolean selects(StoredResource hold, UsingCluster cluster) {
    return Usage.of(hold.kind(), hold.object(), "").orElseThrow().includes().test(cluster);
  }
}
