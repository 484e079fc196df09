package io.clusterapi.loop.move;

import static io.clusterapi.loop.move.ServiceMoves.get;

import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.MoveReason;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.move.PausedCondition;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.Standstill;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.HeldCluster;
import io.clusterapi.planning.Note;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.List;

/** Holds the clusters that another management plane has taken over, as a restore holds its own. */
@ApplicationScoped
public class SuccessorHolds {
  private static final String INSERT =
      "insert into held_cluster (namespace, cluster, reasons)"
          + " select cluster->>'namespace', cluster->>'name', reasons"
          + " from jsonb_to_recordset($1::text::jsonb) as given(cluster jsonb, reasons text[])"
          + " on conflict (namespace, cluster) do update set reasons = excluded.reasons";

  private final ServiceDefinition definition;
  private final Pool pool;
  private final Fence fence;
  private final Standstill standstill;
  private final ResourceStore store;
  private final Commits commits;
  private final Clock clock;

  SuccessorHolds(
      ServiceDefinition definition,
      Pool pool,
      Fence fence,
      Standstill standstill,
      ResourceStore store,
      Commits commits,
      Clock clock) {
    this.definition = definition;
    this.pool = pool;
    this.fence = fence;
    this.standstill = standstill;
    this.store = store;
    this.commits = commits;
    this.clock = clock;
  }

  /**
   * Blocks, and may be repeated. Any process may call it, because a hold is always safe.
   *
   * @param clusters each with one reason, which names its management plane
   */
  public void hold(List<HeldCluster> clusters) {
    get(
        pool.preparedQuery(INSERT)
            .execute(Tuple.of(Mapper.json().valueToTree(clusters).toString())));
    List<ClusterName> names = clusters.stream().map(HeldCluster::cluster).toList();
    if (!fence.held().containsAll(names)) {
      standstill.end();
    }
    if (!fence.held().containsAll(names)) {
      throw new MoveRefused("this service has not stopped reconciling the clusters yet");
    }
    if (definition.owner() == Owner.CLUSTER) {
      clusters.forEach(this::show);
    }
  }

  private void show(HeldCluster held) {
    Note because = new Note(MoveReason.ManagedElsewhere, held.reasons().getFirst());
    get(store.find(Kinds.of(Cluster.class), held.cluster().namespace(), held.cluster().name()))
        .flatMap(cluster -> PausedCondition.show(cluster, because, clock.instant()))
        .ifPresent(transition -> get(commits.commit(transition)));
  }
}
