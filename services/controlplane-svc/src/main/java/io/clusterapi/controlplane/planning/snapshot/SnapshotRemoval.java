package io.clusterapi.controlplane.planning.snapshot;

import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.EtcdSnapshotSpec;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.planning.Note;
import java.time.Duration;
import java.util.Optional;

/**
 * The deletion of an EtcdSnapshot. Verified files stay unless its policy says Delete, so that
 * neither a deleted namespace nor pruning by GitOps destroys a backup.
 */
final class SnapshotRemoval {
  private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);

  private SnapshotRemoval() {}

  static void plan(Operation transfer, SnapshotScope scope) {
    EtcdSnapshot taken = scope.object();
    if (!taken.hasFinalizer(SnapshotScope.FINALIZER)) {
      return;
    }
    Optional<EtcdRestore> restore =
        EtcdSnapshots.unfinishedRestores(scope.snapshot())
            .filter(one -> EtcdSnapshots.isUsedBy(taken, one))
            .findFirst();
    if (restore.isPresent() && EtcdSnapshots.isVerified(taken)) {
      // It keeps its state, since the restore goes on with it.
      scope.report(
          new Progress(
              Progress.of(scope.status()).state(),
              SnapshotReason.WaitingForRestore.name(),
              "the deletion waits for EtcdRestore " + Metadata.name(restore.get())));
    } else if (transfer.isUnderWay() && !scope.isImport()) {
      scope.report(
          SnapshotReason.TakingSnapshot.reconciling(
              "the deletion waits for the snapshot transfer to finish"));
    } else if (scope.status().id == null) {
      release(scope);
    } else {
      findReasonToKeep(scope)
          .ifPresentOrElse(why -> keepFiles(why, scope), () -> deleteFiles(scope));
    }
  }

  private static Optional<String> findReasonToKeep(SnapshotScope scope) {
    if (scope.hasVerifiedFiles() && !EtcdSnapshotSpec.DELETE.equals(scope.spec().deletionPolicy)) {
      return Optional.of("spec.deletionPolicy is Retain");
    }
    if (!scope.hasStore()) {
      return Optional.of("the SnapshotStore is gone");
    }
    return scope.snapshot().all(EtcdSnapshot.class).stream()
        .filter(other -> needsSameFiles(other, scope))
        .findFirst()
        .map(other -> "EtcdSnapshot " + Metadata.name(other) + " has the same files");
  }

  /** Ignores the store's name, since two stores may name one bucket. */
  private static boolean needsSameFiles(EtcdSnapshot other, SnapshotScope scope) {
    String id = EtcdSnapshots.isVerified(other) ? other.getStatus().id : other.getSpec().storedID;
    boolean stays =
        !Metadata.isDeleting(other)
            || EtcdSnapshots.unfinishedRestores(scope.snapshot())
                .anyMatch(restore -> EtcdSnapshots.isUsedBy(other, restore));
    return stays && !EtcdSnapshots.hasFailed(other) && scope.status().id.equals(id);
  }

  private static void deleteFiles(SnapshotScope scope) {
    boolean verified = scope.hasVerifiedFiles();
    Operation deletion = scope.operation(StoreAction.DELETE);
    switch (deletion.take(AFTER_FAILURE)) {
      case NOT_BEGUN -> {
        if (!verified || !scope.awaitsRetry()) {
          Note note =
              new Note(
                  SnapshotReason.DeletingFiles,
                  "deleting the snapshot's files from the SnapshotStore");
          deletion.begin(scope.request(StoreAction.DELETE, scope.status().id).toString(), note);
          scope.report(SnapshotReason.DeletingFiles.reconciling(note.message()));
        }
      }
      case UNDER_WAY -> {}
      case SUCCEEDED -> release(scope);
      case FAILED -> {
        OperationState.Problem problem = StoreAction.problem(deletion);
        if (verified) {
          scope.retryAfter(
              AFTER_FAILURE,
              problem.reason(),
              problem.message()
                  + ". To delete the EtcdSnapshot without deleting its files, set spec.deletionPolicy to Retain");
        } else {
          // Failed snapshots must not pile up while their store is down.
          keepFiles(problem.message(), scope);
        }
      }
    }
  }

  private static void keepFiles(String why, SnapshotScope scope) {
    scope.because(
        Note.of(
            SnapshotReason.FilesKept,
            "files of snapshot %s may remain in the SnapshotStore: %s",
            scope.status().id,
            why));
    release(scope);
  }

  private static void release(SnapshotScope scope) {
    Metadata.setFinalizer(scope.object(), SnapshotScope.FINALIZER, false);
  }
}
