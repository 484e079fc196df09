package io.clusterapi.loop.persistence;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.embedded.test.EmbeddedServers;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.database.Database;
import io.clusterapi.loop.leadership.AlwaysLeading;
import io.clusterapi.loop.leadership.Announcements;
import io.clusterapi.loop.persistence.ReceivedStates.ReceivedState;
import io.clusterapi.loop.persistence.migration.Migration;
import io.clusterapi.loop.persistence.seal.SecretSeal;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.schemas.RecordKey;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.PreparedQuery;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.RowSet;
import io.vertx.mutiny.sqlclient.Tuple;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The database does what it is asked, and the connection ends before it can say so. */
@ExtendWith(EmbeddedServers.class)
class LostAnswersTest {
  private static final Kind MAP = Kinds.of(ConfigMap.class);

  private final String schema = "lost_" + UUID.randomUUID().toString().replace('-', '_');
  private final Vertx vertx = Vertx.vertx();
  private final AtomicInteger toLose = new AtomicInteger();
  private Pool pool;

  @BeforeEach
  void open(EmbeddedServers.Addresses addresses) {
    new Migration(addresses.reactiveUrl(), addresses.username(), addresses.password(), schema)
        .run();
    pool =
        new ForgetfulPool(
            PgBuilder.pool()
                .connectingTo(
                    PgConnectOptions.fromUri(addresses.reactiveUrl())
                        .setUser(addresses.username())
                        .setPassword(addresses.password())
                        .addProperty("search_path", schema))
                .using(vertx)
                .build());
    pool.query("insert into partition_owner (number, term) values (0, 0)")
        .execute()
        .await()
        .atMost(PATIENCE);
  }

  @AfterEach
  void close() {
    pool.query("drop schema " + schema + " cascade").execute().await().atMost(PATIENCE);
    pool.close().await().atMost(PATIENCE);
    vertx.close();
  }

  /** Loses the answers to as many prepared statements as {@link #toLose} says. */
  private final class ForgetfulPool extends Pool {
    ForgetfulPool(io.vertx.sqlclient.Pool real) {
      super(real);
    }

    @Override
    public PreparedQuery<RowSet<Row>> preparedQuery(String sql) {
      PreparedQuery<RowSet<Row>> real = super.preparedQuery(sql);
      return new PreparedQuery<>(real.getDelegate()) {
        @Override
        public Uni<RowSet<Row>> execute(Tuple values) {
          return real.execute(values)
              .invoke(_ -> {
                if (toLose.getAndUpdate(n -> Math.max(0, n - 1)) > 0) {
                  throw new VertxException("Connection closed");
                }
              });
        }
      };
    }
  }

  /** An update the user repeats finds its own content stored, and is answered with 200. */
  @Test
  void whatWasCommittedAllTheSameIsToldWithoutAnotherCommit() {
    Journal journal = new Journal(pool, new SecretSeal(Optional.empty()), 100, 1 << 20);
    journal.startAt(1);
    Commits commits = commits(journal);
    List<Long> told = new CopyOnWriteArrayList<>();
    commits.onCommit((entries, _) -> entries.forEach(entry -> told.add(entry.revision())));
    commit(commits, "a");
    // That of the commit, and two of looking for what it did.
    toLose.set(3);
    assertThatThrownBy(() -> commit(commits, "b")).hasMessageContaining("Connection closed");
    await().untilAsserted(() -> assertThat(told).containsExactly(2L, 3L));
    assertThat(journal.inMemoryAfter(1, 10).orElseThrow())
        .extracting(entry -> entry.resource().name())
        .containsExactly("a", "b");
    commit(commits, "c");
    assertThat(told).containsExactly(2L, 3L, 4L);
  }

  @Test
  void aClientLearnsWhetherItsWriteHasLeft() {
    Journal journal = new Journal(pool, new SecretSeal(Optional.empty()), 100, 1 << 20);
    journal.startAt(1);
    Commits commits = commits(journal);
    toLose.set(Integer.MAX_VALUE);
    try {
      assertThatThrownBy(() -> commits.commitRequest(creation("sent")).await().atMost(PATIENCE))
          .isInstanceOf(ResourceStore.OutcomeUnknown.class);
      // This write waits behind the search for the first one.
      assertThatThrownBy(() -> commits.commitRequest(creation("kept")).await().atMost(PATIENCE))
          .isInstanceOf(VertxException.class);
    } finally {
      toLose.set(0);
    }
    commits.followAll().onFailure().retry().atMost(1).await().atMost(PATIENCE);
    assertThat(journal.inMemoryAfter(1, 10).orElseThrow())
        .extracting(entry -> entry.resource().name())
        .containsExactly("sent");
  }

  @Test
  void aStateThatArrivesAfterItsTombstoneIsDropped() {
    Journal journal = new Journal(pool, new SecretSeal(Optional.empty()), 100, 1 << 20);
    ReceivedStates intake = new ReceivedStates(pool, statements(journal), commits(journal));
    byte[] state = {1};
    accept(intake, observation("known", 5, state));
    accept(intake, observation("known", 9, null), observation("unheard", 9, null));
    accept(intake, observation("known", 3, null));

    assertThat(accept(intake, observation("known", 7, state), observation("unheard", 7, state)))
        .isEmpty();
    assertThat(accept(intake, observation("known", 10, state))).hasSize(1);
  }

  /** A provider that is installed again counts its revisions from the start. */
  @Test
  void aTombstoneDoesNotHideAnObjectThatWasCreatedLater() {
    Journal journal = new Journal(pool, new SecretSeal(Optional.empty()), 100, 1 << 20);
    ReceivedStates intake = new ReceivedStates(pool, statements(journal), commits(journal));
    ReceivedState tombstone = observation("c1", 900, null);
    accept(intake, tombstone);
    ClusterObserved state = new ClusterObserved();
    state.setMeta(new Meta());
    state.getMeta().setCreatedAt(Instant.now().plusSeconds(60));

    assertThat(
            accept(
                intake,
                new ReceivedState("topic", tombstone.key(), 2, new byte[] {1}, state, true)))
        .hasSize(1);
  }

  /** The relay has passed the revisions of what was lost, and others drop what is not newer. */
  @Test
  void nothingIsCommittedAfterTheLastCommitsWereLost() {
    Journal journal = new Journal(pool, new SecretSeal(Optional.empty()), 100, 1 << 20);
    journal.startAt(1);
    Commits commits = commits(journal);
    commit(commits, "a");
    commit(commits, "b");
    commit(commits, "c");
    // A replica took over that had not heard of the last two.
    for (String lost :
        List.of(
            "delete from resource where revision > 2",
            "delete from journal where revision > 2",
            "update clock set revision = 2")) {
      pool.query(lost).execute().await().atMost(PATIENCE);
    }
    assertThatThrownBy(() -> commit(commits, "d")).hasMessageContaining("has lost commits");
    assertThat(journal.newest()).isEqualTo(4);
  }

  /** Repeated, the statement finds all of it stored: nothing of it is news to the database. */
  @Test
  void whatWasStoredOfOthersAllTheSameIsStillNewsToTheSlices() {
    Journal journal = new Journal(pool, new SecretSeal(Optional.empty()), 100, 1 << 20);
    ReceivedStates intake = new ReceivedStates(pool, statements(journal), commits(journal));
    ReceivedState heard = observation("c1", 7, new byte[] {1});
    ReceivedState old = observation("c2", 3, new byte[] {1});
    ReceivedState gone = observation("c3", 9, null);
    accept(intake, observation("c2", 4, new byte[] {2}), observation("c3", 8, new byte[] {1}));
    toLose.set(1);
    assertThat(accept(intake, heard, old, gone)).containsExactly(heard, gone);
    assertThat(accept(intake, heard, old, gone)).isEmpty();
  }

  private static List<ReceivedState> accept(ReceivedStates intake, ReceivedState... observations) {
    return intake
        .accept(List.of(observations))
        .onFailure()
        .retry()
        .atMost(3)
        .await()
        .atMost(PATIENCE);
  }

  private static ReceivedState observation(String cluster, long revision, byte[] payload) {
    RecordKey key = new RecordKey("default", cluster, "Cluster", cluster);
    return new ReceivedState("topic", key, revision, payload, null, true);
  }

  /** Their announcements have no pool, since a sole owner sends none. */
  private ReplicaCommits statements(Journal journal) {
    Announcements unused =
        new Announcements(
            new Database(key ->
                Optional.ofNullable(
                    Map.of(
                            "capi.postgres.url",
                            "postgresql://127.0.0.1/capi",
                            "capi.postgres.schema",
                            schema)
                        .get(key))),
            null);
    return new ReplicaCommits(pool, journal, AlwaysLeading.alone(), unused);
  }

  private Commits commits(Journal journal) {
    return new Commits(
        journal,
        new SecretSeal(Optional.empty()),
        Clock.systemUTC(),
        new AlwaysLeading(),
        statements(journal),
        new SimpleMeterRegistry());
  }

  private static void commit(Commits commits, String name) {
    commits.commit(creation(name), new ClusterKey("default", "")).await().atMost(PATIENCE);
  }

  private static Transition creation(String name) {
    ObjectNode born =
        SystemMetadata.born(
            Mapper.toTree(
                new ConfigMapBuilder()
                    .withNewMetadata()
                    .withName(name)
                    .withNamespace("default")
                    .endMetadata()
                    .build()),
            UUID.randomUUID().toString(),
            Instant.now());
    return Transition.of(
        new Transition.ResourceWrite(
            ResourceChange.Type.ADDED,
            MAP,
            born.at("/metadata/uid").asText(),
            born,
            null,
            null,
            List.of()));
  }
}
