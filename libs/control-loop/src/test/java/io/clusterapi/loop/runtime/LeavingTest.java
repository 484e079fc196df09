package io.clusterapi.loop.runtime;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.loop.fairness.Storms;
import io.clusterapi.loop.leadership.AlwaysLeading;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.FeatureLevel;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.persistence.SystemMetadata;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.loop.runtime.snapshot.ClusterStates;
import io.clusterapi.loop.runtime.snapshot.Seniority;
import io.clusterapi.loop.runtime.snapshot.SharedReaders;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.schemas.RecordKey;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An object whose user takes the label of its cluster off it. */
class LeavingTest {
  private static final ClusterKey SHARED = ClusterKey.shared("default");

  private final TestService service =
      new TestService(Owner.CONTROLPLANE, List.of(new Maps()), List.of());
  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private final Seniority seniority = new Seniority();
  private final SharedReaders readers = new SharedReaders();
  private final ClusterStates clusters =
      new ClusterStates(new Tables(), service, seniority, readers, AlwaysLeading.alone(), 10);
  private final Planners planners = new Planners(seniority, new Storms(), 1);
  private final WorkQueue queue =
      new WorkQueue(
          new Reconciler(
              service,
              new Fence(),
              clusters,
              readers,
              null,
              null,
              null,
              new Wakes(null, Clock.systemUTC()),
              planners,
              new FeatureLevel(null, null),
              List.of(),
              Clock.systemUTC(),
              metrics,
              Duration.ZERO),
          clusters,
          null,
          readers,
          seniority,
          new Storms(),
          new Commits(null, null, null, null, null, metrics),
          metrics,
          2);
  private final List<Optional<String>> remembered = new CopyOnWriteArrayList<>();
  private volatile List<ClusterRows.ObjectRow> stored = List.of();

  /** Notes what it has kept with each object it plans. */
  private final class Maps implements Controller<ConfigMap> {
    @Override
    public Class<ConfigMap> type() {
      return ConfigMap.class;
    }

    @Override
    public ResourcePlan<ConfigMap> plan(ConfigMap map, ClusterSnapshot snapshot) {
      remembered.add(snapshot.memory(map, String.class));
      return ResourcePlan.of(map).build();
    }
  }

  private final class Tables extends ClusterRows {
    Tables() {
      super(null, null, null);
    }

    @Override
    public Uni<Rows> read(ClusterKey key, Set<String> leftOut) {
      return Uni.createFrom().item(new Rows(key, 1, stored, List.of(), List.of()));
    }
  }

  @AfterEach
  void stop() {
    planners.stop();
  }

  /** Or a provider would not know the network it made, and leave it in the cloud. */
  @Test
  void isPlannedWithWhatWasKeptWithIt() {
    clusters.get(SHARED).await().indefinitely();
    clusters.done(SHARED);
    ConfigMap map = TestObjects.map("m");
    map.getMetadata().setLabels(null);
    StoredResource left =
        new StoredResource(
            Kinds.of(ConfigMap.class),
            "m",
            "default",
            "m",
            "",
            2,
            SystemMetadata.born(Mapper.toTree(map), "m", Instant.EPOCH));
    stored = List.of(new ClusterRows.ObjectRow(left, TextNode.valueOf("vpc-1")));
    queue.start();

    queue.submit(
        SHARED,
        new Input.Committed(
            new JournalEntry(
                2,
                JournalEntry.Change.MODIFIED,
                left,
                null,
                "c1",
                "",
                new RecordKey("default", "", "ConfigMap", "m"),
                null,
                "",
                List.of(),
                JournalEntry.DESIRED,
                Instant.EPOCH)));

    await().until(() -> !remembered.isEmpty());
    assertThat(remembered).containsOnly(Optional.of("vpc-1"));
  }
}
