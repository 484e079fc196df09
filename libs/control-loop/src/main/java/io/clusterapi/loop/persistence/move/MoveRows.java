package io.clusterapi.loop.persistence.move;

import io.clusterapi.loop.database.Sessions;
import io.clusterapi.loop.leadership.Leadership;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.DeletedObject;
import io.clusterapi.model.move.HeldCluster;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.move.MoveEntry;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** The tables of moves. Panache reads them; each write is a statement that checks the term. */
@ApplicationScoped
public class MoveRows {
  private final Pool pool;
  private final Sessions sessions;
  private final Leadership leadership;

  MoveRows(Pool pool, Sessions sessions, Leadership leadership) {
    this.pool = pool;
    this.sessions = sessions;
    this.leadership = leadership;
  }

  /** Identifies the tables of this service. */
  public Uni<String> storeId() {
    return sessions.read(() -> StoreEntity.<StoreEntity>findById(true)).map(row -> row.identity);
  }

  /** The move that has not ended. There is one at most. */
  public Uni<Optional<Move>> open() {
    return sessions
        .read(() -> MoveEntity.<MoveEntity>find("ended", false).firstResult())
        .map(MoveRows::toMove);
  }

  public Uni<Optional<Move>> find(String id) {
    return sessions.read(() -> MoveEntity.<MoveEntity>findById(id)).map(MoveRows::toMove);
  }

  public Uni<Void> insert(Move move, boolean ended) {
    return asLeader(
        "insert into move (id, side, peer, peer_name, namespaces, phase, ended) values ($1, $2, $3, $4, $5, $6, $7)",
        Tuple.of(
                move.id(),
                move.side().name(),
                move.peer(),
                move.peerName(),
                MoveEntity.packNamespaces(move),
                move.phase().name())
            .addBoolean(ended));
  }

  /** Compares and sets the phase. */
  public Uni<Void> advance(Move move, Move.Phase expected) {
    return asLeader(
        "update move set phase = $2 where id = $1 and phase = $3",
        Tuple.of(move.id(), move.phase().name(), expected.name()));
  }

  public Uni<Void> end(String id) {
    return asLeader(
        "with ended as (update move set ended = true where id = $1 and not ended returning peer, phase)"
            + ", unheld as (delete from held_cluster where exists (select from ended where peer = $2 and phase = 'ABORTED'))"
            + " delete from arrival where exists (select from ended)",
        Tuple.of(id, Move.BACKUP));
  }

  /** Notes what is about to be stored. */
  public Uni<Void> expect(List<MoveEntry> entries) {
    return asLeader(
        "insert into arrival select * from unnest($1::text[], $2::text[], $3::text[])"
            + " on conflict (key) do update set uid = excluded.uid",
        Tuple.of(
            entries.stream().map(MoveEntry::key).toArray(String[]::new),
            entries.stream().map(MoveEntry::namespace).toArray(String[]::new),
            entries.stream().map(MoveEntry::uid).toArray(String[]::new)));
  }

  /** The UIDs of what the open move has brought to a namespace, by key. */
  public Uni<Map<String, String>> arrivals(String namespace) {
    return sessions
        .read(() -> ArrivalEntity.<ArrivalEntity>list("namespace", namespace))
        .map(rows -> rows.stream().collect(Collectors.toMap(row -> row.key, row -> row.uid)));
  }

  /** Whether the open move has brought this object. */
  public Uni<Boolean> hasArrived(MoveEntry entry) {
    return sessions
        .read(() -> ArrivalEntity.<ArrivalEntity>findById(entry.key()))
        .map(row -> row != null && row.uid.equals(entry.uid()));
  }

  /** The last revision in these namespaces, if the relay has saved a position past it; else -1. */
  public Uni<Long> relayed(List<String> namespaces) {
    return pool.preparedQuery(
            "select case when newest <= position then newest else -1 end from relay,"
                + " (select coalesce(max(revision), 0) as newest from journal"
                + " where namespace = any($1)) as written")
        .execute(Tuple.tuple().addArrayOfString(namespaces.toArray(String[]::new)))
        .map(rows -> rows.iterator().next().getLong(0));
  }

  public Uni<List<HeldCluster>> held() {
    return pool.query("select namespace, cluster, reasons from held_cluster order by 1, 2")
        .execute()
        .map(
            rows -> StreamSupport.stream(rows.spliterator(), false).map(MoveRows::toHeld).toList());
  }

  private static HeldCluster toHeld(Row row) {
    return new HeldCluster(
        new ClusterName(row.getString(0), row.getString(1)), List.of(row.getArrayOfStrings(2)));
  }

  /** Replaces the held clusters, in two steps. So the fence must stand. */
  public Uni<Void> replaceHeld(List<HeldCluster> clusters) {
    return asLeader("delete from held_cluster", Tuple.tuple())
        .chain(() ->
            asLeader(
                "insert into held_cluster select cluster->>'namespace', cluster->>'name', reasons"
                    + " from jsonb_to_recordset($1::text::jsonb) as given(cluster jsonb, reasons text[])",
                Tuple.of(Mapper.json().valueToTree(clusters).toString())));
  }

  public Uni<Void> removeHeld(List<ClusterName> clusters) {
    return asLeader(
        "delete from held_cluster where (namespace, cluster) in"
            + " (select * from unnest($1::text[], $2::text[]))",
        Tuple.of(
            clusters.stream().map(ClusterName::namespace).toArray(String[]::new),
            clusters.stream().map(ClusterName::name).toArray(String[]::new)));
  }

  /** The next reconciliation that reads their clusters collects the dependants of these owners. */
  public Uni<Void> addGoneOwners(List<DeletedObject> owners) {
    return asLeader(
        "insert into gone_owner select * from jsonb_to_recordset($1::text::jsonb)"
            + " as given(namespace text, cluster text, uid text, kind text, at timestamptz) on conflict do nothing",
        Tuple.of(Mapper.json().valueToTree(owners).toString()));
  }

  private Uni<Void> asLeader(String statement, Tuple values) {
    return pool.withTransaction(connection ->
            connection
                .preparedQuery("select 1 from leadership where term = $1 for share")
                .execute(Tuple.of(leadership.term()))
                .chain(led ->
                    led.size() == 0
                        ? Uni.createFrom().failure(leadership.superseded())
                        : connection.preparedQuery(statement).execute(values)))
        .replaceWithVoid();
  }

  private static Optional<Move> toMove(MoveEntity row) {
    return Optional.ofNullable(row).map(MoveEntity::toMove);
  }
}
