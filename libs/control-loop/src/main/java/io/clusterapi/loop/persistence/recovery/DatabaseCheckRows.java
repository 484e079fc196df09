package io.clusterapi.loop.persistence.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.leadership.Announcements;
import io.clusterapi.loop.leadership.Locks;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.recovery.DatabaseState;
import io.clusterapi.model.recovery.DatabaseState.Check;
import io.clusterapi.model.recovery.DatabaseState.Phase;
import io.clusterapi.model.recovery.DatabaseState.Start;
import io.clusterapi.postgres.Replication;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/** Stores the check of the database, and the recovery from a loss. Each change may be repeated. */
@Singleton
public class DatabaseCheckRows {
  /** The reasons of the rows in {@code held_cluster} that stand for the hold of all clusters. */
  public static final List<String> HELD_WITH_ALL =
      List.of("the database went back; run " + DatabaseState.COMMAND);

  private static final String READ =
      """
      select case when coalesce(server = identity, true) then 'Current' when checked = identity then 'Checked'
          else 'Checking' end,
        phase, finding, id, first_revision, first_revisions::text, revision, identity, baseline, offsets::text
      from database_check, store, clock, server_identity() as identity
      """;

  /** Each replica follows the round. */
  private static final String TELL_REPLICAS =
      " update sharing set round = round + 1 where exists (select from changed)";

  /** The first check after an upgrade waits for nobody: the gateway may be of the older release. */
  private static final String PASS =
      """
      with changed as (
        update database_check set checked = $1, baseline = null, offsets = null,
          server = case when server = '' then $1 else server end
        where $1 = server_identity() returning 1)
      """;

  private static final String CONFIRM =
      """
      with changed as (
        update database_check set server = checked where checked = server_identity() and server <> checked returning 1)
      """;

  private static final String HOLD =
      "select hold_after_loss($1, $2, $3, $4) from database_check where first_revision = $5 for update";

  private static final String REBUILD =
      """
      with changed as (
        update database_check set phase = 'Rebuilding', first_revisions = $1::text::jsonb
        where phase <> 'None' and first_revision = $2 returning 1),
      unheld as (delete from held_cluster where reasons = array[$3::text] and exists (select from changed))
      """;

  private static final String RESUME =
      """
      with changed as (update database_check set phase = 'None', finding = '' where phase = 'Rebuilding' returning 1)
      """;

  /**
   * The rows at one moment.
   *
   * @param revision of the last commit
   * @param server identifies the server that has answered
   * @param baseline what a new leader found there, until it has compared that with Kafka
   */
  public record Stored(
      DatabaseState state, long revision, String server, Optional<Baseline> baseline) {}

  /**
   * @param offsets the records before these are known to belong to stored commits
   */
  public record Baseline(long revision, Map<TopicPartition, Long> offsets) {}

  private final Pool pool;
  private final Locks locks;
  private final Announcements announcements;

  DatabaseCheckRows(Pool pool, Locks locks, Announcements announcements) {
    this.pool = pool;
    this.locks = locks;
    this.announcements = announcements;
  }

  /** For a leader, before it writes. */
  public Uni<Void> open(String service) {
    return pool.preparedQuery("select open_store($1)::text")
        .execute(Tuple.of(service))
        .replaceWithVoid();
  }

  /** False also if the server hides its replication, as a managed one may. */
  public Uni<Boolean> replicatesAsynchronously() {
    return pool.query(Replication.FIND_ASYNCHRONOUS)
        .execute()
        .map(rows -> rows.size() > 0)
        .onFailure()
        .recoverWithItem(false);
  }

  public Uni<Stored> read() {
    return pool.query(READ).execute().map(rows -> toStored(rows.iterator().next()));
  }

  /** Notes that this service has lost nothing on a server, unless another has replaced it. */
  public Uni<Void> pass(String server) {
    return changeForAll(PASS, Tuple.of(server));
  }

  public Uni<Void> confirm() {
    return changeForAll(CONFIRM, Tuple.tuple());
  }

  /**
   * Holds all clusters, unless somebody has since {@code before}. Every process has to restart.
   *
   * @param known the newest revision that is known to have existed
   * @param received the topics whose states other services own
   */
  public Uni<Void> hold(
      DatabaseState before, String finding, long known, Collection<String> received) {
    return pool.preparedQuery(HOLD)
        .execute(
            Tuple.of(
                finding,
                known,
                received.toArray(String[]::new),
                HELD_WITH_ALL.getFirst(),
                before.own().revision()))
        .replaceWithVoid();
  }

  /** Changes nothing if the service has been held again since it reported its own start. */
  public Uni<Void> rebuild(Map<String, Start> starts, Start own) {
    return changeForAll(
        REBUILD,
        Tuple.of(Mapper.valueToTree(starts).toString(), own.revision(), HELD_WITH_ALL.getFirst()));
  }

  public Uni<Void> resume() {
    return changeForAll(RESUME, Tuple.tuple());
  }

  private Uni<Void> changeForAll(String change, Tuple values) {
    return pool.preparedQuery(change + TELL_REPLICAS)
        .execute(values)
        .invoke(rows -> {
          if (rows.rowCount() > 0) {
            locks.wake();
            announcements.announceRound();
          }
        })
        .replaceWithVoid();
  }

  private static Stored toStored(Row row) {
    Map<String, Start> starts = new TreeMap<>();
    parse(row.getString(5))
        .forEachEntry((service, start) -> starts.put(service, Mapper.value(start, Start.class)));
    return new Stored(
        new DatabaseState(
            Check.valueOf(row.getString(0)),
            Phase.valueOf(row.getString(1)),
            row.getString(2),
            new Start(row.getString(3), row.getLong(4)),
            starts),
        row.getLong(6),
        row.getString(7),
        Optional.ofNullable(row.getLong(8))
            .map(revision -> new Baseline(revision, toOffsets(row.getString(9)))));
  }

  private static Map<TopicPartition, Long> toOffsets(String text) {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    for (JsonNode one : parse(text)) {
      offsets.put(new TopicPartition(one.get(0).asText(), one.get(1).asInt()), one.get(2).asLong());
    }
    return offsets;
  }

  private static JsonNode parse(String text) {
    try {
      return Mapper.json().readTree(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
