package io.clusterapi.cluster.history.store;

import io.clusterapi.cluster.history.Cause;
import io.clusterapi.cluster.history.Change;
import io.clusterapi.cluster.history.Entries;
import io.clusterapi.cluster.history.Entry;
import io.clusterapi.cluster.history.ObjectKey;
import io.clusterapi.cluster.history.Retention;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.loop.plan.ClusterKey;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.RowSet;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Writes the history's tables. Its methods block, and only one thread at a time may call them. */
@ApplicationScoped
public class HistoryWriter {
  /** By then Kafka has dropped the records of a deleted namespace. */
  private static final Duration DELETED_NAMESPACE_KEPT = Duration.ofDays(15);

  private static final String LATEST =
      """
      select k.*, e.* from unnest($1::text[], $2::text[], $3::text[]) as k(namespace, cluster, uid)
        cross join lateral (
          select revision, at, born, gone, object, cause from history_entry
          where namespace = k.namespace and cluster = k.cluster and uid = k.uid
          order by revision desc limit 1) e
      """;

  /** Leaves out late records of a deleted namespace: its name may have a new tenant. */
  private static final String INSERT =
      """
      with stored as (
        insert into history_entry
          (namespace, cluster, uid, kind, entry, cause, object, revision, at, born, gone, level, bytes)
        select namespace, cluster, uid, kind, entry, cause, object, revision, at, born, gone, level,
            octet_length(entry) + octet_length(object)
          from unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::text[], $6::text[], $7::text[],
              $8::bigint[], $9::timestamptz[], $10::timestamptz[], $11::boolean[], $12::int[])
            with ordinality as i(namespace, cluster, uid, kind, entry, cause, object, revision, at, born, gone, level, n)
          where at > coalesce(
            (select since from history_extent x where x.namespace = i.namespace and x.cluster = ''), '-infinity')
          order by n
        on conflict do nothing
        returning namespace, cluster, at, bytes
      )
      insert into history_extent as x (namespace, cluster, since, bytes)
        select namespace, cluster, min(at), sum(bytes) from stored group by namespace, cluster
      on conflict (namespace, cluster) do update
        set bytes = x.bytes + excluded.bytes,
          since = case when x.trimmed then x.since else least(x.since, excluded.since) end
      returning namespace, cluster, since, bytes
      """;

  private static final String TRIM =
      """
      with removed as (
        delete from history_entry where namespace = $1 and cluster = $2 and id = any($3)
      ), emptied as (
        delete from history_extent where namespace = $1 and cluster = $2 and $6
      )
      update history_extent set since = $4, trimmed = true, bytes = $5
        where namespace = $1 and cluster = $2 and not $6
      """;

  private static final String ERASE =
      """
      with removed as (
        delete from history_entry where namespace = $1 and at <= $2
      ), emptied as (
        delete from history_extent x where namespace = $1 and cluster <> '' and not exists
          (select from history_entry e where e.namespace = $1 and e.cluster = x.cluster and e.at > $2)
      )
      insert into history_extent as x (namespace, cluster, since, bytes) values ($1, '', $2, 0)
      on conflict (namespace, cluster) do update set since = greatest(x.since, excluded.since)
      """;

  /** The rules of the history fail on a record of the batch. Another try would fail too. */
  public static final class UnusableRecord extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnusableRecord(RuntimeException cause) {
      super(
          "the Kafka record cannot be added to the cluster's history: " + PlainWords.of(cause),
          cause);
    }
  }

  private final Pool pool;
  private final Retention retention;
  private final HistoryWatchers watchers;

  HistoryWriter(Pool pool, Retention retention, HistoryWatchers watchers) {
    this.pool = pool;
    this.retention = retention;
    this.watchers = watchers;
  }

  /** Stores a batch with one read and one commit, and trims the clusters that became too large. */
  public void store(List<Change> batch) {
    List<Change> changes = new ArrayList<>();
    for (Change change : batch) {
      if (change.endsNamespace()) {
        execute(ERASE, Tuple.of(change.event().getNamespace(), toSql(change.event().getAt())));
      } else {
        changes.add(change);
      }
    }
    List<Entry> entries = changes.isEmpty() ? List.of() : toEntries(changes);
    if (!entries.isEmpty()) {
      for (Row extent : execute(INSERT, toColumns(entries))) {
        if (extent.getLong("bytes") > retention.maxBytes()) {
          trim(clusterOf(extent), timeOf(extent, "since"));
        }
      }
    }
    // Also without new entries: an earlier try may have stored them and lost the answer.
    changes.stream()
        .map(change -> new ClusterKey(change.key().namespace(), change.key().cluster()))
        .distinct()
        .forEach(watchers::wake);
  }

  /**
   * Removes the entries before a time from some clusters.
   *
   * @return whether further clusters may have such entries
   */
  public boolean expire(Instant cutoff, int maxClusters) {
    RowSet<Row> old =
        execute(
            "select namespace, cluster from history_extent where since < $1 and bytes > 0 limit $2",
            Tuple.of(toSql(cutoff), maxClusters));
    old.forEach(extent -> trim(clusterOf(extent), cutoff));
    if (old.size() == maxClusters) {
      return true;
    }
    execute(
        "delete from history_extent where cluster = '' and since < $1",
        Tuple.of(toSql(cutoff.minus(DELETED_NAMESPACE_KEPT))));
    return false;
  }

  private void trim(ClusterKey cluster, Instant since) {
    List<Retention.Row> rows = new ArrayList<>();
    for (Row row :
        execute(
            "select id, uid, at, gone, bytes from history_entry where namespace = $1 and cluster = $2",
            Tuple.of(cluster.namespace(), cluster.cluster()))) {
      rows.add(
          new Retention.Row(
              row.getLong("id"),
              row.getString("uid"),
              timeOf(row, "at"),
              row.getBoolean("gone"),
              row.getInteger("bytes")));
    }
    Retention.Trim trim = retention.trim(rows, since);
    execute(
        TRIM,
        Tuple.of(cluster.namespace(), cluster.cluster())
            .addArrayOfLong(trim.removed().toArray(Long[]::new))
            .addOffsetDateTime(toSql(trim.since()))
            .addLong(trim.bytes())
            .addBoolean(trim.removed().size() == rows.size()));
  }

  private List<Entry> toEntries(List<Change> changes) {
    List<ObjectKey> keys =
        changes.stream()
            .flatMap(change -> Stream.concat(Stream.of(change.key()), change.owner().stream()))
            .distinct()
            .toList();
    RowSet<Row> rows =
        execute(
            LATEST,
            Tuple.tuple()
                .addArrayOfString(texts(keys, ObjectKey::namespace))
                .addArrayOfString(texts(keys, ObjectKey::cluster))
                .addArrayOfString(texts(keys, ObjectKey::uid)));
    try {
      Map<ObjectKey, Entry.State> latest = new HashMap<>();
      for (Row row : rows) {
        latest.put(
            new ObjectKey(
                row.getString("namespace"), row.getString("cluster"), row.getString("uid")),
            new Entry.State(
                row.getLong("revision"),
                timeOf(row, "at"),
                timeOf(row, "born"),
                row.getBoolean("gone"),
                Entry.parse(row.getString("object")),
                row.getString("cause") == null ? null : Cause.parse(row.getString("cause"))));
      }
      return Entries.of(changes, latest);
    } catch (RuntimeException e) {
      throw new UnusableRecord(e);
    }
  }

  private static Tuple toColumns(List<Entry> entries) {
    List<Entry.State> states = entries.stream().map(Entry::state).toList();
    return Tuple.tuple()
        .addArrayOfString(texts(entries, entry -> entry.key().namespace()))
        .addArrayOfString(texts(entries, entry -> entry.key().cluster()))
        .addArrayOfString(texts(entries, entry -> entry.key().uid()))
        .addArrayOfString(texts(entries, Entry::kind))
        .addArrayOfString(texts(entries, entry -> entry.shown().toString()))
        .addArrayOfString(
            texts(states, state -> state.cause() == null ? null : state.cause().toText()))
        .addArrayOfString(texts(states, state -> state.object().toString()))
        .addArrayOfLong(states.stream().map(Entry.State::revision).toArray(Long[]::new))
        .addArrayOfOffsetDateTime(times(states, Entry.State::at))
        .addArrayOfOffsetDateTime(times(states, Entry.State::born))
        .addArrayOfBoolean(states.stream().map(Entry.State::gone).toArray(Boolean[]::new))
        .addArrayOfInteger(
            entries.stream().map(entry -> entry.level().rank()).toArray(Integer[]::new));
  }

  private RowSet<Row> execute(String statement, Tuple values) {
    return pool.preparedQuery(statement).execute(values).await().indefinitely();
  }

  private static <T> String[] texts(List<T> rows, Function<T, String> column) {
    return rows.stream().map(column).toArray(String[]::new);
  }

  private static <T> OffsetDateTime[] times(List<T> rows, Function<T, Instant> column) {
    return rows.stream().map(column).map(HistoryWriter::toSql).toArray(OffsetDateTime[]::new);
  }

  private static OffsetDateTime toSql(Instant time) {
    return time.atOffset(ZoneOffset.UTC);
  }

  private static Instant timeOf(Row row, String column) {
    return row.getOffsetDateTime(column).toInstant();
  }

  private static ClusterKey clusterOf(Row row) {
    return new ClusterKey(row.getString("namespace"), row.getString("cluster"));
  }
}
