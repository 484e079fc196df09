package io.clusterapi.cluster.fleet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.cluster.history.Entry;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.waiting.WaitSource;
import io.clusterapi.waiting.Waits;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.Tuple;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The objects of one cluster for one answer. The Cluster, policies and windows come from the store,
 * and all others from the newest entries of the history. So no other service is called. The methods
 * block.
 */
final class KeptObjects implements WaitSource {
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final int PAGE = 50;
  private static final int MOST_SHARED = 2_000;

  /**
   * Jumps through the index from object to object, so older entries cost nothing. The only object
   * of a kind comes along, which spares most settled clusters a further statement.
   */
  private static final String NEWEST =
      """
      with recursive newest as (
        (select uid, id, kind, gone from history_entry where namespace = $1 and cluster = $2
          order by uid desc, revision desc limit 1)
        union all
        select e.* from newest n cross join lateral (
          select uid, id, kind, gone from history_entry where namespace = $1 and cluster = $2 and uid < n.uid
          order by uid desc, revision desc limit 1) e
      )
      select kind, ids, (select object from history_entry
          where cardinality(ids) = 1 and namespace = $1 and cluster = $2 and id = ids[1]) as single
        from (select kind, array_agg(id order by id) as ids from newest where not gone group by kind) k
      """;

  /** An entry is small, and has the name of its object. */
  private static final String OBJECTS =
      """
      select object from history_entry
        where namespace = $1 and cluster = $2 and id = any($3) and strpos(entry, $4) > 0
        order by id desc limit $5
      """;

  /** The database has not answered. Another try may succeed. */
  static final class NoAnswer extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NoAnswer(RuntimeException cause) {
      super(PlainWords.of(cause), cause);
    }
  }

  private final ClusterKey cluster;
  private final ResourceStore store;
  private final Pool pool;
  private Map<String, Row> newestByKind;
  private boolean readShared;

  KeptObjects(ClusterKey cluster, ResourceStore store, Pool pool) {
    this.cluster = cluster;
    this.store = store;
    this.pool = pool;
  }

  static boolean isShared(Kind kind) {
    return kind.type() == RolloutPolicy.class || kind.type() == MaintenanceWindow.class;
  }

  /** What the cluster waits for; empty if its Cluster does not exist. */
  Optional<Fleet.Answer> findAnswer(Instant now) {
    return find(Groups.CLUSTER, "Cluster", cluster.namespace(), cluster.cluster())
        .map(found -> Waits.find(found, this, now))
        .map(wait -> new Fleet.Answer(wait.cause(), readShared, wait.overdue()));
  }

  @Override
  public Optional<ObjectNode> find(String group, String kind, String namespace, String name) {
    return Kinds.find(group, kind).flatMap(found -> find(found, namespace, name));
  }

  private Optional<ObjectNode> find(Kind kind, String namespace, String name) {
    readShared |= isShared(kind);
    if (isShared(kind) || kind.type() == Cluster.class) {
      return await(store.find(kind, namespace, name)).map(StoredResource::object);
    }
    // A reference is a user's text. As JSON it has no character that PostgreSQL refuses.
    return readNewest(kind, ids -> load(ids, "\"name\":" + TextNode.valueOf(name)))
        .filter(object -> object.at("/metadata/name").asText().equals(name))
        .findFirst();
  }

  @Override
  public Stream<ObjectNode> list(String group, String kind, String namespace, String selector) {
    return Kinds.find(group, kind).map(found -> list(found, namespace)).orElseGet(Stream::of);
  }

  private Stream<ObjectNode> list(Kind kind, String namespace) {
    if (!isShared(kind)) {
      return readNewest(kind, this::loadInPages);
    }
    readShared = true;
    return await(
            store.list(
                new ResourceQuery(kind, Optional.of(namespace), MOST_SHARED, Optional.empty())))
        .items()
        .stream()
        .map(StoredResource::object);
  }

  private Stream<ObjectNode> readNewest(Kind kind, Function<List<Long>, Stream<String>> several) {
    if (newestByKind == null) {
      newestByKind =
          select(NEWEST, Tuple.of(cluster.namespace(), cluster.cluster()))
              .collect(Collectors.toMap(row -> row.getString("kind"), row -> row));
    }
    Row row = newestByKind.get(kind.toString());
    if (row == null) {
      return Stream.of();
    }
    String single = row.getString("single");
    Stream<String> texts =
        single == null ? several.apply(List.of(row.getArrayOfLongs("ids"))) : Stream.of(single);
    return texts.map(Entry::parse);
  }

  private Stream<String> loadInPages(List<Long> ids) {
    return Stream.iterate(0, from -> from < ids.size(), from -> from + PAGE)
        .flatMap(from -> load(ids.subList(from, Math.min(from + PAGE, ids.size())), ""));
  }

  private Stream<String> load(List<Long> ids, String textOfEntry) {
    return select(
            OBJECTS,
            Tuple.of(cluster.namespace(), cluster.cluster())
                .addArrayOfLong(ids.toArray(Long[]::new))
                .addString(textOfEntry)
                .addLong((long) PAGE))
        .map(row -> row.getString("object"));
  }

  private Stream<Row> select(String statement, Tuple values) {
    return StreamSupport.stream(
        await(pool.preparedQuery(statement).execute(values)).spliterator(), false);
  }

  static <T> T await(Uni<T> reading) {
    try {
      return reading.await().atMost(PATIENCE);
    } catch (RuntimeException e) {
      throw new NoAnswer(e);
    }
  }
}
