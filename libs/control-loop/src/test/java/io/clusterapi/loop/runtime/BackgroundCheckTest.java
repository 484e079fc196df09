package io.clusterapi.loop.runtime;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.EmbeddedPostgres;
import io.clusterapi.embedded.PostgresSettings;
import io.clusterapi.loop.fairness.Storms;
import io.clusterapi.loop.leadership.AlwaysLeading;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.DeadlineRows;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.migration.Migration;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.snapshot.ClusterStates;
import io.clusterapi.loop.runtime.snapshot.Seniority;
import io.clusterapi.loop.runtime.snapshot.SharedReaders;
import io.clusterapi.model.Owner;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a new owner plans of its stored clusters, and in which order. */
class BackgroundCheckTest {
  private static final String PASSWORD = "for-tests-only";

  private static EmbeddedPostgres postgres;

  private final String schema = "check_" + UUID.randomUUID().toString().replace('-', '_');
  private final Vertx vertx = Vertx.vertx();
  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private final TestService service =
      new TestService(Owner.MACHINE, List.of(), List.of(), Map.of());
  private final Seniority seniority = new Seniority();
  private final SharedReaders readers = new SharedReaders();
  private final Commits commits = new Commits(null, null, null, null, null, metrics);
  private final ClusterStates clusters =
      new ClusterStates(null, service, seniority, readers, AlwaysLeading.alone(), 10);
  private final WorkQueue queue =
      new WorkQueue(
          new NotingReconciler(),
          clusters,
          null,
          readers,
          seniority,
          new Storms(),
          commits,
          metrics,
          32);
  private final List<String> plannedWhole = new CopyOnWriteArrayList<>();
  private volatile Set<String> stuck = Set.of();
  private Pool pool;
  private ClusterRows rows;
  private DeadlineRows deadlines;

  private final class NotingReconciler extends Reconciler {
    NotingReconciler() {
      super(
          service,
          new Fence(),
          clusters,
          readers,
          null,
          null,
          null,
          null,
          null,
          null,
          List.of(),
          Clock.systemUTC(),
          metrics,
          Duration.ZERO);
    }

    @Override
    Uni<Void> run(ClusterKey key, WorkQueue from) {
      List<Input> inputs = from.take(key);
      if (inputs.contains(new Input.Replan())) {
        plannedWhole.add(key.cluster());
      }
      if (stuck.contains(key.cluster())) {
        return Uni.createFrom().nothing();
      }
      ReconcileInputs.reloads(inputs).forEach(reload -> reload.done().complete(null));
      return Uni.createFrom().voidItem();
    }
  }

  @BeforeAll
  static void startPostgres(@TempDir Path folder) {
    postgres =
        EmbeddedPostgres.start(
            PostgresSettings.in(folder.resolve("postgres"))
                .with(next -> next.password(PASSWORD).durable(false)));
  }

  @AfterAll
  static void stopPostgres() {
    postgres.kill();
  }

  @BeforeEach
  void open() {
    new Migration(postgres.reactiveUrl(), "capi", PASSWORD, schema).run();
    pool =
        new Pool(
            PgBuilder.pool()
                .connectingTo(
                    PgConnectOptions.fromUri(postgres.reactiveUrl())
                        .setUser("capi")
                        .setPassword(PASSWORD)
                        .addProperty("search_path", schema))
                .using(vertx)
                .build());
    rows = new ClusterRows(pool, null, null);
    deadlines = new DeadlineRows(pool);
  }

  @AfterEach
  void close() {
    get(pool.query("drop schema " + schema + " cascade").execute());
    get(pool.close());
    vertx.close();
  }

  @Test
  void workAndDueDeadlinesGoFirstAndAStuckClusterHoldsUpNoOther() {
    store(300);
    run("update resource set object = '{\"deletionTimestamp\":\"x\"}' where cluster = 'c200'");
    get(
        deadlines.save(
            List.of(key("c100"), key("c101")),
            Map.of(key("c100"), Instant.EPOCH, key("c101"), Instant.now().plusSeconds(3_600))));
    stuck = Set.of("c100");

    begin();

    await().until(() -> plannedWhole.size() == 300);
    assertThat(plannedWhole).startsWith("c200", "c100", "c1").doesNotHaveDuplicates();
    assertThat(metrics.get("capi.reconcile.unchecked").gauge().value()).isZero();
  }

  @Test
  void aChangeOfTheLastOf10000ClustersIsPlannedAtOnceAndWhole() {
    store(10_000);
    stuck = Set.of("c1", "c2", "c3", "c4", "c5", "c6", "c7", "c8", "c9");
    begin();
    await().until(() -> !plannedWhole.isEmpty());

    queue.submit(key("c10000"), new Input.Due("uid"));

    assertThat(plannedWhole).contains("c10000").hasSizeLessThan(stuck.size());
    assertThat(queue.busy()).as("a move waits for these").contains(key("c9999"));
    queue.unchecked().forget(_ -> true);
  }

  @Test
  void hintsAreReplacedAndRemovedAndOnlySharedKeysAreNeededForReadiness() {
    Instant at = Instant.ofEpochSecond(1_800_000_000);
    get(deadlines.save(List.of(key("a"), key("b")), Map.of(key("a"), at, key("b"), at)));
    get(deadlines.save(List.of(key("a"), key("b"), key("c")), Map.of(key("b"), at.plusSeconds(1))));
    assertThat(get(deadlines.read())).isEqualTo(Map.of(key("b"), at.plusSeconds(1)));

    store(2);
    run("update resource set cluster = '', namespace = 'templates' where cluster = 'c2'");
    assertThat(get(rows.sharedKeys())).containsExactly(ClusterKey.shared("templates"));
  }

  private void begin() {
    DeadlineHints hints =
        new DeadlineHints(
            deadlines, new Wakes(vertx, Clock.systemUTC()), AlwaysLeading.alone(), vertx);
    queue.start();
    new BackgroundCheck(rows, hints, seniority, queue, commits, vertx, Clock.systemUTC(), metrics)
        .begin(Set.of(0), _ -> true);
  }

  private void store(int count) {
    run(
        "insert into resource (uid, kind, namespace, name, cluster, revision, object)"
            + " select n, 'K', 'default', n, 'c' || n, n, '{}'"
            + " from generate_series(1, %d) n".formatted(count));
  }

  private void run(String statement) {
    get(pool.query(statement).execute());
  }

  private static ClusterKey key(String cluster) {
    return new ClusterKey("default", cluster);
  }

  private static <T> T get(Uni<T> result) {
    return result.await().atMost(PATIENCE);
  }
}
