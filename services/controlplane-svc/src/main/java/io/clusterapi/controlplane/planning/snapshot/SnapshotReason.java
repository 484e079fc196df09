package io.clusterapi.controlplane.planning.snapshot;

import io.clusterapi.model.operations.Progress;
import io.clusterapi.planning.Reason;
import java.util.stream.Stream;

/** The reasons of snapshots, their stores and their schedules. */
public enum SnapshotReason implements Reason {
  // stores
  CheckingStore,
  StoreUsable,
  StoreUnusable,
  StoreUnavailable,
  StoreNotWritable,
  CredentialsRefused,
  WaitingForSecret,
  // snapshots
  WaitingForStore,
  WaitingForCluster,
  WaitingForRestore,
  NotSupported,
  TakingSnapshot,
  ImportingSnapshot,
  Queued,
  TryFailed,
  SnapshotVerified,
  ReadingSnapshot,
  SnapshotUnreadable,
  DeletingFiles,
  FilesKept,
  HoldsAlarm,
  WrongKey,
  SnapshotDamaged,
  SnapshotNotFound,
  // schedules
  Scheduled,
  BeforeUpgrade,
  SnapshotExpired,
  WaitingForSnapshot,
  SnapshotLate,
  SnapshotFailed;

  /** Whether reading the same stored snapshot again cannot help. */
  public boolean isFinal() {
    return this == WrongKey || this == SnapshotDamaged || this == SnapshotNotFound;
  }

  static boolean isFinal(String reason) {
    return Stream.of(values()).anyMatch(known -> known.isFinal() && known.is(reason));
  }

  /** Whether no snapshot can be read from a store that reports this reason. */
  static boolean hindersReads(String reason) {
    return StoreUnusable.is(reason)
        || StoreUnavailable.is(reason)
        || WaitingForSecret.is(reason)
        || CredentialsRefused.is(reason);
  }

  boolean is(String reason) {
    return name().equals(reason);
  }

  Progress reconciling(String message) {
    return Progress.reconciling(name(), message);
  }
}
