package io.clusterapi.loop.persistence.history;

import io.clusterapi.loop.database.Sessions;
import io.clusterapi.loop.persistence.Journal;
import io.clusterapi.loop.persistence.ResourceStore;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads events from the notes in the journal. Nothing else is stored for them. */
@ApplicationScoped
public class JournalEventLog implements EventLog {
  private static final int MOST = 5_000;

  private static final String QUERY =
      """
      select j.kind, j.namespace, j.name, j.uid, note->>'reason' as reason, note->>'message' as message,
             count(*) as times, min(j.committed_at) as first, max(j.committed_at) as last,
             max(j.revision) as revision
      from journal j cross join lateral jsonb_array_elements(j.notes::jsonb) as note
      where j.notes is not null and (cardinality($1::text[]) = 0 or j.namespace = any($1))
      group by 1, 2, 3, 4, 5, 6
      order by revision desc
      limit %d
      """
          .formatted(MOST);

  /** Reads only the notes of objects that changed since the revision. */
  private static final String NEWS =
      """
      with touched as (
        select distinct j.uid, note->>'reason' as reason, note->>'message' as message
        from journal j cross join lateral jsonb_array_elements(j.notes::jsonb) as note
        where j.revision > $2 and j.notes is not null and (cardinality($1::text[]) = 0 or j.namespace = any($1))
      ), theirs as materialized (
        select * from journal j where j.notes is not null and j.uid in (select uid from touched)
      )
      select j.kind, j.namespace, j.name, j.uid, note->>'reason' as reason, note->>'message' as message,
             count(*) as times, min(j.committed_at) as first, max(j.committed_at) as last,
             max(j.revision) as revision
      from theirs j cross join lateral jsonb_array_elements(j.notes::jsonb) as note
      where (j.uid, note->>'reason', note->>'message') in (select uid, reason, message from touched)
      group by 1, 2, 3, 4, 5, 6
      order by revision\
      """;

  private final Pool pool;
  private final Journal journal;
  private final Sessions sessions;

  public JournalEventLog(Pool pool, Journal journal, Sessions sessions) {
    this.sessions = sessions;
    this.pool = pool;
    this.journal = journal;
  }

  @Override
  public Uni<NewEvents> since(Set<String> namespaces, long after) {
    long newest = journal.newest();
    if (hasNoNewEvents(after)) {
      return Uni.createFrom().item(new NewEvents(List.of(), Math.max(after, newest)));
    }
    Uni<Long> oldest =
        journal.inMemoryAfter(after, 1).isPresent()
            ? Uni.createFrom().item(after)
            : journal.oldest();
    return oldest.chain(from -> {
      if (after < from) {
        throw new ResourceStore.Expired(after, from);
      }
      return pool.preparedQuery(NEWS)
          .execute(Tuple.of(namespaces.toArray(String[]::new), after))
          .plug(read -> sessions.asReader(String.join("", namespaces), read))
          .map(rows -> {
            List<Event> events = readEvents(rows);
            // The table may be ahead of memory. Revisions are in the order of commits.
            long last = events.isEmpty() ? 0 : events.getLast().revision();
            return new NewEvents(events, Math.max(newest, last));
          });
    });
  }

  /** Most entries are published states, which cause no event. They cost no query. */
  private boolean hasNoNewEvents(long after) {
    return journal
        .inMemoryAfter(after, Integer.MAX_VALUE)
        .map(entries -> entries.stream().allMatch(entry -> entry.acts().isEmpty()))
        .orElse(false);
  }

  @Override
  public long newest() {
    return journal.newest();
  }

  @Override
  public Runnable onNewEvents(Runnable listener) {
    return journal.follow(listener);
  }

  @Override
  public Uni<List<Event>> events(Set<String> namespaces) {
    return pool.preparedQuery(QUERY)
        .execute(Tuple.of(namespaces.toArray(String[]::new)))
        .plug(read -> sessions.asReader(String.join("", namespaces), read))
        .map(JournalEventLog::readEvents);
  }

  private static List<Event> readEvents(Iterable<Row> rows) {
    List<Event> events = new ArrayList<>();
    for (Row row : rows) {
      if (Journal.isKnown(row.getString("kind"))) {
        events.add(event(row));
      }
    }
    return events;
  }

  private static Event event(Row row) {
    return new Event(
        Journal.kind(row.getString("kind")),
        row.getString("namespace"),
        row.getString("name"),
        row.getString("uid"),
        row.getString("reason"),
        row.getString("message"),
        row.getLong("times"),
        row.getOffsetDateTime("first").toInstant(),
        row.getOffsetDateTime("last").toInstant(),
        row.getLong("revision"));
  }
}
