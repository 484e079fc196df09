package io.clusterapi.controlplane.planning.snapshot;

import io.clusterapi.certificates.sealed.SealException;
import io.clusterapi.certificates.sealed.SealKeys;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.SnapshotStore;
import io.clusterapi.model.operations.SnapshotStoreSpec;
import io.clusterapi.model.operations.SnapshotStoreStatus;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Tries a store whenever it or its Secrets change, so that a mistake shows before the first
 * snapshot. Every five minutes it looks whether the store still answers.
 */
public final class SnapshotStoreController implements Controller<SnapshotStore> {
  private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);
  private static final Recurrence REACH =
      new Recurrence(Duration.ofMinutes(5), Duration.ofMinutes(1));

  /**
   * @param checked the inputs of the last check that began
   * @param retryAt when to check them again; null unless the last call failed
   * @param answeredAt when the store last answered; null after a failure
   */
  record Memory(String checked, Instant retryAt, Instant answeredAt) {}

  private final boolean servesFolders;

  /**
   * @param servesFolders whether nodes can download from a folder store
   */
  public SnapshotStoreController(boolean servesFolders) {
    this.servesFolders = servesFolders;
  }

  @Override
  public Class<SnapshotStore> type() {
    return SnapshotStore.class;
  }

  @Override
  public boolean isAffectedBy(SnapshotStore store, Object change) {
    return change instanceof Secret secret
        && secretNames(store.getSpec()).contains(Metadata.name(secret));
  }

  public static Set<String> secretNames(SnapshotStoreSpec spec) {
    Set<String> names = new TreeSet<>(Set.of(spec.encryption.secretName));
    if (spec.s3 != null) {
      names.add(spec.s3.secretName);
    }
    return names;
  }

  @Override
  public ResourcePlan<SnapshotStore> plan(SnapshotStore store, ClusterSnapshot snapshot) {
    if (store.getStatus() == null) {
      store.setStatus(new SnapshotStoreStatus());
    }
    store.getStatus().location = location(store.getSpec());
    PlanningScope<SnapshotStore, Memory> scope =
        new PlanningScope<>(store, snapshot, Memory.class, new Memory("", null, null));
    store.getStatus().keyIDs = findKeyIds(scope).orElse(null);
    check(scope).writeTo(store.getStatus(), store, scope.now());
    reportDownloads(store, scope.now());
    reach(scope);
    return scope.build();
  }

  /** Such a store takes snapshots, so it stays Ready. Only a restore would show its fault. */
  private void reportDownloads(SnapshotStore store, Instant now) {
    SnapshotStoreStatus status = store.getStatus();
    status.conditions =
        servesFolders || store.getSpec().s3 != null
            ? Conditions.remove(status.conditions, SnapshotStoreStatus.RESTORABLE)
            : Conditions.set(
                status.conditions,
                Conditions.of(
                    SnapshotStoreStatus.RESTORABLE,
                    false,
                    "DownloadsOff",
                    "Nodes cannot download from this SnapshotStore, which uses spec.folder, so every restore"
                        + " is rejected. An administrator must set capi.restore.url"),
                store.getMetadata().getGeneration(),
                now);
  }

  private static Progress check(PlanningScope<SnapshotStore, Memory> scope) {
    String name = Metadata.name(scope.object());
    String inputs = inputs(scope);
    boolean changed = !inputs.equals(scope.memory().checked());
    Instant retryAt = scope.memory().retryAt();
    Operation check = StoreAction.CHECK.of(scope, name);
    Note checking =
        new Note(
            SnapshotReason.CheckingStore,
            "testing the SnapshotStore by writing, reading and deleting a small object");
    if (check.hasEnded()) {
      check.forget();
      if (!changed) {
        return outcome(check, scope);
      }
      scope.wakeAt(scope.now());
    } else if (!check.isUnderWay()
        && (changed || (retryAt != null && !scope.now().isBefore(retryAt)))) {
      check.begin(StoreAction.CHECK.request(scope.snapshot(), name).toString(), checking);
      scope.remember(new Memory(inputs, null, null));
    } else if (retryAt != null) {
      scope.wakeAt(retryAt);
    }
    return changed
        ? SnapshotReason.CheckingStore.reconciling(checking.message())
        : Progress.of(scope.object().getStatus());
  }

  private static Progress outcome(Operation check, PlanningScope<SnapshotStore, Memory> scope) {
    if (check.progress() == Operation.Progress.SUCCEEDED) {
      scope.remember(new Memory(scope.memory().checked(), null, scope.now()));
      return Progress.ready(SnapshotReason.StoreUsable.name(), "");
    }
    checkAgainSoon(scope);
    OperationState.Problem problem = StoreAction.problem(check);
    scope.because(new Note(SnapshotReason.TryFailed, problem.message()));
    // A Secret often follows its store in the same file.
    return problem.reason().equals(SnapshotReason.WaitingForSecret.name())
        ? Progress.reconciling(problem.reason(), problem.message())
        : Progress.stalled(problem.reason(), problem.message());
  }

  /**
   * A failure changes no status, since all the store's snapshots would follow it. The full check
   * that comes a minute later decides.
   */
  private static void reach(PlanningScope<SnapshotStore, Memory> scope) {
    String name = Metadata.name(scope.object());
    Operation call = StoreAction.REACH.of(scope, name);
    boolean checking =
        scope.memory().retryAt() != null || StoreAction.CHECK.of(scope, name).isUnderWay();
    if (checking || !Progress.of(scope.object().getStatus()).isReady()) {
      call.forget();
      return;
    }
    scope.wakeAt(REACH.next(scope.uid(), scope.now()));
    switch (call.take(AFTER_FAILURE)) {
      case NOT_BEGUN -> {
        if (REACH.isDue(scope.uid(), scope.memory().answeredAt(), scope.now())) {
          call.begin(
              StoreAction.REACH.request(scope.snapshot(), name).toString(),
              new Note(SnapshotReason.CheckingStore, "listing a directory"));
        }
      }
      case UNDER_WAY -> {}
      case SUCCEEDED -> scope.remember(new Memory(scope.memory().checked(), null, scope.now()));
      case FAILED -> checkAgainSoon(scope);
    }
  }

  private static void checkAgainSoon(PlanningScope<SnapshotStore, Memory> scope) {
    scope.remember(new Memory(scope.memory().checked(), scope.now().plus(AFTER_FAILURE), null));
    scope.wakeAfter(AFTER_FAILURE);
  }

  /** Empty if the Secret is missing or malformed. The check then names that mistake. */
  private static Optional<List<String>> findKeyIds(PlanningScope<SnapshotStore, Memory> scope) {
    String text =
        scope
            .snapshot()
            .sharedNamed(Secret.class, scope.object().getSpec().encryption.secretName)
            .flatMap(secret -> ClusterSecrets.value(secret, "keys"))
            .orElse("");
    try {
      return Optional.of(SealKeys.parse(text).ids())
          .filter(ids -> ids.size() <= SnapshotStoreStatus.MOST_KEYS);
    } catch (SealException _) {
      return Optional.empty();
    }
  }

  private static String inputs(PlanningScope<SnapshotStore, Memory> scope) {
    return secretNames(scope.object().getSpec()).stream()
        .map(name -> scope.snapshot().sharedNamed(Secret.class, name))
        .map(found -> found.map(secret -> secret.getMetadata().getResourceVersion()).orElse(""))
        .collect(Collectors.joining("/", scope.object().getMetadata().getGeneration() + "/", ""));
  }

  private static String location(SnapshotStoreSpec spec) {
    if (spec.s3 == null) {
      return "folder " + spec.folder.name;
    }
    return "s3://" + spec.s3.bucket + (spec.s3.prefix == null ? "" : "/" + spec.s3.prefix);
  }
}
