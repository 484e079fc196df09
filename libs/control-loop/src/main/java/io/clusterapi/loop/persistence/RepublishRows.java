package io.clusterapi.loop.persistence;

import io.clusterapi.failure.PlainWords;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jboss.logging.Logger;

/** Reads, page by page, everything that this service can publish again (ADR 0083). */
@Singleton
public class RepublishRows {
  private static final Logger LOG = Logger.getLogger(RepublishRows.class);

  /** A page ends with the object that takes it beyond 2 MB. */
  private static final String OBJECTS =
      """
      select revision, 'MODIFIED', '', kind, namespace, name, cluster, null, uid, object, null::bytea,
        (select notes from journal j where j.revision = sized.revision), 3, clock_timestamp()
      from (select *, sum(octet_length(object)) over (order by uid) - octet_length(object) as before
        from (select uid, kind, namespace, name, cluster, revision, object from resource
          where uid > $1 order by uid limit 200) page) sized
      where before < 2000000 order by uid
      """;

  private static final String OBSERVATIONS =
      """
      select source_revision, 'PUBLISHED', topic, kind, namespace, name, cluster, null, '', null, payload,
        null, 0, clock_timestamp()
      from view where (namespace, cluster, topic, kind, name) > ($1, $2, $3, $4, $5) and topic = any($6)
      order by namespace, cluster, topic, kind, name limit 200
      """;

  private static final String TOMBSTONES =
      """
      select revision, 'RETRACTED', topic, kind, namespace, name, cluster, null, uid, null, null::bytea,
        null, 0, committed_at
      from sent_tombstone where revision > $1 and revision <= $2 order by revision limit 50
      """;

  /**
   * Receivers know a command's id for 15 days, so an older command could take effect twice. A
   * request that its sender has withdrawn is left out: the withdrawal may have arrived without it.
   */
  private static final String COMMANDS =
      """
      select revision, 'COMMAND', topic, kind, namespace, name, cluster, null, id, null, payload,
        null, 0, committed_at
      from sent_command c
      where revision > $1 and revision <= $2 and committed_at > clock_timestamp() - interval '14 days'
        and (kind not in ('CreateMachine', 'ProvisionMachine', 'PrepareBootstrap')
          or ((select true from resource r where (r.namespace, r.cluster) = (c.namespace, c.cluster)
              and (c.kind <> 'CreateMachine' or r.name = c.name) limit 1)
            and (select true from sent_command w
              where (w.namespace, w.cluster, w.name, w.topic) = (c.namespace, c.cluster, c.name, c.topic)
                and w.revision > c.revision
                and w.kind in ('DeleteMachine', 'DeprovisionMachine', 'DiscardBootstrap') limit 1) is null))
      order by revision limit 200
      """;

  /**
   * Some entries, and the way to the following ones.
   *
   * @param next reads the next page when it is subscribed to; empty at the end
   */
  public record Page(List<JournalEntry> entries, Optional<Uni<Page>> next) {}

  private final Pool pool;
  private final Journal journal;

  RepublishRows(Pool pool, Journal journal) {
    this.pool = pool;
    this.journal = journal;
  }

  /** The API objects, as if each had just changed in all its aspects. */
  public Uni<Page> objects() {
    return read(OBJECTS, Tuple.of(""), last -> Tuple.of(last.getString("uid")));
  }

  /** The states on these topics that are no API objects. */
  public Uni<Page> observations(Set<String> topics) {
    String[] own = topics.toArray(String[]::new);
    return read(
        OBSERVATIONS,
        Tuple.of("", "", "", "", "", own),
        last ->
            Tuple.of(
                last.getString("namespace"),
                last.getString("cluster"),
                last.getString("topic"),
                last.getString("kind"),
                last.getString("name"),
                own));
  }

  /** The recent tombstones up to a revision. The id of an entry is the deleted UID, or empty. */
  public Uni<Page> tombstones(long upTo) {
    return read(TOMBSTONES, Tuple.of(0L, upTo), last -> Tuple.of(last.getLong("revision"), upTo));
  }

  /** The recent commands up to a revision. */
  public Uni<Page> commands(long upTo) {
    return read(COMMANDS, Tuple.of(0L, upTo), last -> Tuple.of(last.getLong("revision"), upTo));
  }

  /** Deletes old tombstones and commands. Call it only while Kafka is known to be intact. */
  public Uni<Void> prune() {
    return pool.query(
            "with commands as (delete from sent_command where committed_at < clock_timestamp() - interval '14 days')"
                + " delete from sent_tombstone where committed_at < clock_timestamp() - interval '14 days'")
        .execute()
        .replaceWithVoid();
  }

  private Uni<Page> read(String query, Tuple values, Function<Row, Tuple> following) {
    return pool.preparedQuery("select * from (%s) as entry(%s)".formatted(query, Journal.COLUMNS))
        .execute(values)
        .call(new SchemaTable(pool)::learnPayloads)
        .map(rows -> {
          List<JournalEntry> entries = new ArrayList<>();
          Row last = null;
          for (Row row : rows) {
            toEntry(row).ifPresent(entries::add);
            last = row;
          }
          return new Page(
              entries,
              Optional.ofNullable(last).map(row -> read(query, following.apply(row), following)));
        });
  }

  /** One unreadable row, such as a Secret without its key, must not stop all clusters. */
  private Optional<JournalEntry> toEntry(Row row) {
    try {
      return Optional.of(journal.entry(row, false));
    } catch (RuntimeException e) {
      LOG.errorf(
          "%s %s/%s is not republished: %s",
          row.getString("kind"),
          row.getString("namespace"),
          row.getString("name"),
          PlainWords.of(e));
      return Optional.empty();
    }
  }
}
