package io.clusterapi.cluster.history.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.history.Entry;
import io.clusterapi.cluster.history.KeptHistory;
import io.clusterapi.cluster.history.Level;
import io.clusterapi.cluster.history.Lifetime;
import io.clusterapi.cluster.history.Retention;
import io.clusterapi.cluster.history.Span;
import io.clusterapi.loop.database.Sessions;
import io.quarkus.hibernate.reactive.panache.Panache;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hibernate.reactive.mutiny.Mutiny;

/** Reads the history for the API. */
@ApplicationScoped
public class HistoryReader {
  /** A page of objects ends after this size. */
  private static final int MAX_PAGE_BYTES = 2 << 20;

  private static final String OF_CLUSTER = "e.namespace = :namespace and e.cluster = :cluster";

  private static final String LIFETIMES =
      """
      select e.namespace, e.cluster, e.uid, min(e.born), max(e.at), max(case when e.gone = true then e.at end)
      from HistoryEntryEntity e where e.kind = 'Cluster.cluster.x-k8s.io' and %s
      group by e.namespace, e.cluster, e.uid order by e.namespace, e.cluster, e.uid
      """;

  /** {@link Span} explains the last line. */
  private static final String ENTRIES =
      """
      select e.id, e.at, e.shown from HistoryEntryEntity e
      where e.namespace = :namespace and e.cluster = :cluster and e.id <= :newest and e.at >= :since
        and e.level <= :level and e.kind in :kinds
        and (e.at >= :begin or e.born > :previousEnd) and e.at < :nextBegin and e.born <= :ended
      """;

  private static final String LATEST =
      """
      select e.id, e.uid, e.bytes from HistoryEntryEntity e
      where e.namespace = :namespace and e.cluster = :cluster and e.gone = false and e.kind in :kinds
        and e.id in (
          select max(x.id) from HistoryEntryEntity x
          where x.namespace = :namespace and x.cluster = :cluster and x.at <= :at and x.uid > :after
          group by x.uid)
      order by e.uid
      """;

  /**
   * The entries that a reader wants and may see.
   *
   * @param kinds as {@code Kind.group}
   */
  public record Selection(KeptHistory history, Span span, Level level, Set<String> kinds) {}

  /** An entry of the timeline, with its place there. */
  public record Item(long id, Instant at, ObjectNode shown) {}

  /**
   * A page of objects.
   *
   * @param lastUid where the next page begins; empty after the last page
   */
  public record Objects(List<ObjectNode> items, Optional<String> lastUid) {}

  private final Sessions sessions;
  private final Retention retention;
  private final PersonDirectory people;
  private final Clock clock;

  HistoryReader(Sessions sessions, Retention retention, PersonDirectory people, Clock clock) {
    this.people = people;
    this.sessions = sessions;
    this.retention = retention;
    this.clock = clock;
  }

  /** Finds out what is kept under a name. The result has no clusters if nothing is kept. */
  public Uni<KeptHistory> describe(String namespace, String name) {
    Map<String, Object> cluster = Map.of("namespace", namespace, "cluster", name);
    String extent =
        "select e.since, (select max(x.id) from HistoryEntryEntity x"
            + " where x.namespace = :namespace and x.cluster = :cluster)"
            + " from HistoryExtentEntity e where "
            + OF_CLUSTER;
    return select(extent, cluster, 1)
        .chain(rows ->
            select(LIFETIMES.formatted(OF_CLUSTER), cluster, Integer.MAX_VALUE)
                .map(clusters ->
                    new KeptHistory(
                        namespace,
                        name,
                        retention,
                        clock.instant(),
                        rows.isEmpty() ? Instant.EPOCH : (Instant) rows.getFirst()[0],
                        clusters.stream().map(HistoryReader::toLifetime).toList(),
                        rows.isEmpty() || rows.getFirst()[1] == null
                            ? 0
                            : (Long) rows.getFirst()[1])));
  }

  /**
   * Lists clusters in order of namespace, name and UID.
   *
   * @param namespace empty for all
   * @param name empty for all
   * @param after the namespace, name and UID at the end of the previous page
   */
  public Uni<List<Lifetime>> listClusters(
      String namespace, String name, List<String> after, int limit) {
    Map<String, Object> values =
        new HashMap<>(Map.of("a", after.get(0), "b", after.get(1), "c", after.get(2)));
    String filter = "(e.namespace, e.cluster, e.uid) > (:a, :b, :c)";
    if (!namespace.isEmpty()) {
      filter += " and e.namespace = :namespace";
      values.put("namespace", namespace);
    }
    if (!name.isEmpty()) {
      filter += " and e.cluster = :cluster";
      values.put("cluster", name);
    }
    return select(LIFETIMES.formatted(filter), values, limit)
        .map(rows -> rows.stream().map(HistoryReader::toLifetime).toList());
  }

  /** Lists the entries before a place of the timeline, newest first. */
  public Uni<List<Item>> listBefore(Selection selection, Instant at, long id, int limit) {
    return listEntries(
        selection,
        "and e.at <= :at and (e.at < :at or e.id < :id) order by e.at desc, e.id desc",
        Map.of("at", at, "id", id),
        limit);
  }

  /** Lists the entries that arrived after an id, in order of arrival. */
  public Uni<List<Item>> listAfter(Selection selection, long id, int limit) {
    return listEntries(selection, "and e.id > :id order by e.id", Map.of("id", id), limit);
  }

  private Uni<List<Item>> listEntries(
      Selection selection, String rest, Map<String, Object> place, int limit) {
    KeptHistory history = selection.history();
    Span span = selection.span();
    Map<String, Object> values = new HashMap<>(place);
    values.putAll(
        Map.of(
            "namespace", history.namespace(),
            "cluster", history.name(),
            "newest", history.newestId(),
            "since", history.since(),
            "level", selection.level().rank(),
            "kinds", selection.kinds(),
            "previousEnd", span.previousEnd(),
            "begin", span.begin(),
            "ended", span.end(),
            "nextBegin", span.nextBegin()));
    return select(ENTRIES + rest, values, limit)
        .map(rows -> rows.stream().map(row -> toItem(row, selection.kinds())).toList())
        .chain(people::addDisplayNames);
  }

  /** Lists the objects as they were at a time, in order of UID. */
  public Uni<Objects> listObjects(
      KeptHistory history, Instant at, Set<String> kinds, String afterUid, int limit) {
    Map<String, Object> values =
        Map.of(
            "namespace", history.namespace(),
            "cluster", history.name(),
            "kinds", kinds,
            "at", at,
            "after", afterUid);
    return select(LATEST, values, limit + 1).chain(rows -> loadPage(history, rows, limit));
  }

  private Uni<Objects> loadPage(KeptHistory history, List<Object[]> rows, int limit) {
    List<Long> ids = new ArrayList<>();
    long bytes = 0;
    while (ids.size() < Math.min(limit, rows.size()) && bytes < MAX_PAGE_BYTES) {
      Object[] row = rows.get(ids.size());
      bytes += (Integer) row[2];
      ids.add((Long) row[0]);
    }
    Optional<String> lastUid =
        ids.size() < rows.size()
            ? Optional.of((String) rows.get(ids.size() - 1)[1])
            : Optional.empty();
    return select(
            "select e.uid, e.state from HistoryEntryEntity e where e.id in :ids and %s order by e.uid"
                .formatted(OF_CLUSTER),
            Map.of("namespace", history.namespace(), "cluster", history.name(), "ids", ids),
            limit)
        .map(states ->
            new Objects(
                states.stream().map(row -> Entry.parse((String) row[1])).toList(), lastUid));
  }

  private Uni<List<Object[]>> select(String query, Map<String, Object> values, int limit) {
    return sessions
        .read(() ->
            Panache.getSession()
                .chain(session -> {
                  Mutiny.SelectionQuery<Object[]> selection =
                      session.createSelectionQuery(query, Object[].class);
                  values.forEach(selection::setParameter);
                  return selection.setMaxResults(limit).getResultList();
                }))
        .plug(read -> sessions.asReader(values.getOrDefault("namespace", "").toString(), read));
  }

  /** A Cluster that moved away and back has an end before its last entry, and still exists. */
  private static Lifetime toLifetime(Object[] row) {
    Instant end = row[4].equals(row[5]) ? (Instant) row[5] : null;
    return new Lifetime((String) row[0], (String) row[1], (String) row[2], (Instant) row[3], end);
  }

  private static Item toItem(Object[] row, Set<String> kinds) {
    ObjectNode stored = Entry.parse((String) row[2]);
    if (!kinds.contains(Entry.kindOf(stored.at("/cause/object")))) {
      stored.remove("cause");
    }
    ObjectNode shown = stored.objectNode().put("id", row[0].toString()).setAll(stored);
    return new Item((Long) row[0], (Instant) row[1], shown);
  }
}
