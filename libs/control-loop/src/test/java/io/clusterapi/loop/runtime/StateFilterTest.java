package io.clusterapi.loop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.fairness.Storms;
import io.clusterapi.loop.leadership.AlwaysLeading;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.ReceivedStates.ReceivedState;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.loop.runtime.snapshot.ClusterState;
import io.clusterapi.loop.runtime.snapshot.ClusterStates;
import io.clusterapi.loop.runtime.snapshot.Seniority;
import io.clusterapi.loop.runtime.snapshot.SharedReaders;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.schemas.RecordKey;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Which states of other services put a cluster into the work queue. The queue never starts. */
class StateFilterTest {
  private static final ClusterKey KEY = new ClusterKey("default", "c1");
  private static final ClusterKey SHARED = ClusterKey.shared("default");

  private final TestService service =
      new TestService(
          Owner.MACHINE,
          List.of(new Maps()),
          List.of(),
          Map.of(Meta.class, Set.of("generation"), ClusterObserved.class, Set.of("phase")));
  private final SharedReaders readers = new SharedReaders();
  private final ClusterStates clusters =
      new ClusterStates(new Tables(), service, new Seniority(), readers, AlwaysLeading.alone(), 10);
  private final List<Runnable> deadlines = new ArrayList<>();
  private WorkQueue queue = newQueue(Duration.ofSeconds(1));
  private BooleanSupplier affected = () -> true;
  private long revision;

  @Test
  void aStateThatAffectsNoPlannerIsOnlyKept() {
    ClusterState state = load(KEY);
    affected = () -> false;

    hear(KEY, ConditionStatus.TRUE, "");

    assertThat(queue.busy()).isEmpty();
    assertThat(deadlines).isEmpty();
    assertThat(state.view(ClusterObserved.class, "Cluster/c1").revision()).isEqualTo(revision);
  }

  @Test
  void aSharedStateThatAffectsNoSharedObjectStillWakesItsReaders() {
    load(SHARED);
    readers.named(KEY, "default", ClusterObserved.class, "c1");
    affected = () -> false;

    hear(SHARED, ConditionStatus.TRUE, "");

    assertThat(queue.busy()).containsExactly(KEY);
  }

  @Test
  void aNewWordingIsPlannedAtItsDeadline() {
    load(KEY);

    hear(KEY, ConditionStatus.FALSE, "2 of 6");

    assertThat(queue.busy()).isEmpty();
    deadlines.forEach(Runnable::run);
    assertThat(queue.take(KEY)).containsExactly(new Input.Due("map"));
  }

  @Test
  void aNewWordingIsPlannedAtOnceIfNothingMayWait() {
    queue = newQueue(Duration.ZERO);
    load(KEY);

    hear(KEY, ConditionStatus.FALSE, "2 of 6");

    assertThat(queue.busy()).containsExactly(KEY);
  }

  @Test
  void aConditionThatTurnsIsPlannedAtOnce() {
    load(KEY);

    hear(KEY, ConditionStatus.TRUE, "1 of 6");

    assertThat(queue.busy()).containsExactly(KEY);
  }

  @Test
  void onlyTheListedFieldsOfTheMetadataAreUnread() {
    load(KEY);
    ReceivedState next = newState(KEY, ConditionStatus.FALSE, "1 of 6");
    assertThat(queue.isUnread(next)).isTrue();

    ((ClusterObserved) next.state()).getMeta().put("deletedAt", Instant.EPOCH);

    assertThat(queue.isUnread(next)).isFalse();
  }

  @Test
  void aPlannerThatFailsStopsNoOtherCluster() {
    load(KEY);
    affected =
        () -> {
          throw new IllegalStateException();
        };

    hear(KEY, ConditionStatus.TRUE, "");

    assertThat(queue.busy()).containsExactly(KEY);
  }

  private ClusterState load(ClusterKey key) {
    ClusterState state = clusters.get(key).await().indefinitely();
    state.take(newState(key, ConditionStatus.FALSE, "1 of 6"), ClusterObserved.class);
    return state;
  }

  private void hear(ClusterKey key, ConditionStatus ready, String message) {
    queue.views(List.of(newState(key, ready, message)));
  }

  private ReceivedState newState(ClusterKey key, ConditionStatus ready, String message) {
    revision++;
    Meta meta =
        Meta.newBuilder()
            .setApiVersion("cluster.x-k8s.io/v1beta2")
            .setKind("Cluster")
            .setNamespace("default")
            .setName("c1")
            .setUid("u")
            .setCluster(key.cluster())
            .setResourceVersion(revision)
            .setGeneration(revision)
            .setCreatedAt(Instant.EPOCH)
            .build();
    Condition condition = new Condition("Ready", ready, "Seen", message, Instant.EPOCH, 1L);
    return new ReceivedState(
        Topics.CLUSTER_OBSERVED.name(),
        new RecordKey("default", key.cluster(), "Cluster", "c1"),
        revision,
        new byte[0],
        ClusterObserved.newBuilder().setMeta(meta).setConditions(List.of(condition)).build(),
        true);
  }

  private WorkQueue newQueue(Duration settle) {
    Wakes wakes =
        new Wakes(null, null) {
          @Override
          void set(ClusterKey key, String uid, Instant at, BiConsumer<ClusterKey, String> due) {
            deadlines.add(() -> due.accept(key, uid));
          }
        };
    SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    return new WorkQueue(
        null,
        clusters,
        new StateFilter(service, clusters, wakes, Clock.systemUTC(), settle),
        readers,
        new Seniority(),
        new Storms(),
        new Commits(null, null, null, null, null, metrics),
        metrics,
        1);
  }

  private final class Maps implements Controller<ConfigMap> {
    @Override
    public Class<ConfigMap> type() {
      return ConfigMap.class;
    }

    @Override
    public boolean isAffectedBy(ConfigMap map, Object change) {
      return affected.getAsBoolean();
    }

    @Override
    public ResourcePlan<ConfigMap> plan(ConfigMap map, ClusterSnapshot snapshot) {
      return ResourcePlan.of(map).build();
    }
  }

  /** Each cluster has one ConfigMap. */
  private static final class Tables extends ClusterRows {
    Tables() {
      super(null, null, null);
    }

    @Override
    public Uni<Rows> read(ClusterKey key, Set<String> leftOut) {
      StoredResource map =
          new StoredResource(
              Kinds.of(ConfigMap.class),
              "map",
              "default",
              "map",
              key.cluster(),
              1,
              Mapper.toTree(TestObjects.map("map")));
      return Uni.createFrom()
          .item(new Rows(key, 1, List.of(new ObjectRow(map, null)), List.of(), List.of()));
    }
  }
}
