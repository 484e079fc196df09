package io.clusterapi.loop.runtime.snapshot;

import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Reads a cluster from the tables for a question. No reconciliation sees or waits for it. */
@ApplicationScoped
public class StoredSnapshots {
  private final ClusterRows rows;
  private final ClusterStates clusters;
  private final Clock clock;

  StoredSnapshots(ClusterRows rows, ClusterStates clusters, Clock clock) {
    this.rows = rows;
    this.clusters = clusters;
    this.clock = clock;
  }

  /** The snapshot arrives on a worker thread. It has no observations. */
  public Uni<ClusterSnapshot> read(ClusterKey key) {
    return rows.read(key, Set.of())
        .emitOn(Infrastructure.getDefaultWorkerPool())
        .map(read ->
            new WorkingSnapshot(
                ClusterState.of(read),
                clusters.findShared(key.namespace()),
                clusters.findShared(""),
                clusters::findShared,
                () -> List.of(clusters.findShared(key.namespace())),
                new SharedReaders(),
                clock.instant(),
                UUID::randomUUID));
  }
}
