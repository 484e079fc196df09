package io.clusterapi.loop.persistence;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.loop.persistence.seal.SecretSeal;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.move.BackupParticipant;
import io.clusterapi.model.move.DeletedObject;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import io.clusterapi.schemas.Topic;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.RowSet;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Lists and reads what this service stores, in the form in which it moves. */
@ApplicationScoped
public class Inventory {
  /** States of other services do not move: their owners publish them again on the other side. */
  private static final String LIST =
      """
      select 'OBJECT' as type, '' as topic, split_part(kind, '.', 1) as kind, cluster, name, uid,
          octet_length(object) + coalesce(octet_length(memory), 0) as bytes,
          case when strpos(object, $3) > 0 then object end as suspect
        from resource where namespace = $1
      union all select 'RECORD', topic, kind, cluster, name, '', octet_length(payload), null
        from view where namespace = $1 and topic <> all($2)
      union all select 'OPERATION', '', type, cluster, id, owner_uid, octet_length(request), null
        from operation where namespace = $1
      order by cluster, type, kind, name
      """;

  private static final String LIST_CLUSTERS =
      LIST.replace("namespace = $1", "namespace = $1 and cluster = any($4)");

  private static final String CLUSTERS =
      """
      select cluster, count(*)::int from (
          select cluster from resource where namespace = $1
          union all select cluster from view where namespace = $1 and topic <> all($2)
          union all select cluster from operation where namespace = $1) as entry
        group by cluster order by cluster
      """;

  private static final String READ =
      """
      select n, r.kind, r.revision, r.object, r.memory, v.payload, o.token, o.request
        from unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::text[], $6::text[], $7::text[])
          with ordinality as e(type, topic, kind, namespace, cluster, name, uid, n)
        left join resource r on e.type = 'OBJECT' and r.uid = e.uid
          and (r.namespace, r.name) = (e.namespace, e.name)
        left join view v on e.type = 'RECORD' and (v.namespace, v.cluster, v.topic, v.kind, v.name)
          = (e.namespace, e.cluster, e.topic, e.kind, e.name)
        left join operation o on e.type = 'OPERATION' and (o.id, o.namespace) = (e.name, e.namespace)
        where coalesce(r.uid, v.name, o.id) is not null order by n
      """;

  private static final String DELETED =
      """
      select namespace, cluster, split_part(kind, '.', 1), name, uid, revision, committed_at
        from journal where change = 'DELETED' and strpos(notes, '"reason":"MovedAway"') = 0
      """;

  /** A state that is older than its object's deletion still waits for the tombstone. */
  private static final String UNCOLLECTED =
      """
      select namespace, cluster, kind, '', uid, 0::bigint, gone_at from gone_owner
      union
      select d.* from jsonb_to_recordset($1::text::jsonb)
          as d(namespace text, cluster text, kind text, name text, uid text, revision bigint, at timestamptz)
        join view v using (namespace, cluster, kind, name)
        where v.source_revision < d.revision and v.topic = any($2)
      """;

  private final Pool pool;
  private final SecretSeal seal;
  private final ServiceDefinition definition;

  /** Null for the present. */
  private final String moment;

  @Inject
  Inventory(Pool pool, SecretSeal seal, ServiceDefinition definition) {
    this(pool, seal, definition, null);
  }

  private Inventory(Pool pool, SecretSeal seal, ServiceDefinition definition, String moment) {
    this.moment = moment;
    this.pool = pool;
    this.seal = seal;
    this.definition = definition;
  }

  /** The inventory in a snapshot that an open transaction has exported. */
  public Inventory at(String snapshot) {
    return new Inventory(pool, seal, definition, snapshot);
  }

  /** The other side of the open move, if there is one. */
  public Uni<List<String>> movingWith() {
    return query(
        "select peer_name from move where not ended", Tuple.tuple(), row -> row.getString(0));
  }

  /** The deletions that the journal still has. */
  public Uni<List<DeletedObject>> deleted() {
    return query(DELETED, Tuple.tuple(), Inventory::toDeleted);
  }

  /** The owners with uncollected dependants, also among those that other services have deleted. */
  public Uni<List<DeletedObject>> uncollected(List<DeletedObject> deleted) {
    return query(
        UNCOLLECTED,
        Tuple.of(Mapper.json().valueToTree(deleted).toString(), receivedTopics()),
        Inventory::toDeleted);
  }

  private static DeletedObject toDeleted(Row row) {
    return new DeletedObject(
        row.getString(0),
        row.getString(1),
        row.getString(2),
        row.getString(3),
        row.getString(4),
        row.getLong(5),
        row.getOffsetDateTime(6).toInstant());
  }

  private String[] receivedTopics() {
    return definition.subscriptions().stream().map(Topic::name).toArray(String[]::new);
  }

  /** The namespaces in which something is stored. */
  public Uni<List<String>> namespaces() {
    return query(
        "select namespace from resource union select namespace from view"
            + " union select namespace from operation except select '' order by 1",
        Tuple.tuple(),
        row -> row.getString(0));
  }

  public Uni<List<BackupParticipant.ClusterSize>> clusters(String namespace) {
    return query(
        CLUSTERS,
        Tuple.of(namespace, receivedTopics()),
        row -> new BackupParticipant.ClusterSize(row.getString(0), row.getInteger(1)));
  }

  public Uni<List<MoveEntry>> list(String namespace) {
    return list(namespace, List.of());
  }

  /**
   * @param clusters empty for all
   */
  public Uni<List<MoveEntry>> list(String namespace, List<String> clusters) {
    Tuple values = Tuple.of(namespace, receivedTopics(), MoveEntry.BLOCK_MOVE);
    return query(
        clusters.isEmpty() ? LIST : LIST_CLUSTERS,
        clusters.isEmpty() ? values : values.addArrayOfString(clusters.toArray(String[]::new)),
        row ->
            new MoveEntry(
                definition.owner(),
                MoveEntry.Type.valueOf(row.getString("type")),
                row.getString("topic"),
                row.getString("kind"),
                namespace,
                row.getString("cluster"),
                row.getString("name"),
                row.getString("uid"),
                row.getInteger("bytes"),
                blocks(row.getString("suspect")),
                false));
  }

  /** The contents of those entries that exist. Objects have their resource version. */
  public Uni<List<MoveItem>> read(List<MoveEntry> entries) {
    Tuple columns = Tuple.tuple();
    Stream.<Function<MoveEntry, String>>of(
            entry -> entry.type().name(),
            MoveEntry::topic,
            MoveEntry::kind,
            MoveEntry::namespace,
            MoveEntry::cluster,
            MoveEntry::name,
            MoveEntry::uid)
        .forEach(column ->
            columns.addArrayOfString(entries.stream().map(column).toArray(String[]::new)));
    return query(
        READ,
        columns,
        row -> {
          MoveEntry entry = entries.get(row.getInteger("n") - 1);
          return new MoveItem(entry, content(entry, row), row.getString("memory"));
        });
  }

  private JsonNode content(MoveEntry entry, Row row) {
    return switch (entry.type()) {
      case OBJECT ->
          ObjectShape.fillIn(
              Journal.read(Journal.kind(row.getString("kind")), row.getString("object"), seal),
              row.getLong("revision"));
      case RECORD ->
          TextNode.valueOf(Base64.getEncoder().encodeToString(row.getBuffer("payload").getBytes()));
      case OPERATION ->
          Mapper.json()
              .createObjectNode()
              .put("token", row.getString("token"))
              .put("request", row.getString("request"));
    };
  }

  private static boolean blocks(String object) {
    return object != null
        && ClusterRows.memory(object).at("/metadata/annotations").has(MoveEntry.BLOCK_MOVE);
  }

  private <T> Uni<List<T>> query(String statement, Tuple values, Function<Row, T> read) {
    return execute(statement, values)
        .map(rows -> StreamSupport.stream(rows.spliterator(), false).map(read).toList());
  }

  private Uni<RowSet<Row>> execute(String statement, Tuple values) {
    if (moment == null) {
      return pool.preparedQuery(statement).execute(values);
    }
    // The statement takes no parameter, so only the characters of a snapshot's id may reach it.
    String enter =
        "set transaction isolation level repeatable read, read only; set transaction snapshot '%s'"
            .formatted(moment.replaceAll("[^0-9A-F-]", "_"));
    return pool.withTransaction(connection ->
        connection
            .query(enter)
            .execute()
            .chain(() -> connection.preparedQuery(statement).execute(values)));
  }
}
