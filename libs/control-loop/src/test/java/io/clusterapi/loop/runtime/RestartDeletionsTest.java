package io.clusterapi.loop.runtime;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.loop.ConfigMapService.map;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.Broker;
import io.clusterapi.loop.database.Database;
import io.clusterapi.loop.fairness.Storms;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.messaging.StatesConsumer;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.FeatureLevel;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.GoneOwner;
import io.clusterapi.loop.persistence.MoveReason;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.snapshot.ClusterState;
import io.clusterapi.loop.runtime.snapshot.ClusterStates;
import io.clusterapi.loop.runtime.snapshot.Seniority;
import io.clusterapi.loop.runtime.snapshot.SharedReaders;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.Note;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leader stores the end of an owner and stops before it plans. Its successor has the tables. */
@Tag("ci")
@QuarkusTest
@TestProfile(RestartDeletionsTest.OwnTables.class)
@QuarkusTestResource(value = Broker.class, restrictToAnnotatedClass = true)
class RestartDeletionsTest {
  private static final Kind MAP = Kinds.of(ConfigMap.class);
  private static final String TOPIC = Topics.CLUSTER_DESIRED.name();

  public static final class OwnTables implements QuarkusTestProfile {
    @Override
    public Map<String, String> getConfigOverrides() {
      return Map.of("capi.postgres.schema", "restart_deletions_test");
    }
  }

  @Inject ServiceDefinition definition;
  @Inject ResourceStore store;
  @Inject StatesConsumer consumer;
  @Inject WorkQueue queue;
  @Inject ClusterRows rows;
  @Inject Commits commits;
  @Inject Ownership ownership;
  @Inject FeatureLevel level;
  @Inject Database database;
  @Inject Pool pool;

  private final String cluster = "c-" + UUID.randomUUID();
  private final String uid = UUID.randomUUID().toString();

  @BeforeEach
  void stopPlanning() {
    queue.stop();
  }

  @Test
  void theDependantsOfAnObjectThatAClientDeletedAreCollected() throws Exception {
    StoredResource owner = create("owner");
    createDependant("grandchild", createDependant("child", owner.uid()).uid());
    get(store.delete(owner, List.of()));

    restart();

    assertThat(exists("child")).isFalse();
    assertThat(exists("grandchild")).isFalse();
    assertThat(get(rows.keys())).doesNotContain(new ClusterKey("default", cluster));
  }

  @Test
  void theDependantsOfATombstoneAreCollected() throws Exception {
    createDependant("child", uid);
    consume(state(uid, 1));
    consume(tombstone(2, uid));

    restart();

    assertThat(exists("child")).isFalse();
    assertThat(get(rows.keys())).doesNotContain(new ClusterKey("default", cluster));
  }

  @Test
  void aSuccessorInTheSameBatchDoesNotHideTheTombstone() throws Exception {
    createDependant("old", uid);
    createDependant("new", "successor");
    consume(state(uid, 1));
    consume(tombstone(2, uid), state("successor", 3));

    restart();

    assertThat(exists("old")).isFalse();
    assertThat(exists("new")).isTrue();
  }

  @Test
  void anOwnerThatMovedAwayKeepsItsDependants() throws Exception {
    StoredResource owner = create("owner");
    createDependant("own", owner.uid());
    createDependant("foreign", uid);
    get(store.delete(owner, List.of(new Note(MoveReason.MovedAway, "belongs to another plane"))));
    consume(state(uid, 1));
    consume(tombstone(2, null));

    restart();

    assertThat(exists("own")).isTrue();
    assertThat(exists("foreign")).isTrue();
  }

  /** An older build leaves the rows, and a backup names the owners that it had. */
  @Test
  void anObjectThatWasRestoredAfterItsOwnersEndStays() throws Exception {
    StoredResource owner = create("owner");
    get(store.delete(owner, List.of()));
    get(
        pool.preparedQuery(
                "update gone_owner set gone_at = gone_at - interval '1 day' where uid = $1")
            .execute(Tuple.of(owner.uid())));
    createDependant("restored", owner.uid());

    restart();

    assertThat(exists("restored")).isTrue();
  }

  /** The store cannot orphan the dependants of such a kind. */
  @Test
  void aKindThatNoPlannerReadsTakesNoDependantWithIt() throws Exception {
    StoredResource owner = create("owner");
    get(store.delete(owner, List.of()));

    ClusterState state =
        ClusterState.of(get(rows.read(new ClusterKey("default", cluster), Set.of(MAP.toString()))));

    assertThat(state.goneOwners().values())
        .containsExactly(GoneOwner.withoutDependants(owner.uid()));
  }

  @Test
  void theMigrationTakesTheDeletionsThatTheJournalStillHas() {
    String schema = "released_" + uid.substring(0, 8);
    var flyway =
        Flyway.configure()
            .dataSource(database.jdbc())
            .schemas(schema)
            .locations("classpath:db/capi");
    flyway.target("9").load().migrate();
    String journal =
        """
        insert into %s.journal (revision, change, kind, namespace, name, cluster, uid, notes) values
          (1, 'DELETED', 'Secret', 'n', 'a', 'c', 'deleted', '[]'),
          (2, 'DELETED', 'Secret', 'n', 'b', 'c', 'moved', '[{"reason":"MovedAway","message":""}]'),
          (3, 'MODIFIED', 'Secret', 'n', 'c', 'c', 'changed', '[]'),
          (4, 'RECEIVED', 'ClusterClass', 'n', 'd', '', 'tombstone', null),
          (5, 'RECEIVED', 'ClusterClass', 'n', 'e', '', '', null)
        """;
    get(pool.query(journal.formatted(schema)).execute());

    flyway.target("latest").load().migrate();

    List<String> gone = new ArrayList<>();
    get(pool.query("select uid from %s.gone_owner".formatted(schema)).execute())
        .forEach(row -> gone.add(row.getString(0)));
    assertThat(gone).containsExactlyInAnyOrder("deleted", "tombstone");
  }

  @Test
  void aSuccessorFindsTheClustersThatHaveWork() {
    StoredResource object = create("m");
    assertThat(survey().hasWork()).isFalse();

    overwrite(object, "{'metadata':{'generation':12},'status':{'observedGeneration':1}}");
    assertThat(survey().hasWork()).as("an unobserved generation").isTrue();
    overwrite(object, "{'metadata':{'generation':12},'status':{'observedGeneration':12}}");
    assertThat(survey().hasWork()).isFalse();
    overwrite(object, "{'metadata':{'deletionTimestamp':'2026-01-01T00:00:00Z'}}");
    assertThat(survey().hasWork()).as("a deletion").isTrue();
    overwrite(object, "{}");
    get(
        pool.preparedQuery(
                "insert into operation (id, owner_uid, namespace, cluster, type, token, request)"
                    + " values ($1, $1, 'default', $2, '', '', '')")
            .execute(Tuple.of(object.uid(), cluster)));
    assertThat(survey().hasWork()).as("an operation").isTrue();
  }

  @Test
  void aReceivedStateEndsTheRestOfItsCluster() {
    create("m");
    get(
        store.create(
            MAP, Mapper.toTree(map("later-" + cluster, "later." + cluster, Map.of())), List.of()));
    assertThat(findLastWritten()).isEqualTo("later-" + cluster);

    consume(state(uid, 1));

    assertThat(findLastWritten()).isEqualTo(cluster);
  }

  private String findLastWritten() {
    return get(rows.survey()).stream()
        .filter(one -> one.key().cluster().endsWith(cluster))
        .min(Comparator.comparingInt(ClusterRows.Survey::rest))
        .orElseThrow()
        .key()
        .cluster();
  }

  private ClusterRows.Survey survey() {
    return get(rows.survey()).stream()
        .filter(one -> one.key().cluster().equals(cluster))
        .findFirst()
        .orElseThrow();
  }

  private void overwrite(StoredResource object, String text) {
    get(
        pool.preparedQuery("update resource set object = $1 where uid = $2")
            .execute(Tuple.of(text.replace('\'', '"'), object.uid())));
  }

  /** Plans the stored cluster once, with nothing in memory. */
  private void restart() throws Exception {
    SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    Seniority seniority = new Seniority();
    SharedReaders readers = new SharedReaders();
    ClusterStates clusters = new ClusterStates(rows, definition, seniority, readers, ownership, 10);
    Reconciler reconciler =
        new Reconciler(
            definition,
            new Fence(),
            clusters,
            readers,
            commits,
            null,
            null,
            new Wakes(null, Clock.systemUTC()),
            new Planners(seniority, new Storms(), 1),
            level,
            List.of(),
            Clock.systemUTC(),
            metrics,
            Duration.ZERO);
    WorkQueue successor =
        new WorkQueue(
            reconciler,
            clusters,
            new StateFilter(definition, clusters, null, Clock.systemUTC(), Duration.ZERO),
            readers,
            seniority,
            new Storms(),
            commits,
            metrics,
            1);
    List<ClusterKey> keys =
        get(rows.keys()).stream().filter(key -> key.cluster().equals(cluster)).toList();
    keys.forEach(successor::replan);
    var committed = successor.reload(keys);
    try {
      successor.start();
      committed.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } finally {
      successor.stop();
      reconciler.stop();
    }
  }

  @SafeVarargs
  private void consume(ConsumerRecord<String, byte[]>... records) {
    List<ConsumerRecord<String, byte[]>> batch = new ArrayList<>();
    for (ConsumerRecord<String, byte[]> record : records) {
      batch.add(record);
    }
    get(
        consumer.consume(
            new ConsumerRecords<>(Map.of(new TopicPartition(TOPIC, 0), batch), Map.of())));
  }

  private ConsumerRecord<String, byte[]> state(String of, long revision) {
    Meta meta =
        Meta.newBuilder()
            .setApiVersion("cluster.x-k8s.io/v1beta2")
            .setKind("Cluster")
            .setNamespace("default")
            .setName(cluster)
            .setCluster(cluster)
            .setUid(of)
            .setCreatedAt(Instant.EPOCH)
            .setResourceVersion(revision)
            .build();
    return record(new EventCodec().encode(ClusterDesired.newBuilder().setMeta(meta).build()));
  }

  /**
   * @param deleted null if the object still exists
   */
  private ConsumerRecord<String, byte[]> tombstone(long revision, String deleted) {
    ConsumerRecord<String, byte[]> record = record(null);
    record.headers().add("capi-revision", Long.toString(revision).getBytes(StandardCharsets.UTF_8));
    if (deleted != null) {
      record.headers().add("capi-deleted-uid", deleted.getBytes(StandardCharsets.UTF_8));
    }
    return record;
  }

  private ConsumerRecord<String, byte[]> record(byte[] value) {
    return new ConsumerRecord<>(TOPIC, 0, 0, "default/" + cluster + "/Cluster/" + cluster, value);
  }

  private StoredResource create(String name) {
    return get(
        store.create(MAP, Mapper.toTree(map(cluster, name + "." + cluster, Map.of())), List.of()));
  }

  private StoredResource createDependant(String name, String owner) {
    ConfigMap dependant =
        map(
            cluster,
            name + "." + cluster,
            Map.of(),
            new OwnerReferenceBuilder().withUid(owner).build());
    return get(store.create(MAP, Mapper.toTree(dependant), List.of()));
  }

  private boolean exists(String name) {
    return get(store.find(MAP, "default", name + "." + cluster)).isPresent();
  }

  private static <T> T get(Uni<T> uni) {
    return uni.await().atMost(PATIENCE);
  }
}
