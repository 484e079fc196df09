package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.cluster.planning.state.ClusterReason;
import io.clusterapi.cluster.planning.state.RolloutMemory;
import io.clusterapi.cluster.planning.topology.ClusterMemory;
import io.clusterapi.cluster.planning.topology.TopologyOutcome;
import io.clusterapi.cluster.planning.topology.TopologyStep;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterStatus;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.rollout.MaintenanceCalendar;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.clusterapi.rollout.Clearance;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.MachineRefresh;
import io.clusterapi.rollout.PendingChange;
import io.clusterapi.rollout.RolloutWait;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the {@link ClusterRollout} of a Cluster: finds its change, asks policy and calendar, and
 * tells the owners of its Machines.
 */
public final class RolloutStep {
  private final Cluster cluster;
  private final ClusterSnapshot snapshot;
  private final ResourcePlan.Builder<Cluster> plan;
  private final MaintenanceCalendar calendar;
  private final ClusterRollout before;

  public RolloutStep(
      Cluster cluster, ClusterSnapshot snapshot, ResourcePlan.Builder<Cluster> plan) {
    this.cluster = cluster;
    this.snapshot = snapshot;
    this.plan = plan;
    Map<String, String> labels =
        cluster.getMetadata().getLabels() == null
            ? Map.of()
            : Map.copyOf(cluster.getMetadata().getLabels());
    this.calendar =
        snapshot.sharedAnswer(
            MaintenanceWindow.class,
            Set.of(snapshot.namespace()),
            windows -> MaintenanceCalendar.forCluster(labels, windows));
    this.before = stateOf(cluster).orElse(ClusterRollout.IDLE);
  }

  public static Optional<ClusterRollout> stateOf(Cluster cluster) {
    return ClusterRollout.of(cluster.getMetadata().getAnnotations());
  }

  /**
   * Begins or ends the hold, before the topology is planned and also during a pause. A Cluster that
   * has never answered runs nothing to protect, so its user may correct it at once.
   */
  public void mark() {
    ClusterStatus.Initialization initialization = cluster.getStatus().initialization;
    boolean governed =
        initialization != null
            && Boolean.TRUE.equals(initialization.controlPlaneInitialized)
            && (!calendar.names().isEmpty()
                || PermitStep.governs(cluster, snapshot)
                || Clearance.of(cluster.getMetadata().getAnnotations()).isPresent());
    if (governed != stateOf(cluster).isPresent()) {
      plan.because(
          new Note(
              ClusterReason.RolloutRulesChanged,
              governed
                  ? "a RolloutPolicy, MaintenanceWindow or WorkloadCheck now decides when the Cluster's"
                      + " Machines are replaced"
                  : "no RolloutPolicy, MaintenanceWindow or WorkloadCheck selects the Cluster any more, so"
                      + " they no longer delay the rollout of its changes"));
    }
    RolloutAnnotations.write(cluster, RolloutAnnotations.STATE, governed ? before : null);
  }

  /** Returns the new memory of the Cluster. */
  public ClusterMemory plan(ClusterMemory memory) {
    Optional<ClusterRollout> readByTopology = stateOf(cluster);
    // This plan may have found the control plane initialized.
    mark();
    ClusterMemory next = advance(memory);
    Optional<MachineRefresh> refresh =
        RefreshStep.plan(cluster, snapshot, plan, before.refresh(), calendar, this::findWindowWait);
    refresh
        .flatMap(due -> stateOf(cluster).map(state -> state.withRefresh(due)))
        .ifPresent(state -> RolloutAnnotations.write(cluster, RolloutAnnotations.STATE, state));
    if ((cluster.getSpec().topology != null || memory.checks() != null)
        && !stateOf(cluster).equals(readByTopology)) {
      // An object's own change does not plan it again.
      plan.wakeAt(snapshot.now());
    }
    return next;
  }

  private ClusterMemory advance(ClusterMemory memory) {
    if (stateOf(cluster).isEmpty() || cluster.isMarkedForDeletion()) {
      PermitStep.plan(
          cluster, snapshot, RolloutFacts.ofEdit(Optional.empty(), true, false, calendar), plan);
      RolloutAnnotations.write(
          cluster,
          RolloutAnnotations.STATE,
          stateOf(cluster).map(_ -> ClusterRollout.IDLE).orElse(null));
      return memory.withRollout(null);
    }
    RolloutMemory known = memory.rollout() == null ? RolloutMemory.NOTHING : memory.rollout();
    DueReplacements due =
        new DueReplacements(
            Optional.ofNullable(memory.topology())
                .filter(_ -> cluster.getSpec().topology != null)
                .map(TopologyOutcome::rollouts)
                .orElse(List.of()),
            known,
            snapshot);
    RolloutMemory.Arrival arrival = due.change().map(edit -> name(edit, known)).orElse(null);
    Optional<PendingChange> edit =
        due.change()
            .map(found ->
                new PendingChange(
                    arrival.id(), found.machines(), found.version(), found.returning()));
    Optional<DueRotation> rotation = DueRotation.find(due.reports(), snapshot);
    RolloutFacts facts =
        chooseFirst(edit, rotation, due, known, TopologyStep.isAssessed(cluster, snapshot, memory));
    Optional<RolloutWait> policy = PermitStep.plan(cluster, snapshot, facts, plan);
    if (facts.change().isEmpty()) {
      publish(ClusterRollout.IDLE);
      return memory.withRollout(due.settle());
    }
    PendingChange first = facts.change().get();
    Optional<RolloutWait> window = findWindowWait();
    Optional<RolloutWait> wait = policy.filter(_ -> !first.returning()).or(() -> window);
    Optional<Instant> closing =
        window.isPresent() ? Optional.empty() : calendar.nextClosing(snapshot.now());
    window.map(RolloutWait::until).or(() -> closing).ifPresent(plan::wakeAt);
    RolloutMemory next = edit.isEmpty() ? due.settle() : known;
    if (wait.isEmpty() || first.returning()) {
      next = first.rotates() ? next.withRotation(first.id()) : due.admit();
    }
    List<String> tokens = new ArrayList<>(due.tokens(next, before.admitted()));
    // A rotation that has let an edit go first goes on beside it, whatever the edit's pre-flight
    // finds.
    boolean rotating =
        rotation
                .map(DueRotation::id)
                .filter(id -> first.rotates() || id.equals(known.rotation()))
                .isPresent()
            && (first.rotates() ? wait.isEmpty() : window.isEmpty() && !isPause(policy));
    if (rotating) {
      tokens.add(rotation.get().id());
    }
    publish(
        new ClusterRollout(
            first,
            wait.filter(_ -> first.rotates() || due.hasMoreToBegin())
                .or(() -> Clearance.findWait(cluster))
                .orElse(null),
            tokens,
            wait.isPresent() || (facts.deferred().isPresent() && !due.isAdmitted()),
            closing.filter(_ -> wait.isEmpty() || rotating).orElse(null),
            facts.deferred().orElse(null)));
    return memory.withRollout(next.withArrival(arrival));
  }

  /** An edit that release 0.4 has named keeps its id, and so its approval and its permit. */
  private RolloutMemory.Arrival name(PendingChange edit, RolloutMemory known) {
    String digest = edit.id();
    if (known.arrival() != null && known.arrival().digest().equals(digest)) {
      return known.arrival();
    }
    boolean keeps = before.findEdit().filter(last -> last.id().equals(digest)).isPresent();
    return new RolloutMemory.Arrival(
        digest,
        keeps
            ? digest
            : ChildNames.suffix(
                10, digest, cluster.getMetadata().getUid(), snapshot.now().toString()));
  }

  /**
   * A Cluster asks for one permit at a time. Two edits go before a rotation, since it may be unable
   * to finish without them: a way back, and an edit that a user has released beside it.
   */
  private RolloutFacts chooseFirst(
      Optional<PendingChange> edit,
      Optional<DueRotation> rotation,
      DueReplacements due,
      RolloutMemory known,
      boolean assessed) {
    boolean permitted = rotation.filter(found -> found.id().equals(known.rotation())).isPresent();
    boolean editFirst =
        rotation.isEmpty()
            || edit.filter(found ->
                    found.returning()
                        || (permitted && PermitStep.isReleased(found, cluster, snapshot)))
                .isPresent();
    return editFirst
        ? RolloutFacts.ofEdit(edit, assessed, edit.isPresent() && due.isAdmitted(), calendar)
        : new RolloutFacts(
            rotation.map(DueRotation::change),
            edit,
            rotation.get().step(),
            assessed,
            permitted,
            calendar);
  }

  private static boolean isPause(Optional<RolloutWait> wait) {
    return wait.filter(found -> found.reason().equals(StageReason.Paused.name())).isPresent();
  }

  private Optional<RolloutWait> findWindowWait() {
    Instant opening = calendar.nextOpening(snapshot.now());
    if (opening.equals(snapshot.now())) {
      return Optional.empty();
    }
    String cause =
        calendar
            .findFreeze(snapshot.now())
            .map(name -> "the end of a freeze in MaintenanceWindow " + name)
            .orElse("MaintenanceWindow " + String.join(", ", calendar.names()));
    return Optional.of(
        new RolloutWait(RolloutWait.WINDOW, "waits for " + cause + ", until " + opening, opening));
  }

  private void publish(ClusterRollout state) {
    RolloutAnnotations.write(cluster, RolloutAnnotations.STATE, state);
    if (before.change() != null
        && before.change().rotates()
        && (state.change() == null || !state.change().rotates())) {
      plan.because(
          Note.of(
              ClusterReason.RolloutCompleted,
              "Change %s (a credential rotation) currently has no Machines to replace",
              before.change().id()));
    }
    if (state.waiting() != null) {
      if (!state.describeWait().equals(before.describeWait())) {
        plan.because(new Note(ClusterReason.RolloutHeld, state.describeWait().orElseThrow()));
      }
    } else if (state.change() != null) {
      if ((!state.closed() || state.change().rotates())
          && (before.change() == null
              || before.waiting() != null
              || !before.change().id().equals(state.change().id()))) {
        plan.because(new Note(ClusterReason.RolloutStarted, describe(state.change())));
      }
    } else if (before.change() != null && !before.change().rotates()) {
      plan.because(
          before.waiting() == null
              ? Note.of(
                  ClusterReason.RolloutCompleted, "Change %s is complete", before.change().id())
              : Note.of(
                  ClusterReason.RolloutWithdrawn,
                  "Change %s is no longer waiting to roll out, because it has no Machine left to replace",
                  before.change().id()));
    }
  }

  private static String describe(PendingChange change) {
    if (change.rotates()) {
      return "Change %s rotates credentials".formatted(change.id());
    }
    if (change.machines() == 0) {
      return "Change %s is under way, and does not need to replace any Machine"
          .formatted(change.id());
    }
    return "Change %s %s %d Machines"
        .formatted(
            change.id(),
            change.returning() ? "reverts an unfinished change on" : "rolls out to",
            change.machines());
  }

  /**
   * The Cluster's condition RollingOut.
   *
   * @param reported by the owners. It is true during a hold while one of them finishes, or renews
   *     certificates.
   */
  public static Condition show(Cluster cluster, Condition reported) {
    ClusterRollout state = stateOf(cluster).orElse(ClusterRollout.IDLE);
    Optional<MachineRefresh> refresh =
        Optional.ofNullable(state.refresh()).filter(due -> due.change() != null);
    Condition shown = showEdit(state, reported);
    if (refresh.isEmpty()) {
      return shown;
    }
    boolean rolls = shown.getStatus().equals(Conditions.TRUE);
    String message = refresh.get().describe().orElseThrow();
    String all = rolls || state.change() != null ? shown.getMessage() + "\n" + message : message;
    return rolls || refresh.get().waiting() == null
        ? Conditions.of(reported.getType(), true, reported.getType(), all)
        : Conditions.of(reported.getType(), false, RolloutWait.CONDITION_REASON, all);
  }

  private static Condition showEdit(ClusterRollout state, Condition reported) {
    boolean active = reported.getStatus().equals(Conditions.TRUE);
    if (state.change() == null || (active && state.describeEditWait().isEmpty())) {
      return reported;
    }
    String message =
        Stream.concat(
                Stream.of(state.describeWait().orElse(describe(state.change()))),
                state.describeEditWait().stream())
            .distinct()
            .collect(Collectors.joining("\n"));
    return active || state.waiting() == null
        ? Conditions.of(
            reported.getType(),
            true,
            reported.getType(),
            active ? reported.getMessage() + "\n" + message : message)
        : Conditions.of(reported.getType(), false, RolloutWait.CONDITION_REASON, message);
  }
}
