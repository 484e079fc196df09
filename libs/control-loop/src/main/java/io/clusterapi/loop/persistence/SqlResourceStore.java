package io.clusterapi.loop.persistence;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.database.HeldCursors;
import io.clusterapi.loop.database.Sessions;
import io.clusterapi.loop.persistence.seal.SecretSeal;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.trace.Traces;
import io.clusterapi.model.Kind;
import io.clusterapi.planning.Note;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.RowSet;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The store on top of queries and {@link Commits}. */
@ApplicationScoped
public class SqlResourceStore implements ResourceStore {
  /** Their cluster-name label is always {@code spec.clusterName}, which has an index. */
  private static final Set<String> LABELLED_BY_ADMISSION =
      Set.of("Machine", "MachineSet", "MachineDeployment", "MachineHealthCheck");

  /** Each word costs the database a search through each object. */
  private static final int MOST_WORDS = 3;

  private final Commits commits;
  private final Fence fence;
  private final Journal journal;
  private final SecretSeal seal;
  private final Sessions sessions;
  private final Pool pool;
  private final HeldCursors cursors;
  private final FeatureLevel level;
  private final Clock clock;
  private final ServiceDefinition definition;

  public SqlResourceStore(
      Commits commits,
      Fence fence,
      Journal journal,
      SecretSeal seal,
      Sessions sessions,
      Pool pool,
      FeatureLevel level,
      Clock clock,
      ServiceDefinition definition) {
    this.commits = commits;
    this.fence = fence;
    this.journal = journal;
    this.seal = seal;
    this.sessions = sessions;
    this.pool = pool;
    this.cursors = new HeldCursors(pool, sessions);
    this.level = level;
    this.clock = clock;
    this.definition = definition;
  }

  @Override
  public Uni<Optional<StoredResource>> find(Kind kind, String namespace, String name) {
    return find(kind, namespace, Collections.singleton(name))
        .map(found -> Optional.ofNullable(found.get(name)));
  }

  @Override
  public Uni<Map<String, StoredResource>> find(Kind kind, String namespace, Set<String> names) {
    return pool.preparedQuery(
            "select uid, namespace, name, cluster, revision, object from resource"
                + " where kind = $1 and namespace = $2 and name = any($3)")
        .execute(Tuple.of(kind.toString(), namespace, names.toArray(String[]::new)))
        .plug(sessions::inTurn)
        .map(set -> {
          Map<String, StoredResource> found = new HashMap<>();
          set.forEach(row -> found.put(row.getString("name"), stored(kind, row)));
          return found;
        });
  }

  @Override
  public boolean isMoving(String namespace) {
    return fence.stopsActs(namespace);
  }

  @Override
  public Uni<Void> checkWritable(String namespace) {
    return fence.check(namespace);
  }

  @Override
  public Uni<ResourcePage> list(ResourceQuery query) {
    return rows(query)
        .map(rows ->
            new ResourcePage(
                rows.found().stream().map(row -> stored(query.kind(), row)).toList(),
                rows.revision(),
                rows.next()));
  }

  @Override
  public Uni<TextPage> listText(ResourceQuery query) {
    return rows(query)
        .map(rows ->
            new TextPage(
                rows.found().stream().map(row -> text(query.kind(), row)).toList(),
                rows.revision(),
                rows.next()));
  }

  @Override
  public Listing openListing(ResourceQuery query) {
    Tuple values = Tuple.tuple();
    return new CursorListing(
        pool,
        cursors,
        select(query, query.limit(), values),
        values,
        row -> text(query.kind(), row));
  }

  private record Rows(List<Row> found, long revision, Optional<ResourceQuery.Position> next) {}

  /**
   * Uses the driver directly: creating entities for 1,000 rows costs more than reading them.
   *
   * <p>The same statement reads the revision and the rows, so both belong to one snapshot. A watch
   * from that revision neither misses a change nor repeats one of the page. The revision may be
   * ahead of the journal in memory, for commits whose answer is still on its way.
   */
  private Uni<Rows> rows(ResourceQuery query) {
    Tuple values = Tuple.tuple();
    String select = select(query, query.limit() == 0 ? 0 : query.limit() + 1L, values);
    return pool.preparedQuery(
            "select c.revision as newest, r.* from clock c left join ("
                + select
                + ") r on true order by r.namespace, r.name")
        .execute(values)
        .plug(sessions::inTurn)
        .map(set -> page(set, query.limit()));
  }

  /** The statement for a query's rows. Adds its parameters to the values. */
  private static String select(ResourceQuery query, long limit, Tuple values) {
    StringBuilder select =
        new StringBuilder(
            "select uid, namespace, name, cluster, revision, object from resource where kind = $1");
    values.addString(query.kind().toString());
    query
        .namespace()
        .ifPresent(namespace -> {
          values.addString(namespace);
          select.append(" and namespace = $").append(values.size());
        });
    query
        .after()
        .ifPresent(position -> {
          values.addString(position.namespace()).addString(position.name());
          int last = values.size();
          select.append(" and (namespace, name) > ($%d, $%d)".formatted(last - 1, last));
        });
    narrow(query, select, values);
    if (limit > 0) {
      select.append(" order by namespace, name limit $").append(values.addLong(limit).size());
    }
    return select.toString();
  }

  /** Leaves most objects that a selector does not want in the database. */
  private static void narrow(ResourceQuery query, StringBuilder select, Tuple values) {
    ResourceQuery.Hints hints = query.hints();
    hints
        .name()
        .ifPresent(name -> select.append(" and name = $").append(values.addString(name).size()));
    if (hints.clusterLabel().isPresent() && LABELLED_BY_ADMISSION.contains(query.kind().kind())) {
      select.append(" and cluster = $").append(values.addString(hints.clusterLabel().get()).size());
      return;
    }
    hints.words().stream()
        .limit(MOST_WORDS)
        .forEach(word ->
            select.append(
                " and strpos(object, $%d) > 0"
                    .formatted(values.addString('"' + word + '"').size())));
  }

  private static Rows page(RowSet<Row> set, int limit) {
    List<Row> all = new ArrayList<>(set.size());
    set.forEach(all::add);
    long revision = all.getFirst().getLong("newest");
    if (all.getFirst().getString("uid") == null) {
      return new Rows(List.of(), revision, Optional.empty());
    }
    if (limit == 0 || all.size() <= limit) {
      return new Rows(all, revision, Optional.empty());
    }
    Row last = all.get(limit - 1);
    return new Rows(
        all.subList(0, limit),
        revision,
        Optional.of(
            new ResourceQuery.Position(last.getString("namespace"), last.getString("name"))));
  }

  @Override
  public Uni<StoredResource> create(
      Kind kind, ObjectNode object, List<Note> notes, List<String> ids) {
    ObjectNode added = SystemMetadata.born(object, UUID.randomUUID().toString(), clock.instant());
    String uid = added.path("metadata").path("uid").asText();
    return commit(
        new Transition.ResourceWrite(
            ResourceChange.Type.ADDED, kind, uid, added, null, null, notes),
        ids);
  }

  @Override
  public Uni<StoredResource> replace(
      StoredResource expected, ObjectNode object, List<Note> notes, List<String> ids) {
    ObjectNode next = SystemMetadata.successor(expected.object(), object);
    if (ObjectShape.sameContent(expected.object(), next)) {
      return Uni.createFrom().item(expected);
    }
    boolean gone = SystemMetadata.isDeparting(next);
    return write(
        expected,
        gone ? ResourceChange.Type.DELETED : ResourceChange.Type.MODIFIED,
        next,
        notes,
        ids);
  }

  @Override
  public Uni<StoredResource> delete(
      StoredResource expected, Propagation propagation, List<Note> notes, List<String> ids) {
    // No planner handles kinds that are left out of clusters, so nothing would ever remove their
    // finalizer.
    Propagation looked =
        definition.leftOutOfSnapshots().contains(expected.kind().type())
            ? Propagation.BACKGROUND
            : propagation;
    ObjectNode next =
        SystemMetadata.dying(
            expected.object(), clock.instant().truncatedTo(ChronoUnit.SECONDS), looked);
    if (SystemMetadata.isDeparting(next)) {
      return write(expected, ResourceChange.Type.DELETED, next, notes, ids);
    }
    return ObjectShape.sameContent(expected.object(), next)
        ? Uni.createFrom().item(expected)
        : write(expected, ResourceChange.Type.MODIFIED, next, notes, ids);
  }

  @Override
  public Multi<ResourceChange> watch(Kind kind, Optional<String> namespace, long after) {
    return new WatchFeed(journal, kind, namespace, after).stream();
  }

  @Override
  public long observedRevision() {
    return journal.newest();
  }

  private Uni<StoredResource> write(
      StoredResource expected,
      ResourceChange.Type change,
      ObjectNode next,
      List<Note> notes,
      List<String> ids) {
    // The value that the planner keeps with the object does not change.
    return commit(
        new Transition.ResourceWrite(
            change, expected.kind(), expected.uid(), next, expected, null, notes),
        ids);
  }

  @Override
  public Uni<Integer> readFeatureLevel() {
    return level.read();
  }

  private Uni<StoredResource> commit(Transition.ResourceWrite write, List<String> ids) {
    ClusterKey cluster =
        new ClusterKey(write.namespace(), ObjectShape.cluster(write.kind(), write.object()));
    return Traces.get()
        .commit(
            cluster,
            write.kind().kind(),
            write.name(),
            fence.admit(write.namespace(), commits.commitRequest(Transition.of(write, ids))))
        .map(entries -> entries.getFirst().resource());
  }

  private StoredResource stored(Kind kind, Row row) {
    long revision = row.getLong("revision");
    return new StoredResource(
        kind,
        row.getString("uid"),
        row.getString("namespace"),
        row.getString("name"),
        row.getString("cluster"),
        revision,
        ObjectShape.fillIn(Journal.read(kind, row.getString("object"), seal), revision));
  }

  private String text(Kind kind, Row row) {
    return SecretSeal.isSecret(kind)
        ? stored(kind, row).object().toString()
        : ObjectShape.withVersion(row.getString("object"), row.getLong("revision"));
  }
}
