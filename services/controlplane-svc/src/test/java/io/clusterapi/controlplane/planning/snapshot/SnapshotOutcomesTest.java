package io.clusterapi.controlplane.planning.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.config.ControlPlaneService;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.SnapshotStore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The runtime puts off changes of wording (ADR 0017). A failure must still reach the status. */
class SnapshotOutcomesTest {
  private static final String STORE = "folder: {name: f}, encryption: {secretName: k}";

  @Test
  void aFailedCheckStallsTheStoreUntilALaterOneSucceeds() {
    TestCluster shared = new TestCluster(new ControlPlaneService(), "default", "");
    failOperationOf(shared.put(object(SnapshotStore.class, STORE)), shared);
    assertThat(Progress.of(shared.get(SnapshotStore.class, "main").getStatus()))
        .isEqualTo(Progress.stalled("StoreUnavailable", "it is full"));

    shared.advance(Duration.ofMinutes(1));
    shared.succeed(shared.reconcile().begun().getFirst(), "{}");
    shared.reconcile();
    assertThat(Progress.of(shared.get(SnapshotStore.class, "main").getStatus()).isReady()).isTrue();
    assertThat(shared.reconcile().isIdle()).isTrue();
  }

  @Test
  void aFolderThatNoNodeCanReachSaysSo() {
    TestCluster shared =
        new TestCluster(
            new ControlPlaneService(Optional.empty(), Duration.ofMinutes(15)), "default", "");
    shared.put(object(SnapshotStore.class, STORE));
    shared.reconcile();

    assertThat(
            Conditions.message(
                shared.get(SnapshotStore.class, "main").getStatus().conditions, "Restorable"))
        .contains("capi.restore.url");
  }

  @Test
  void aStoreThatStopsAnsweringStallsAtItsSecondFailure() {
    TestCluster shared = new TestCluster(new ControlPlaneService(), "default", "");
    shared.put(object(SnapshotStore.class, STORE));
    shared.succeed(shared.reconcile().begun().getFirst(), "{}");
    Duration wait = Duration.between(shared.now(), shared.reconcile().nextWake().orElseThrow());
    assertThat(wait).isLessThanOrEqualTo(Duration.ofMinutes(5));

    shared.advance(wait);
    failOperationOf(shared.get(SnapshotStore.class, "main"), shared);
    assertThat(Progress.of(shared.get(SnapshotStore.class, "main").getStatus()).isReady()).isTrue();
    shared.advance(Duration.ofMinutes(1));
    failOperationOf(shared.get(SnapshotStore.class, "main"), shared);
    assertThat(Progress.of(shared.get(SnapshotStore.class, "main").getStatus()).isStalled())
        .isTrue();
  }

  @Test
  void aFailedTryShowsOnTheSnapshot() {
    TestCluster cluster = new TestCluster(new ControlPlaneService(), "default", "c1");
    cluster.put(object(SnapshotStore.class, STORE));
    failOperationOf(
        cluster.put(
            object(EtcdSnapshot.class, "clusterName: c1, storeName: main, storedID: latest")),
        cluster);
    assertThat(EtcdSnapshots.describe(cluster.get(EtcdSnapshot.class, "main")))
        .endsWith("attempt 1 of 4 failed: it is full");
  }

  private static void failOperationOf(HasMetadata object, TestCluster cluster) {
    cluster.letWordsWait();
    cluster.fail(cluster.reconcile().begun().getFirst(), "StoreUnavailable", "it is full");
    cluster.reconcile(
        List.of(), List.copyOf(cluster.operations(Metadata.uid(object))), Set.of(), false);
    cluster.reconcile();
  }

  private static <T extends HasMetadata> T object(Class<T> type, String spec) {
    return Mapper.value(
        Manifests.value("metadata: {name: main}\nspec: {" + spec + "}", Limits.DEFAULT), type);
  }
}
