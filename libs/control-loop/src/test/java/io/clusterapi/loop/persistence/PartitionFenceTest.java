package io.clusterapi.loop.persistence;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.embedded.test.EmbeddedServers;
import io.clusterapi.loop.ConfigMapService;
import io.clusterapi.loop.database.Database;
import io.clusterapi.loop.leadership.HandReplica;
import io.clusterapi.loop.leadership.Leadership;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.persistence.ReceivedStates.ReceivedState;
import io.clusterapi.loop.persistence.migration.Migration;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.Mapper;
import io.clusterapi.schemas.RecordKey;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Two active replicas and one partition, with a real database. */
@Tag("ci")
@ExtendWith(EmbeddedServers.class)
class PartitionFenceTest {
  private static final ClusterKey CLUSTER = new ClusterKey("default", "c");
  private static final Set<Integer> ALL = Set.of(0);

  private final String schema = "fence_" + UUID.randomUUID().toString().replace('-', '_');
  private final Vertx vertx = Vertx.vertx();
  private Database database;
  private Pool pool;
  private HandReplica first;
  private HandReplica second;

  @BeforeEach
  void open(EmbeddedServers.Addresses addresses) {
    Map<String, String> settings =
        Map.of(
            "capi.postgres.url",
            addresses.reactiveUrl() + "?sslmode=disable",
            "capi.postgres.username",
            addresses.username(),
            "capi.postgres.password",
            addresses.password(),
            "capi.postgres.schema",
            schema);
    database = new Database(key -> Optional.ofNullable(settings.get(key)));
    new Migration(database).run();
    pool =
        Pool.newInstance(
            PgBuilder.pool()
                .connectingTo(
                    PgConnectOptions.fromUri(addresses.reactiveUrl())
                        .setUser(addresses.username())
                        .setPassword(addresses.password())
                        .addProperty("search_path", schema))
                .using(vertx)
                .build());
    run("update sharing set epoch = 1");
    first = new HandReplica(database, pool);
    second = new HandReplica(database, pool);
    first.ownership.want(ALL, 1);
    until(() -> first.ownership.isOpen(0) && second.ownership.epoch() == 1);
  }

  @AfterEach
  void close() {
    first.close();
    second.close();
    run("drop schema " + schema + " cascade");
    get(pool.close());
    vertx.close();
  }

  @Test
  void aPartitionChangesHandsOnlyAfterItsLastTry() {
    long partitionTerm = first.ownership.partitionTerm(CLUSTER);
    first.lastTry = new CompletableFuture<>();
    second.ownership.want(ALL, 1);
    until(() -> first.ownership.disputed().equals(ALL));
    first.ownership.want(Set.of(), 1);

    assertThat(first.ownership.mayAct(CLUSTER)).isFalse();
    get(first.commits.commit(add("c", "outcome"), CLUSTER));
    assertThat(second.ownership.partitionTerm(CLUSTER)).isEqualTo(Ownership.ELSEWHERE);

    first.lastTry.complete(null);
    until(() -> second.ownership.mayAct(CLUSTER));
    assertThat(second.ownership.partitionTerm(CLUSTER)).isGreaterThan(partitionTerm);
    assertThat(first.ownership.partitionTerm(CLUSTER)).isEqualTo(Ownership.ELSEWHERE);
    assertThat(first.ended).isFalse();
  }

  @Test
  void aReplicaThatStoodStillCommitsStoresAndTriesNothing() {
    first.pause();
    cutTheLock();
    second.ownership.want(ALL, 1);
    until(() -> second.ownership.isOpen(0));
    assertThat(first.ownership.isOpen(0)).as("what it still believes").isTrue();

    assertThatThrownBy(() -> get(first.commits.commit(add("c", "late"), CLUSTER)))
        .isInstanceOf(Leadership.Superseded.class);
    assertThatThrownBy(() -> get(first.states.accept(List.of(state("c")))))
        .isInstanceOf(Leadership.Superseded.class);

    assertThat(count("resource") + count("view")).isZero();
    assertThat(first.ended).isTrue();
    assertThat(first.ownership.held().subscribeAsCompletionStage()).isNotDone();
    assertThat(get(second.states.accept(List.of(state("c"))))).hasSize(1);
  }

  @Test
  void aReplicaThatLostOnlyItsSessionKeepsItsTerm() {
    long partitionTerm = first.ownership.partitionTerm(CLUSTER);
    cutTheLock();
    until(() -> count(locks()) == 1);

    get(first.ownership.held());
    get(first.commits.commit(add("c", "later"), CLUSTER));
    assertThat(first.ownership.partitionTerm(CLUSTER)).isEqualTo(partitionTerm);
    assertThat(first.ended).isFalse();
  }

  @Test
  void aLeaderThatWorksAloneWaitsUntilTheReplicasHaveStopped() throws Exception {
    // The sole owner has to get the leader's lock, and the first replica keeps its partition.
    second.close();
    first.close();
    second = new HandReplica(database, pool, false);
    until(second::hasLeaderLock);
    first = new HandReplica(database, pool);
    first.ownership.want(ALL, 1);
    until(() -> first.ownership.isOpen(0));
    second.locks.raise();
    FutureTask<Void> alone =
        new FutureTask<>(() -> {
          second.locks.takeOffice();
          return null;
        });
    new Thread(alone).start();

    until(first.ended::get);
    assertThatThrownBy(() -> get(first.commits.commitRequest(add("c", "late"))))
        .isInstanceOf(Leadership.Superseded.class);
    assertThat(alone).isNotDone();
    first.close();
    alone.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    until(() -> second.ownership.mayAct(CLUSTER));
  }

  @Test
  void eachReplicaHasTheWholeJournalInOrder() {
    long start = first.journal.newest();
    List<Uni<List<JournalEntry>>> writes = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      writes.add(first.commits.commit(add("c", "planned-" + i), CLUSTER));
      writes.add(second.commits.commitRequest(add("c", "requested-" + i)));
    }
    get(Uni.join().all(writes).andFailFast());

    for (HandReplica replica : List.of(first, second)) {
      until(() -> replica.journal.newest() == start + 40);
      assertThat(replica.journal.inMemoryAfter(start, 100).orElseThrow())
          .extracting(JournalEntry::revision)
          .isEqualTo(LongStream.rangeClosed(start + 1, start + 40).boxed().toList());
    }
  }

  @Test
  void anotherReplicaLearnsFormerLabelsSharedStatesAndMemories() {
    StoredResource added =
        get(first.commits.commitRequest(add("", "shared"))).getFirst().resource();
    ObjectNode labelled = added.object().deepCopy();
    labelled.withObject("/metadata/labels").put("tier", "gold");
    get(
        first.commits.commit(
            Transition.of(
                new Transition.ResourceWrite(
                    ResourceChange.Type.MODIFIED,
                    StoreFixture.MAP,
                    added.uid(),
                    labelled,
                    added,
                    TextNode.valueOf("kept"),
                    List.of())),
            CLUSTER));
    assertThat(get(first.states.accept(List.of(state(""), state("c")))))
        .as("the shared state comes by the journal")
        .extracting(state -> state.key().cluster())
        .containsExactly("c");

    get(second.commits.followAll());
    List<JournalEntry> entries = second.journal.inMemoryAfter(added.revision(), 9).orElseThrow();
    assertThat(entries)
        .extracting(JournalEntry::change)
        .containsExactly(
            JournalEntry.Change.MODIFIED,
            JournalEntry.Change.REMEMBERED,
            JournalEntry.Change.RECEIVED);
    assertThat(entries.get(0).previous().object().at("/metadata/labels").has("tier")).isFalse();
    assertThat(new String(entries.get(1).payload(), StandardCharsets.UTF_8)).isEqualTo("\"kept\"");
    assertThat(entries.get(2).payload()).isEqualTo(state("").payload());
    assertThat(get(first.journal.prune(Duration.ofHours(1)))).isZero();
  }

  @Test
  void theDatabaseRefusesAClientOfAReplicaThatHasNotHeardOfAMove() {
    run(
        "insert into move (id, side, peer, peer_name, namespaces, phase, ended)"
            + " values ('m', 'SOURCE', 'p', 'peer', '{default}', 'HELD', false)");

    assertThatThrownBy(() -> get(second.commits.commitRequest(add("c", "requested"))))
        .isInstanceOf(Fence.Moving.class);
    assertThat(get(first.commits.commit(add("c", "outcome"), CLUSTER))).hasSize(1);
  }

  private static Transition add(String cluster, String name) {
    ObjectNode born =
        SystemMetadata.born(
            Mapper.toTree(ConfigMapService.map(cluster, name, Map.of())),
            UUID.randomUUID().toString(),
            Instant.now());
    return Transition.of(
        new Transition.ResourceWrite(
            ResourceChange.Type.ADDED,
            StoreFixture.MAP,
            born.at("/metadata/uid").asText(),
            born,
            null,
            null,
            List.of()));
  }

  private static ReceivedState state(String cluster) {
    RecordKey key = new RecordKey("default", cluster, "Cluster", "name");
    return new ReceivedState("topic", key, 7, new byte[] {1, 2}, null, true);
  }

  /** Ends the session that holds the partition, as the server does after its silence. */
  private void cutTheLock() {
    run("select pg_terminate_backend(pid, 10000) from " + locks());
  }

  private static String locks() {
    return "pg_locks where locktype = 'advisory' and granted and objsubid = 1"
        + " and (classid::bigint << 32 | objid::bigint) = partition_lock(0)";
  }

  private long count(String rows) {
    return get(pool.query("select count(*) from " + rows).execute()).iterator().next().getLong(0);
  }

  private void run(String sql) {
    get(pool.query(sql).execute());
  }

  private static void until(Callable<Boolean> fact) {
    await().pollInterval(Duration.ofMillis(10)).until(fact);
  }

  private static <T> T get(Uni<T> answer) {
    return answer.await().atMost(PATIENCE);
  }
}
