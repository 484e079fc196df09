package io.clusterapi.loop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.fairness.Storms;
import io.clusterapi.loop.leadership.AlwaysLeading;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.ReceivedStates.ReceivedState;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.runtime.snapshot.ClusterState;
import io.clusterapi.loop.runtime.snapshot.ClusterStates;
import io.clusterapi.loop.runtime.snapshot.Seniority;
import io.clusterapi.loop.runtime.snapshot.SharedReaders;
import io.clusterapi.model.Owner;
import io.clusterapi.schemas.RecordKey;
import io.clusterapi.schemas.Topics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which facts of others take a turn. The reconciler here end when the test says so. */
class WorkQueueTest {
  private static final ClusterKey KEY = new ClusterKey("default", "c1");

  private final TestService service =
      new TestService(
          Owner.MACHINE,
          List.of(),
          List.of(_ -> List.of()),
          Map.of(ClusterObserved.class, Set.of("phase", "conditions")));
  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private final Seniority seniority = new Seniority();
  private final SharedReaders readers = new SharedReaders();
  private final ClusterStates clusters =
      new ClusterStates(new Tables(), service, seniority, readers, AlwaysLeading.alone(), 10);
  private final StateFilter filter =
      new StateFilter(service, clusters, null, Clock.systemUTC(), Duration.ZERO);
  private final HeldReconciler reconciler = new HeldReconciler();
  private final WorkQueue queue = createQueue(new Storms(), 2);
  private Supplier<List<ClusterRows.ViewRow>> whileRead = List::of;
  private long revision;

  /** Turns that take their inputs at once and are under way until they are ended. */
  private final class HeldReconciler extends Reconciler {
    final List<List<Object>> changes = new ArrayList<>();
    final List<ClusterKey> keys = new ArrayList<>();
    private UniEmitter<? super Void> underWay;

    HeldReconciler() {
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
    Uni<Void> run(ClusterKey key, WorkQueue queue) {
      keys.add(key);
      boolean fresh = !clusters.use(key);
      List<Input> before = fresh ? queue.take(key) : List.of();
      ClusterState state = clusters.get(key).await().indefinitely();
      List<Input> inputs = fresh ? before : queue.take(key);
      // As if it had been in memory: the tables here hold nothing of what was heard.
      changes.add(ReconcileInputs.take(state, inputs, false, false, clusters, queue).changes());
      return Uni.createFrom().emitter(emitter -> underWay = emitter);
    }

    void end() {
      clusters.done(KEY);
      underWay.complete(null);
    }
  }

  /** Nothing is stored but what comes while it is read. */
  private final class Tables extends ClusterRows {
    Tables() {
      super(null, null, null);
    }

    @Override
    public Uni<Rows> read(ClusterKey key, Set<String> leftOut) {
      List<ViewRow> views = whileRead.get();
      return Uni.createFrom().item(new Rows(key, 0, List.of(), views, List.of()));
    }
  }

  @BeforeEach
  void aClusterAtRest() {
    queue.start();
    hear("Pending", false);
    reconciler.end();
    reconciler.changes.clear();
  }

  @Test
  void whatNobodyReadsTakesNoTurn() {
    hear("Provisioning", false);
    assertThat(reconciler.changes).isEmpty();
    assertThat(known().getPhase()).isEqualTo("Provisioning");
  }

  @Test
  void newsTakeOne() {
    hear("Provisioning", true);
    assertThat(reconciler.changes).singleElement().asList().hasSize(1);
  }

  @Test
  void whatNobodyReadsAndComesDuringATurnTakesNoOtherAfterIt() {
    hear("Provisioning", true);
    hear("Provisioned", true);
    reconciler.end();
    assertThat(reconciler.changes).hasSize(1);
    assertThat(known().getPhase()).isEqualTo("Provisioned");
  }

  @Test
  void whatIsBackAsItWasAfterATurnIsNewsAllTheSame() {
    hear("Provisioning", true);
    // The turn under way plans with the infrastructure there; compared with what was known before
    // it, this says nothing new.
    hear("Provisioning", false);
    reconciler.end();
    assertThat(reconciler.changes).hasSize(2);
    assertThat(known().getInfrastructureProvisioned()).isFalse();
  }

  @Test
  void behindNewsItKeepsItsPlace() {
    hear("Provisioning", true);
    hear("Provisioning", false);
    hear("Provisioned", false);
    reconciler.end();
    assertThat(reconciler.changes).hasSize(2);
    assertThat(known().getPhase()).isEqualTo("Provisioned");
  }

  @Test
  void whatWasReadWithTheSliceWhileItCameTakesATurnToo() {
    forget();
    whileRead =
        () -> {
          ClusterObserved state = hear("Provisioned", true);
          return List.of(
              new ClusterRows.ViewRow(
                  Topics.CLUSTER_OBSERVED.name(), "Cluster", "c1", revision, state));
        };
    // Nothing that is planned for this has to do with the Cluster.
    queue.submit(KEY, new Input.Due("u"));
    reconciler.end();
    assertThat(reconciler.changes).hasSize(2);
    assertThat(reconciler.changes.get(1)).hasSize(1);
  }

  @Test
  void besideAClusterWithChangesRestingClustersGetOnePlace() {
    WorkQueue wide = createQueue(new Storms(), 8);
    List.of("a", "b", "c").forEach(name -> wide.replan(new ClusterKey("default", name)));
    wide.submit(KEY, new Input.Replan());

    wide.start();

    assertThat(reconciler.keys).endsWith(KEY, new ClusterKey("default", "a"));
    reconciler.end();
    assertThat(reconciler.keys).endsWith(new ClusterKey("default", "b"));
  }

  @Test
  void aStormOfOlderClustersLeavesAPlaceForAnotherNamespace() {
    WorkQueue wide = createQueue(new Storms(), 32);
    wide.start();
    reconciler.keys.clear();
    for (int i = 0; i < 500; i++) {
      wide.submit(new ClusterKey("storm", "c" + i), new Input.Replan());
    }
    ClusterKey neighbour = new ClusterKey("other", "young");

    wide.submit(neighbour, new Input.Replan());

    assertThat(reconciler.keys).hasSize(29).endsWith(neighbour);
  }

  @Test
  void whileCpuIsShortAStormWaitsForItsPauseAndANeighbourDoesNot() {
    AtomicLong nanos = new AtomicLong();
    List<Runnable> timers = new ArrayList<>();
    Storms storms = new Storms(nanos::get, (_, task) -> timers.add(task));

    startStormBesideANeighbour(storms);
    assertThat(reconciler.keys).extracting(ClusterKey::namespace).containsExactly("storm", "other");

    nanos.addAndGet(storms.pause().toNanos());
    timers.removeFirst().run();
    assertThat(reconciler.keys).hasSize(3);
  }

  @Test
  void anExpiringResultPassesTheStormOfItsNamespace() {
    WorkQueue wide = startStormBesideANeighbour(new Storms(() -> 0, (_, _) -> {}));
    ClusterKey sick = new ClusterKey("storm", "c499");
    reconciler.keys.clear();

    wide.submit(sick, result(false));
    assertThat(reconciler.keys).isEmpty();
    wide.submit(sick, result(true));
    assertThat(reconciler.keys).containsExactly(sick);

    wide.submit(sick, result(true));
    reconciler.end();
    assertThat(reconciler.keys).as("a result that came during a turn").containsExactly(sick, sick);

    wide.submit(sick, result(false));
    reconciler.end();
    assertThat(reconciler.keys).as("other work is paced again").hasSize(2);
  }

  @Test
  void aHandoverDoesNotWaitForThePausesOfAStorm() {
    WorkQueue wide = startStormBesideANeighbour(new Storms(() -> 0, (_, _) -> {}));

    assertThat(wide.reload(wide.busy())).isNotDone();

    assertThat(reconciler.keys).hasSize(28);
  }

  private static Input result(boolean expiring) {
    OperationIntent intent = new OperationIntent("id", "u", "inspect", "token", "{}");
    return new Input.Ended(
        new OperationState(
            intent,
            OperationState.Phase.SUCCEEDED,
            1,
            Optional.empty(),
            Optional.empty(),
            Optional.of("{}")),
        List.of(),
        expiring);
  }

  private WorkQueue startStormBesideANeighbour(Storms storms) {
    storms.notePlanning(5_000_000, 50_000_000);
    WorkQueue wide = createQueue(storms, 32);
    reconciler.keys.clear();
    for (int i = 0; i < 500; i++) {
      wide.submit(new ClusterKey("storm", "c" + i), new Input.Replan());
    }
    wide.submit(new ClusterKey("other", "young"), new Input.Replan());
    wide.start();
    return wide;
  }

  private WorkQueue createQueue(Storms storms, int atOnce) {
    Commits commits = new Commits(null, null, null, null, null, metrics);
    return new WorkQueue(
        reconciler, clusters, filter, readers, seniority, storms, commits, metrics, atOnce);
  }

  /** The cluster leaves memory. */
  private void forget() {
    RecordKey key = new RecordKey("default", "c1", "Cluster", "c1");
    queue.views(
        List.of(
            new ReceivedState(Topics.CLUSTER_OBSERVED.name(), key, ++revision, null, null, true)));
    reconciler.end();
    reconciler.changes.clear();
  }

  private ClusterObserved known() {
    ClusterState state = clusters.get(KEY).await().indefinitely();
    return (ClusterObserved) state.view(ClusterObserved.class, "Cluster/c1").state();
  }

  private ClusterObserved hear(String phase, boolean provisioned) {
    ClusterObserved state =
        ClusterObserved.newBuilder()
            .setMeta(
                Meta.newBuilder()
                    .setApiVersion("cluster.x-k8s.io/v1beta2")
                    .setCluster("c1")
                    .setCreatedAt(Instant.EPOCH)
                    .setKind("Cluster")
                    .setName("c1")
                    .setNamespace("default")
                    .setUid("u")
                    .setResourceVersion(++revision)
                    .build())
            .setPhase(phase)
            .setInfrastructureProvisioned(provisioned)
            .build();
    queue.views(
        List.of(
            new ReceivedState(
                Topics.CLUSTER_OBSERVED.name(),
                new RecordKey("default", "c1", "Cluster", "c1"),
                revision,
                new byte[0],
                state,
                true)));
    return state;
  }
}
