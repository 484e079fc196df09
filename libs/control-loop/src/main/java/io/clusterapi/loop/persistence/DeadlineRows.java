package io.clusterapi.loop.persistence;

import io.clusterapi.loop.plan.ClusterKey;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The table {@code deadline_hint}. No term protects it, since a wrong row changes only an order.
 */
@ApplicationScoped
public class DeadlineRows {
  private static final String SAVE =
      """
      with given as (
          select * from unnest($1::text[], $2::text[], $3::bigint[]) as g(namespace, cluster, epoch_second)),
        ended as (
          delete from deadline_hint h using given g
            where (h.namespace, h.cluster) = (g.namespace, g.cluster) and g.epoch_second is null)
      insert into deadline_hint
        select * from given g where epoch_second is not null and not exists (
          select from deadline_hint h
            where (h.namespace, h.cluster, h.epoch_second) = (g.namespace, g.cluster, g.epoch_second))
        on conflict (namespace, cluster) do update set epoch_second = excluded.epoch_second\
      """;

  private final Pool pool;

  public DeadlineRows(Pool pool) {
    this.pool = pool;
  }

  /** The saved deadlines, the earliest first. */
  public Uni<Map<ClusterKey, Instant>> read() {
    return pool.query("select namespace, cluster, epoch_second from deadline_hint order by 3, 1, 2")
        .execute()
        .map(rows -> {
          Map<ClusterKey, Instant> deadlines = new LinkedHashMap<>();
          for (Row row : rows) {
            deadlines.put(
                new ClusterKey(row.getString(0), row.getString(1)),
                Instant.ofEpochSecond(row.getLong(2)));
          }
          return deadlines;
        });
  }

  /** Saves the deadlines of these clusters in one statement. A cluster without one has no row. */
  public Uni<Void> save(List<ClusterKey> clusters, Map<ClusterKey, Instant> deadlines) {
    Tuple columns =
        Tuple.tuple()
            .addArrayOfString(clusters.stream().map(ClusterKey::namespace).toArray(String[]::new))
            .addArrayOfString(clusters.stream().map(ClusterKey::cluster).toArray(String[]::new))
            .addArrayOfLong(
                clusters.stream()
                    .map(deadlines::get)
                    .map(at -> at == null ? null : at.getEpochSecond())
                    .toArray(Long[]::new));
    return pool.preparedQuery(SAVE).execute(columns).replaceWithVoid();
  }
}
