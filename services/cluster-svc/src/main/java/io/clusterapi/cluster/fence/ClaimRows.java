package io.clusterapi.cluster.fence;

import io.clusterapi.cluster.planning.state.StoredJson;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.Move;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;

/** The table of claims. Any replica may write it, so each change compares and sets. */
@ApplicationScoped
class ClaimRows {
  private static final String CLUSTER = Kinds.of(Cluster.class).toString();
  private static final String CLAIM =
      "generation, origin, pending_since, successor::text as successor";

  record Stored(ClusterKey cluster, String uid, Claim claim) {}

  private final Pool pool;

  ClaimRows(Pool pool) {
    this.pool = pool;
  }

  Uni<Claim> read(String uid) {
    return query("select " + CLAIM + " from cluster_manager where uid = $1", Tuple.of(uid))
        .map(rows -> rows.stream().findFirst().map(ClaimRows::toClaim).orElse(Claim.NONE));
  }

  Uni<Optional<Marker>> findSuccessor(ClusterName cluster) {
    return query(
            "select "
                + CLAIM
                + " from cluster_manager join resource using (uid)"
                + " where kind = $1 and namespace = $2 and name = $3",
            Tuple.of(CLUSTER, cluster.namespace(), cluster.name()))
        .map(rows -> rows.stream().findFirst().map(ClaimRows::toClaim).map(Claim::successor));
  }

  /** False if the stored claim is no longer the expected one. */
  Uni<Boolean> replace(String uid, Claim expected, Claim next) {
    if (next.equals(expected)) {
      return Uni.createFrom().item(true);
    }
    return query(
            "insert into cluster_manager as stored values ($1, $2, $3, $4, $5::text::jsonb)"
                + " on conflict (uid) do update set generation = $2, origin = $3, pending_since = $4,"
                + " successor = $5::text::jsonb"
                + " where stored.generation = $6 and stored.successor is null returning uid",
            Tuple.tuple()
                .addString(uid)
                .addLong(next.generation())
                .addString(next.origin())
                .addOffsetDateTime(
                    next.pendingSince() == null
                        ? null
                        : next.pendingSince().atOffset(ZoneOffset.UTC))
                .addString(next.successor() == null ? null : StoredJson.text(next.successor()))
                .addLong(expected.generation()))
        .map(rows -> !rows.isEmpty());
  }

  /** Claims the Clusters that the open move has brought, and those that it takes back. */
  Uni<Void> claimArrivals(Move move, Instant now) {
    return query(
            "insert into cluster_manager as stored (uid, generation, origin, pending_since)"
                + " select uid, $1, $2, $3 from resource where kind = $4"
                + " and (uid in (select uid from arrival) or namespace || '/' || name = any($5))"
                + " on conflict (uid) do update set origin = $2, pending_since = $3, successor = null,"
                + " generation = least($6, greatest($1, stored.generation + 1,"
                + " (stored.successor->>'generation')::bigint + 1))",
            Tuple.tuple()
                .addLong(now.toEpochMilli())
                .addString(originOf(move.peer()))
                .addOffsetDateTime(now.atOffset(ZoneOffset.UTC))
                .addString(CLUSTER)
                .addArrayOfString(
                    (move.takesBack() ? move.clusters() : List.<String>of()).toArray(String[]::new))
                .addLong(Marker.HIGHEST))
        .replaceWithVoid();
  }

  /** The last restore or move to here that included this cluster. Release 0.7 stored no claim. */
  Uni<Optional<Claim>> findLastArrival(ClusterKey cluster) {
    return query(
            "select begun_at, peer from move where side = 'TARGET' and phase = 'COMMITTED'"
                + " and peer <> $3 and $1 = any(namespaces) and ($2 = any(namespaces)"
                + " or not exists (select from unnest(namespaces) as one where one like '/%'))"
                + " order by begun_at desc limit 1",
            Tuple.of(cluster.namespace(), "/" + cluster, Move.ADOPTION))
        .map(rows ->
            rows.stream()
                .findFirst()
                .map(row ->
                    Claim.arrived(
                        row.getOffsetDateTime(0).toInstant(), originOf(row.getString(1)))));
  }

  private static String originOf(String peer) {
    return switch (peer) {
      case Move.BACKUP -> "restore";
      case Move.TAKE_BACK -> "take-back";
      default -> "move";
    };
  }

  /** The clusters whose marker is yet to be written, and those that have a successor. */
  Uni<List<Stored>> readUnsettled() {
    return query(
            "select namespace, name, uid, "
                + CLAIM
                + " from cluster_manager join resource using (uid)"
                + " where pending_since is not null or successor is not null order by 1, 2",
            Tuple.tuple())
        .map(rows -> rows.stream().map(ClaimRows::toStored).toList());
  }

  private static Stored toStored(Row row) {
    return new Stored(
        new ClusterKey(row.getString(0), row.getString(1)), row.getString(2), toClaim(row));
  }

  /** Forgets the Clusters that were deleted, or that moved away. */
  Uni<Void> prune() {
    return query(
            "delete from cluster_manager"
                + " where not exists (select from resource where resource.uid = cluster_manager.uid)",
            Tuple.tuple())
        .replaceWithVoid();
  }

  private Uni<List<Row>> query(String statement, Tuple values) {
    return pool.preparedQuery(statement)
        .execute(values)
        .map(rows -> StreamSupport.stream(rows.spliterator(), false).toList());
  }

  private static Claim toClaim(Row row) {
    OffsetDateTime pending = row.getOffsetDateTime("pending_since");
    String successor = row.getString("successor");
    return new Claim(
        row.getLong("generation"),
        row.getString("origin"),
        pending == null ? null : pending.toInstant(),
        successor == null ? null : StoredJson.read(successor, Marker.class));
  }
}
