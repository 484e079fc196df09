package io.clusterapi.controlplane.planning.snapshot;

import io.clusterapi.controlplane.planning.cluster.KnownCluster;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.state.RestoreMemory;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.EtcdSnapshotStatus;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.order.Orders;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What several planners ask about EtcdSnapshots. */
public final class EtcdSnapshots {
  static final String EXTERNAL_ETCD =
      "the cluster uses an external etcd; back it up with its own tools";

  static final Comparator<EtcdSnapshot> NEWEST_FIRST =
      Comparator.comparing(EtcdSnapshots::time).thenComparing(Metadata::name).reversed();

  private EtcdSnapshots() {}

  /** Whether it was once stored whole and read back. That never changes. */
  public static boolean isVerified(EtcdSnapshot taken) {
    return taken.getStatus() != null && EtcdSnapshotStatus.READY.equals(taken.getStatus().phase);
  }

  /** Whether it is verified and can be read now. */
  static boolean isReady(EtcdSnapshot taken) {
    return isVerified(taken) && !isUnreadable(taken);
  }

  static boolean isUnreadable(EtcdSnapshot taken) {
    return isVerified(taken) && Conditions.isFalse(taken.getStatus().conditions, Progress.READY);
  }

  static boolean hasFailed(EtcdSnapshot taken) {
    return taken.getStatus() != null && EtcdSnapshotStatus.FAILED.equals(taken.getStatus().phase);
  }

  public static boolean hasEnded(EtcdSnapshot taken) {
    return isVerified(taken) || hasFailed(taken);
  }

  /** When it was taken; until then, when it was asked for. */
  static Instant time(EtcdSnapshot taken) {
    return isVerified(taken) && taken.getStatus().takenAt != null
        ? Instant.parse(taken.getStatus().takenAt)
        : createdAt(taken);
  }

  public static Instant createdAt(EtcdSnapshot taken) {
    return Instant.parse(taken.getMetadata().getCreationTimestamp());
  }

  /**
   * The snapshots of this Cluster, the newest first. Those of an earlier Cluster with its name are
   * left out: a Cluster that came back empty must not displace them.
   */
  static List<EtcdSnapshot> of(KnownCluster cluster, ClusterSnapshot snapshot) {
    return snapshot.all(EtcdSnapshot.class).stream()
        .filter(taken -> !Metadata.isDeleting(taken))
        .filter(taken ->
            isVerified(taken)
                ? cluster.uid().equals(taken.getStatus().clusterUID)
                : taken.getSpec().storedID == null)
        .sorted(NEWEST_FIRST)
        .toList();
  }

  /** A held restore may wait for days, so it counts only if it has begun. */
  public static Stream<EtcdRestore> unfinishedRestores(ClusterSnapshot snapshot) {
    return snapshot.all(EtcdRestore.class).stream()
        .filter(restore -> restore.getStatus() == null || restore.getStatus().finishedAt == null)
        .filter(restore ->
            !Orders.reportsHold(restore.getStatus())
                || Restores.memory(restore, snapshot).phase() != RestoreMemory.Phase.Checking);
  }

  /** Whether a restore holds back this snapshot. Its own last one is taken during its checks. */
  static boolean awaitsRestore(EtcdSnapshot taken, ClusterSnapshot snapshot) {
    return Metadata.annotations(taken).containsKey(EtcdSnapshot.BEFORE_RESTORE)
        ? KnownCluster.of(snapshot)
            .flatMap(found -> Restores.findRunning(found, snapshot))
            .isPresent()
        : unfinishedRestores(snapshot).anyMatch(restore -> !isUsedBy(taken, restore));
  }

  static boolean isUsedBy(EtcdSnapshot taken, EtcdRestore restore) {
    return Metadata.name(taken).equals(restore.getSpec().snapshotName);
  }

  /** Its name and what it last reported. */
  static String describe(EtcdSnapshot taken) {
    String message = Progress.of(taken.getStatus()).message();
    return "EtcdSnapshot " + Metadata.name(taken) + (message.isEmpty() ? "" : ": " + message);
  }

  static Progress storeMissing(String name) {
    return SnapshotReason.WaitingForStore.reconciling(
        "SnapshotStore " + name + " (spec.storeName) does not exist; create it");
  }
}
