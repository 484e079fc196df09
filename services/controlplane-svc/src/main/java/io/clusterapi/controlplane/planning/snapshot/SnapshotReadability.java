package io.clusterapi.controlplane.planning.snapshot;

import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.SnapshotStore;
import io.clusterapi.planning.Note;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a verified snapshot Ready only while it can be read. The store's status tells of a missing
 * key and of an outage, so neither costs a call. The files are read after an edit of the store,
 * after a failed restore, and once a day.
 */
final class SnapshotReadability {
  private static final Recurrence DAILY = new Recurrence(Duration.ofDays(1), Duration.ofHours(1));

  /** The pauses after failed reads, in minutes. Only the daily read follows the last. */
  private static final List<Integer> PAUSES = List.of(1, 4, 15, 60, 240);

  private SnapshotReadability() {}

  static void plan(SnapshotScope scope) {
    List<Operation> reads =
        List.of(scope.operation(StoreAction.READ), scope.operation(StoreAction.VERIFY));
    reads.stream().filter(Operation::hasEnded).forEach(read -> takeOutcome(read, scope));
    Optional<Progress> obstacle = findObstacle(scope);
    if (obstacle.isPresent()) {
      // The store's status changes when the obstacle goes, so no wake is needed.
      reads.stream().filter(Operation::isUnderWay).forEach(read -> giveUp(read, scope));
    } else if (reads.stream().noneMatch(Operation::isUnderWay)) {
      scope
          .findStore()
          .filter(SnapshotReadability::isReadable)
          .ifPresent(store -> readIfDue(store, scope));
    }
    report(obstacle.orElseGet(() -> describeLastRead(scope)), scope);
  }

  /** Records that the snapshot's own transfer has just read all of it. */
  static void rememberVerified(SnapshotScope scope) {
    scope
        .findStore()
        .filter(_ -> scope.status().keyID != null)
        .ifPresent(store ->
            scope.remember(SnapshotReading.NONE.withStore(version(store)).withAt(scope.now())));
  }

  private static Optional<Progress> findObstacle(SnapshotScope scope) {
    if (!scope.hasStore()) {
      return Optional.of(EtcdSnapshots.storeMissing(scope.spec().storeName));
    }
    SnapshotStore store = scope.findStore().orElseThrow();
    String key = scope.status().keyID;
    List<String> keys = store.getStatus() == null ? null : store.getStatus().keyIDs;
    if (key != null && keys != null && !keys.contains(key)) {
      return Optional.of(
          Progress.stalled(
              SnapshotReason.WrongKey.name(),
              ("Secret %s of SnapshotStore %s does not contain the key with the ID %s, which encrypted"
                      + " this snapshot; add that key to the Secret as an additional line")
                  .formatted(store.getSpec().encryption.secretName, Metadata.name(store), key)));
    }
    Progress state = Progress.of(store.getStatus());
    if (SnapshotReason.hindersReads(state.reason())) {
      return Optional.of(SnapshotReason.WaitingForStore.reconciling(state.message()));
    }
    // While the store is being checked, its last failure still counts.
    return Optional.of(Progress.of(scope.status()))
        .filter(own -> !isReadable(store) && SnapshotReason.WaitingForStore.is(own.reason()));
  }

  private static boolean isReadable(SnapshotStore store) {
    Progress state = Progress.of(store.getStatus());
    return state.isReady() || SnapshotReason.StoreNotWritable.is(state.reason());
  }

  private static void readIfDue(SnapshotStore store, SnapshotScope scope) {
    SnapshotReading last = scope.reading();
    Optional<Instant> restore = findNewFailedRestore(scope);
    Optional<Instant> retryAt =
        last.failures() == 0 || last.failures() > PAUSES.size()
            ? Optional.empty()
            : Optional.of(last.at().plus(Duration.ofMinutes(PAUSES.get(last.failures() - 1))));
    if (restore.isEmpty()
        && version(store).equals(last.store())
        && retryAt.map(scope.now()::isBefore).orElse(true)
        && !DAILY.isDue(scope.uid(), last.at(), scope.now())) {
      retryAt.ifPresent(scope::wakeAt);
      scope.wakeAt(DAILY.next(scope.uid(), scope.now()));
      return;
    }
    boolean whole = last.whole() || restore.isPresent();
    StoreAction action = whole ? StoreAction.VERIFY : StoreAction.READ;
    if (scope.operation(action).hasEnded()) {
      // This plan forgets the operation, so only the next one can begin it anew.
      scope.wakeAt(scope.now());
      return;
    }
    scope
        .operation(action)
        .begin(
            scope.request(action, scope.status().id).toString(),
            new Note(
                SnapshotReason.ReadingSnapshot,
                "checking that the snapshot's files can still be read"));
    scope.remember(
        last.withStore(version(store))
            .withAt(scope.now())
            .withWhole(whole)
            .withRestore(restore.orElse(last.restore())));
  }

  /** The creation of the newest restore that could not read the snapshot, if no read followed. */
  private static Optional<Instant> findNewFailedRestore(SnapshotScope scope) {
    Instant known = scope.reading().restore();
    return scope.snapshot().all(EtcdRestore.class).stream()
        .filter(restore -> EtcdSnapshots.isUsedBy(scope.object(), restore))
        .filter(restore -> blamesTheFiles(Progress.of(restore.getStatus())))
        .map(restore -> Instant.parse(restore.getMetadata().getCreationTimestamp()))
        .filter(created -> known == null || created.isAfter(known))
        .max(Comparator.naturalOrder());
  }

  private static boolean blamesTheFiles(Progress restore) {
    return SnapshotReason.isFinal(restore.reason()) || restore.reason().equals("CheckTimedOut");
  }

  private static void takeOutcome(Operation read, SnapshotScope scope) {
    read.forget();
    SnapshotReading last = scope.reading().withAt(scope.now());
    if (read.progress() == Operation.Progress.SUCCEEDED) {
      scope.status().keyID = StoreAction.result(read).keyID;
      scope.remember(last.withWhole(false).withProblem(null).withFailures(0));
    } else {
      scope.remember(last.withProblem(StoreAction.problem(read)).withFailures(last.failures() + 1));
    }
  }

  /** The read begins again when the obstacle is gone, since no store has an empty version. */
  private static void giveUp(Operation read, SnapshotScope scope) {
    read.forget();
    scope.remember(scope.reading().withStore(""));
  }

  private static Progress describeLastRead(SnapshotScope scope) {
    OperationState.Problem problem = scope.reading().problem();
    if (problem == null) {
      return Progress.ready(SnapshotReason.SnapshotVerified.name(), "");
    }
    if (!SnapshotReason.isFinal(problem.reason())) {
      return Progress.reconciling(problem.reason(), problem.message());
    }
    return Progress.stalled(
        problem.reason(),
        ("%s. Delete this EtcdSnapshot, or repair its files."
                + " To recheck repaired files immediately, create an EtcdSnapshot with spec.storedID %s")
            .formatted(problem.message(), scope.status().id));
  }

  private static void report(Progress progress, SnapshotScope scope) {
    if (!progress.equals(Progress.of(scope.status()))) {
      scope.because(
          progress.isReady()
              ? new Note(
                  SnapshotReason.SnapshotVerified,
                  "the snapshot's files, which were unreadable, are now readable again")
              : new Note(SnapshotReason.SnapshotUnreadable, progress.message()));
    }
    scope.report(progress);
  }

  private static String version(SnapshotStore store) {
    return Metadata.uid(store) + "/" + store.getMetadata().getGeneration();
  }
}
