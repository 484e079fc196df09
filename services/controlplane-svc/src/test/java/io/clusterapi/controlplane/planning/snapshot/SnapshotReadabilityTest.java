package io.clusterapi.controlplane.planning.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.config.ControlPlaneService;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.SnapshotStore;
import io.clusterapi.model.operations.SnapshotStoreStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A verified snapshot is Ready only while it can be read. The test plays the store's status. */
class SnapshotReadabilityTest {
  private static final Progress USABLE = Progress.ready("StoreUsable", "");
  private static final String VERIFIED =
      """
      {"id": "one", "clusterUID": "u", "takenAt": "2026-01-01T00:00:00Z"%s}\
      """;

  private final TestCluster cluster = new TestCluster(new ControlPlaneService(), "default", "c1");
  private final SnapshotStore store =
      object(SnapshotStore.class, "main", "folder: {name: f}, encryption: {secretName: k}");

  @Test
  void aMissingKeyIsNamedAndItsReturnMendsTheSnapshotWithoutARead() {
    verify(", \"keyID\": \"old\"");
    showStore(USABLE, "new");
    assertThat(cluster.reconcile().begun()).isEmpty();
    assertThat(progress().isStalled()).isTrue();
    assertThat(progress().reason()).isEqualTo("WrongKey");
    assertThat(progress().message()).contains("Secret k ", "old", "additional line");
    assertThat(EtcdSnapshots.hasFailed(taken())).isFalse();

    showStore(USABLE, "new", "old");
    assertThat(cluster.reconcile().begun()).isEmpty();
    assertThat(progress().isReady()).isTrue();
  }

  @Test
  void aSnapshotOfAnEarlierReleaseLearnsItsKey() {
    String read = verify("").getFirst();
    cluster.succeed(read, "{\"keyID\": \"lost\"}");
    assertThat(cluster.reconcile().begun()).isEmpty();
    assertThat(taken().getStatus().keyID).isEqualTo("lost");
    assertThat(progress().reason()).isEqualTo("WrongKey");
  }

  @Test
  void aStoreThatCannotBeReadTakesReadyAwayButAFullOneDoesNot() {
    verify(", \"keyID\": \"old\"");
    showStore(Progress.stalled("StoreNotWritable", "it is full"), "old");
    cluster.reconcile();
    assertThat(progress().isReady()).isTrue();

    showStore(Progress.stalled("StoreUnavailable", "no answer"), "old");
    cluster.reconcile();
    assertThat(progress()).isEqualTo(Progress.reconciling("WaitingForStore", "no answer"));
    showStore(Progress.reconciling("CheckingStore", ""), "old");
    cluster.reconcile();
    assertThat(progress().isReady()).isFalse();

    showStore(USABLE, "old");
    assertThat(cluster.reconcile().begun()).isEmpty();
    assertThat(progress().isReady()).isTrue();
  }

  @Test
  void anEditOfTheStoreHasTheSnapshotReadAgain() {
    verify(", \"keyID\": \"old\"");
    store.getSpec().encryption.secretName = "other";
    showStore(USABLE, "old");
    cluster.fail(begun("READ"), "SnapshotNotFound", "it has no one.db");
    cluster.reconcile();
    assertThat(progress().isStalled()).isTrue();

    cluster.advance(Duration.ofMinutes(1));
    cluster.succeed(begun("READ"), "{\"keyID\": \"old\"}");
    cluster.reconcile();
    assertThat(progress().isReady()).isTrue();
  }

  @Test
  void itIsReadOnceADayAndAMissedReadIsNotMadeUp() {
    verify(", \"keyID\": \"old\"");
    Instant first = cluster.reconcile().nextWake().orElseThrow();
    cluster.advance(Duration.between(cluster.now(), first));
    cluster.succeed(begun("READ"), "{\"keyID\": \"old\"}");
    assertThat(cluster.reconcile().nextWake()).contains(first.plus(Duration.ofDays(1)));
    assertThat(cluster.reconcile().isIdle()).isTrue();

    cluster.advance(Duration.ofHours(30));
    assertThat(cluster.reconcile().isIdle()).isTrue();
  }

  @Test
  void afterAFailedRestoreOnlyAReadOfTheWholeFileMakesItReady() {
    verify(", \"keyID\": \"old\"");
    EtcdRestore restore =
        object(EtcdRestore.class, "back", "clusterName: c1, clusterUID: u, snapshotName: mine");
    cluster.put(restore);
    cluster.reconcile();
    // Without its Cluster the restore ends, so no later plan replaces the outcome below.
    cluster.advance(Duration.ofMinutes(2));
    cluster.reconcile();
    restore = Mapper.copy(cluster.get(EtcdRestore.class, "back"), EtcdRestore.class);
    Progress.stalled("SnapshotDamaged", "").writeTo(restore.getStatus(), restore, cluster.now());
    cluster.put(restore);

    cluster.fail(begun("VERIFY"), "SnapshotDamaged", "the file is damaged");
    cluster.reconcile();
    assertThat(progress().reason()).isEqualTo("SnapshotDamaged");
    cluster.advance(Duration.ofMinutes(1));
    cluster.fail(begun("VERIFY"), "StoreUnavailable", "no answer");
    cluster.reconcile();
    cluster.advance(Duration.ofMinutes(4));
    cluster.succeed(begun("VERIFY"), "{\"keyID\": \"old\"}");
    assertThat(cluster.reconcile().begun()).isEmpty();
    assertThat(progress().isReady()).isTrue();
  }

  @Test
  void deletingAnUnreadableSnapshotLeavesItsFiles() {
    verify(", \"keyID\": \"old\"");
    showStore(USABLE, "new");
    cluster.reconcile();
    cluster.delete(taken());
    assertThat(cluster.reconcile().begun()).isEmpty();
    assertThat(cluster.all(EtcdSnapshot.class)).isEmpty();
  }

  /** Returns the operations that begin once the snapshot is verified. */
  private List<String> verify(String more) {
    showStore(USABLE, "old");
    cluster.put(
        object(EtcdSnapshot.class, "mine", "clusterName: c1, storeName: main, storedID: one"));
    cluster.succeed(begun("IMPORT"), VERIFIED.formatted(more));
    List<String> begun = cluster.reconcile().begun();
    assertThat(progress().isReady()).isTrue();
    return begun;
  }

  private String begun(String action) {
    List<String> begun = cluster.reconcile().begun();
    assertThat(begun).singleElement().asString().endsWith(action);
    return begun.getFirst();
  }

  private void showStore(Progress progress, String... keys) {
    store.setStatus(new SnapshotStoreStatus());
    store.getStatus().keyIDs = List.of(keys);
    progress.writeTo(store.getStatus(), store, cluster.now());
    cluster.put(Mapper.copy(store, SnapshotStore.class));
  }

  private EtcdSnapshot taken() {
    return cluster.get(EtcdSnapshot.class, "mine");
  }

  private Progress progress() {
    return Progress.of(taken().getStatus());
  }

  private static <T extends HasMetadata> T object(Class<T> type, String name, String spec) {
    return Mapper.value(
        Manifests.value("metadata: {name: %s}\nspec: {%s}".formatted(name, spec), Limits.DEFAULT),
        type);
  }
}
