package io.clusterapi.cluster.planning.check;

import io.clusterapi.cluster.planning.state.CheckMemory;
import io.clusterapi.cluster.planning.state.CheckMemory.Change;
import io.clusterapi.cluster.planning.state.CheckMemory.Round;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.check.CheckRule;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.clusterapi.rollout.Checkpoint.Stage;
import io.clusterapi.rollout.Clearance;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.PendingChange;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides which owner of Machines may take its next step (ADR 0102). One owner at a time may, and
 * only on objects that were listed after the last step of any owner.
 */
final class ClearanceRound {
  /** An owner that has not used its clearance by then loses its turn. */
  static final Duration TURN = Duration.ofMinutes(2);

  /** A lone owner gets a new clearance this long before the old one expires. */
  private static final Duration RENEWAL = Duration.ofSeconds(30);

  /** A failure that begins later than this after a change is not blamed on it. */
  static final Duration SUSPICION = Duration.ofDays(1);

  private final Cluster cluster;
  private final ClusterSnapshot snapshot;
  private final List<CheckRule> rules;
  private final Optional<CheckResult> result;
  private final ResourcePlan.Builder<Cluster> plan;
  private final Instant now;
  private final List<PendingOwner> owners;

  /** Empty also while it waits for a permit or a window. */
  private final Optional<PendingChange> pending;

  /**
   * @param readAfter see {@link CheckRequest#readAfter}
   */
  record Outcome(Clearance clearance, CheckMemory memory, Instant readAfter) {}

  ClearanceRound(
      Cluster cluster,
      ClusterSnapshot snapshot,
      List<CheckRule> rules,
      Optional<CheckResult> result,
      ResourcePlan.Builder<Cluster> plan) {
    this.cluster = cluster;
    this.snapshot = snapshot;
    this.rules = rules;
    this.result = result;
    this.plan = plan;
    this.now = snapshot.now();
    this.owners = PendingOwner.findAll(snapshot);
    this.pending =
        ClusterRollout.of(cluster.getMetadata().getAnnotations())
            .map(ClusterRollout::inFront)
            .filter(state -> state.waiting() == null || Clearance.isHolding(state))
            .map(ClusterRollout::change);
  }

  Outcome plan(CheckMemory memory, Condition condition) {
    Change change = follow(memory.change(), memory.failingSince());
    Optional<Change> failed =
        Optional.ofNullable(change).filter(found -> isBlamed(found, memory.failingSince()));
    List<PendingOwner> asking =
        owners.stream().filter(owner -> owner.checkpoint().stage().asks()).toList();
    List<PendingOwner> exempt =
        asking.stream().filter(owner -> reverts(owner, failed) || blocksRepairs(owner)).toList();
    boolean quiet = owners.stream().noneMatch(owner -> owner.isAt(Stage.Replacing));
    List<PendingOwner> waiting =
        asking.stream().filter(owner -> quiet && !exempt.contains(owner)).toList();

    Round round = asking.isEmpty() ? null : continueRound(memory.round());
    List<PendingOwner> cleared = new ArrayList<>(exempt);
    Instant readAfter = null;
    Optional<CheckResult> passing = result.filter(found -> found.findings().isEmpty());
    if (!waiting.isEmpty() && exempt.isEmpty() && passing.isPresent()) {
      Instant stable = later(round.since(), passing.get().passingSince()).plus(findStableFor());
      readAfter = hasCome(stable) ? stable : null;
      if (readAfter != null && !passing.get().readAt().isBefore(stable)) {
        // The clearance lasts from the read, and not from this plan.
        Instant read = passing.get().readAt();
        boolean alone = waiting.stream().filter(owner -> owner.isAt(Stage.Ready)).count() <= 1;
        Instant granted = alone || round.grantedAt() == null ? read : round.grantedAt();
        Instant renewal = granted.plus(TURN).minus(alone ? RENEWAL : Duration.ZERO);
        readAfter = hasCome(renewal) ? renewal : stable;
        if (now.isBefore(granted.plus(TURN))) {
          round = new Round(round.checkpoints(), round.since(), round.turn(), granted);
          cleared.addAll(chooseTurn(waiting, round.turn()));
          change = begin(change, round.since());
        } else {
          round = new Round(round.checkpoints(), now, round.turn() + 1, null);
          readAfter = null;
          plan.wakeAt(now.plus(findStableFor()));
        }
      }
    }
    if (!exempt.isEmpty()) {
      boolean fresh =
          round.grantedAt() != null && !hasCome(round.grantedAt().plus(TURN).minus(RENEWAL));
      round =
          new Round(
              round.checkpoints(), round.since(), round.turn(), fresh ? round.grantedAt() : now);
      plan.wakeAt(round.grantedAt().plus(TURN).minus(RENEWAL));
    } else if (round != null && cleared.isEmpty()) {
      round = new Round(round.checkpoints(), round.since(), round.turn(), null);
    }
    boolean held =
        memory.failingSince() != null
            && exempt.isEmpty()
            && owners.stream()
                .anyMatch(owner -> !owner.isAt(Stage.Blocked) && !owner.report().returning());
    Clearance clearance =
        new Clearance(
            cleared.stream().map(PendingOwner::token).toList(),
            cleared.isEmpty() ? null : round.grantedAt().plus(TURN),
            failed
                .filter(found -> isCorrection(found, memory.failingSince()))
                .map(Change::startedAt)
                .orElse(null),
            held ? condition.getMessage().lines().findFirst().orElse("") : null);
    noteCorrection(clearance);
    return new Outcome(
        clearance,
        new CheckMemory(memory.rules(), memory.failingSince(), round, change),
        readAfter);
  }

  /** Each step of any owner begins a new round. An owner that only waits for another takes none. */
  private Round continueRound(Round last) {
    String checkpoints =
        ChildNames.suffix(
            10,
            owners.stream()
                .filter(owner -> !owner.isAt(Stage.Blocked))
                .map(owner -> owner.checkpoint().toString())
                .toArray(String[]::new));
    return last != null && last.checkpoints().equals(checkpoints)
        ? last
        : new Round(checkpoints, now, last == null ? 0 : last.turn(), null);
  }

  /** Owners that have finished replace nothing, and so need no turn. */
  private static List<PendingOwner> chooseTurn(List<PendingOwner> waiting, int turn) {
    List<PendingOwner> ready = waiting.stream().filter(owner -> owner.isAt(Stage.Ready)).toList();
    return waiting.stream()
        .filter(owner -> owner.isAt(Stage.Finished) || owner.equals(ready.get(turn % ready.size())))
        .toList();
  }

  private Duration findStableFor() {
    return Collections.max(rules.stream().map(CheckRule::stableFor).toList());
  }

  /** Notes the end of the last cleared change, and forgets it after a day without a failure. */
  private Change follow(Change last, Instant failingSince) {
    if (last == null) {
      return null;
    }
    if (last.endedAt() == null) {
      return owners.isEmpty() ? new Change(last.id(), last.startedAt(), now, last.origins()) : last;
    }
    return isBlamed(last, failingSince) || !hasCome(last.endedAt().plus(SUSPICION)) ? last : null;
  }

  /** A change may get another id on its way, so it lasts until no owner has anything pending. */
  private Change begin(Change last, Instant since) {
    boolean continues = last != null && last.endedAt() == null;
    Map<String, String> origins = new TreeMap<>(continues ? last.origins() : Map.of());
    owners.stream()
        .filter(owner ->
            owner.report().origin() != null
                && !owner.report().origin().equals(owner.report().target()))
        .forEach(owner -> origins.put(owner.key(), owner.report().origin()));
    return new Change(
        pending.map(PendingChange::id).orElse(continues ? last.id() : ""),
        continues ? last.startedAt() : since.truncatedTo(ChronoUnit.SECONDS),
        null,
        origins);
  }

  private static boolean isBlamed(Change change, Instant failingSince) {
    return failingSince != null
        && (change.endedAt() == null || failingSince.isBefore(change.endedAt().plus(SUSPICION)));
  }

  /** An owner recognizes the revert of an unfinished change itself, but not of a completed one. */
  private static boolean reverts(PendingOwner owner, Optional<Change> failed) {
    return owner.report().restart() == null
        && owner.report().rotation() == null
        && failed
            .filter(change -> owner.report().target().equals(change.origins().get(owner.key())))
            .isPresent();
  }

  /**
   * No worker can join in the middle of a control plane's upgrade. A check may fail for lack of
   * just that worker.
   */
  private boolean blocksRepairs(PendingOwner owner) {
    return owner.controlPlane()
        && owner.report().begun()
        && owner.report().version() != null
        && snapshot.view(WorkersObserved.class).filter(ClearanceRound::needsMachines).isPresent();
  }

  private static boolean needsMachines(WorkersObserved observed) {
    return observed.getWorkers().getReplicas() < observed.getWorkers().getDesired()
        || observed.getConditions().stream()
            .anyMatch(condition ->
                condition.getType().equals("Remediating")
                    && condition.getStatus() == ConditionStatus.TRUE);
  }

  /**
   * Every rule that does not pass must have a result, and must allow corrections by now. The return
   * from a skipped image is a revert, and needs neither.
   */
  private boolean isCorrection(Change failed, Instant failingSince) {
    if (pending.filter(next -> next.refreshes() && next.returning()).isPresent()) {
      return true;
    }
    return pending.filter(next -> !next.rotates() && !next.id().equals(failed.id())).isPresent()
        && result.isPresent()
        && result.get().findings().stream()
            .allMatch(finding ->
                finding.known()
                    && finding.rule().correctionsAfter() != null
                    && hasCome(failingSince.plus(finding.rule().correctionsAfter())));
  }

  private void noteCorrection(Clearance next) {
    if (next.suspectSince() != null
        && Clearance.of(cluster.getMetadata().getAnnotations())
            .map(Clearance::suspectSince)
            .isEmpty()) {
      plan.because(
          Note.of(
              CheckReason.CorrectionAllowed,
              "Change %s is allowed to roll out although a WorkloadCheck is failing, so that it can"
                  + " replace the possibly faulty Machines that were created since %s",
              pending.orElseThrow().id(),
              next.suspectSince()));
    }
  }

  /** If the time has not come, the Cluster is planned again then. */
  private boolean hasCome(Instant time) {
    if (now.isBefore(time)) {
      plan.wakeAt(time);
    }
    return !now.isBefore(time);
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}
