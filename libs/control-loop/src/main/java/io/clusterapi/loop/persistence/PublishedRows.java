package io.clusterapi.loop.persistence;

import io.clusterapi.schemas.RecordKey;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.RowSet;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** The rows with which the leader finds and corrects late records on its topics (ADR 0068). */
@Singleton
public class PublishedRows {
  private static final String CURRENT =
      """
      with wanted as (
        select distinct * from unnest($1::text[], $2::text[], $3::text[]) as w(namespace, cluster, name))
      (select %s from journal
        where revision > $4 and (namespace, name) in (select namespace, name from wanted) limit 1)
      union all
      select revision, 'MODIFIED', '', kind, namespace, name, cluster, null, uid, object, null,
          (select notes from journal j where j.revision = resource.revision), %d, clock_timestamp()
        from resource join wanted using (namespace, cluster, name)
      union all
      select source_revision, 'PUBLISHED', topic, kind, namespace, name, cluster, null, '', null, payload, null, 0,
          clock_timestamp()
        from view where (namespace, cluster, name, kind, topic) in
          (select * from unnest($1::text[], $2::text[], $3::text[], $5::text[], $6::text[]))
      """
          .formatted(Journal.COLUMNS, JournalEntry.DESIRED | JournalEntry.OBSERVED);

  private static final String ABSENT =
      """
      select n::int from unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::text[])
        with ordinality as w(namespace, cluster, name, kind, topic, n)
      where not exists (select from resource r
          where (r.namespace, r.cluster, r.name, split_part(r.kind, '.', 1)) = (w.namespace, w.cluster, w.name, w.kind))
        and not exists (select from view v
          where (v.namespace, v.cluster, v.topic, v.kind, v.name) = (w.namespace, w.cluster, w.topic, w.kind, w.name))
      """;

  private static final String SAVE =
      """
      insert into topic_checkpoint (topic, number, next_offset, revision)
        select * from unnest($1::text[], $2::int[], $3::bigint[], $4::bigint[])
        on conflict (topic, number) do update set next_offset = excluded.next_offset, revision = excluded.revision
      """;

  private final Pool pool;
  private final Journal journal;

  /** A key on one topic. */
  public record TopicKey(String topic, RecordKey key) {}

  /**
   * How far a partition is searched.
   *
   * @param revision the highest revision of this service before that offset
   */
  public record Checkpoint(String topic, int partition, long nextOffset, long revision) {}

  PublishedRows(Pool pool, Journal journal) {
    this.pool = pool;
    this.journal = journal;
  }

  /**
   * The stored states with the names of these keys, as entries. If the journal has entries with
   * such a name after the given revision, one of them is in the answer too.
   */
  public Uni<List<JournalEntry>> current(Collection<TopicKey> keys, long published) {
    return pool.preparedQuery(CURRENT)
        .execute(
            Tuple.of(
                texts(keys, one -> one.key().namespace()),
                texts(keys, one -> one.key().cluster()),
                texts(keys, one -> one.key().name()),
                published,
                texts(keys, one -> one.key().kind()),
                texts(keys, TopicKey::topic)))
        .call(new SchemaTable(pool)::learnPayloads)
        .map(rows -> list(rows, row -> journal.entry(row, false)));
  }

  /** Those of these keys for which nothing is stored. */
  public Uni<List<TopicKey>> findAbsent(List<TopicKey> keys) {
    return pool.preparedQuery(ABSENT)
        .execute(
            Tuple.of(
                texts(keys, one -> one.key().namespace()),
                texts(keys, one -> one.key().cluster()),
                texts(keys, one -> one.key().name()),
                texts(keys, one -> one.key().kind()),
                texts(keys, TopicKey::topic)))
        .map(rows -> list(rows, row -> keys.get(row.getInteger(0) - 1)));
  }

  /** The topics of the journal's states that are no API objects. */
  public Uni<List<String>> journalTopics() {
    return pool.query(
            "select distinct topic from journal where change in ('PUBLISHED', 'RETRACTED')")
        .execute()
        .map(rows -> list(rows, row -> row.getString(0)));
  }

  public Uni<List<Checkpoint>> checkpoints() {
    return pool.query("select topic, number, next_offset, revision from topic_checkpoint")
        .execute()
        .map(rows -> list(rows, PublishedRows::checkpoint));
  }

  /** Needs no term: after an older checkpoint, the leader only reads some records again. */
  public Uni<Void> save(List<Checkpoint> checkpoints) {
    return pool.preparedQuery(SAVE)
        .execute(
            Tuple.of(
                texts(checkpoints, Checkpoint::topic),
                checkpoints.stream().map(Checkpoint::partition).toArray(Integer[]::new),
                checkpoints.stream().map(Checkpoint::nextOffset).toArray(Long[]::new),
                checkpoints.stream().map(Checkpoint::revision).toArray(Long[]::new)))
        .replaceWithVoid();
  }

  private static Checkpoint checkpoint(Row row) {
    return new Checkpoint(row.getString(0), row.getInteger(1), row.getLong(2), row.getLong(3));
  }

  private static <T> String[] texts(Collection<T> items, Function<T, String> field) {
    return items.stream().map(field).toArray(String[]::new);
  }

  private static <T> List<T> list(RowSet<Row> rows, Function<Row, T> read) {
    List<T> items = new ArrayList<>();
    rows.forEach(row -> items.add(read.apply(row)));
    return items;
  }
}
