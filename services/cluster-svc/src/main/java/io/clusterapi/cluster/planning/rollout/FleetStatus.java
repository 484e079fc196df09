package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.clusterapi.model.operations.RolloutPolicyStatus.Phase;
import io.clusterapi.model.operations.RolloutPolicyStatus.Problem;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.safety.Coverage;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sums up the stages in the status of their policy, with an event for each step. */
final class FleetStatus {
  private static final int MOST_PROBLEMS = 20;
  private static final String PAUSED = "Paused";

  private final FleetRound round;
  private final RolloutPolicy policy;
  private final RolloutPolicyStatus status;
  private final List<StageRound> stages;
  private final List<StageRefresh> refreshes;

  /** Of edits and rotations. */
  private final List<Problem> failures;

  private final Instant now;

  FleetStatus(
      FleetRound round, List<StageRound> stages, List<StageRefresh> refreshes, Instant now) {
    this.refreshes = refreshes;
    this.round = round;
    this.policy = round.policy();
    this.status = policy.getStatus();
    this.stages = stages;
    this.failures = stages.stream().flatMap(stage -> stage.failures().stream()).toList();
    this.now = now;
  }

  boolean isStopped() {
    return failures.size() > Objects.requireNonNullElse(policy.getSpec().maxFailures, 0);
  }

  /** Whether a stage after the one at this index has a pending change. */
  boolean isAwaited(int index) {
    return stages.stream().skip(index + 1L).anyMatch(StageRound::hasPending);
  }

  void noteStart() {
    if (!isRunning() && stages.stream().anyMatch(StageRound::hasPending)) {
      status.startedAt = now.toString();
      status.finishedAt = null;
      round.note(
          StageReason.RolloutStarted,
          "a rollout has started, because a Cluster has a pending change that replaces Machines");
    }
  }

  /** Call it after the stages are planned. */
  void write() {
    // Refreshes never end in a large fleet, so the rollout's start and end are those of the edits.
    Progress edits = findEnrolling().orElseGet(() -> judge(findCurrent(), failures, isStopped()));
    refreshes.forEach(StageRefresh::show);
    if (isRunning() || refreshes.stream().anyMatch(StageRefresh::hasPending)) {
      stages.forEach(stage -> notePhase(stage.status()));
    }
    Optional<StageRound> current = findCurrent();
    List<Problem> all =
        Stream.concat(failures.stream(), refreshes.stream().flatMap(StageRefresh::failures))
            .toList();
    boolean stopped = isStopped() || refreshes.stream().anyMatch(StageRefresh::isStopped);
    status.images = StageImages.toStatus(refreshes.stream().map(StageRefresh::images).toList());
    status.currentStage = current.map(stage -> stage.status().name).orElse(null);
    status.stages = stages.stream().map(StageRound::status).toList();
    status.permits = round.permits().isEmpty() ? null : round.permits();
    writeProblems(all);
    Progress progress = findEnrolling().orElseGet(() -> judge(current, all, stopped));
    if (hasFailed(progress) != hasFailed(Progress.of(status))) {
      round.note(
          hasFailed(progress) ? StageReason.RolloutFailed : StageReason.RolloutContinued,
          progress.message());
    }
    if (isRunning() && edits.isReady()) {
      status.finishedAt = now.toString();
      round.note(StageReason.RolloutCompleted, edits.message());
    }
    progress.writeTo(status, policy, now);
    writePaused();
    Coverage.ofStages(status.stages).writeTo(status, policy, now);
    writeUnknownGate();
  }

  /** Such a gate is most likely a typing error, and would stop each rollout at its deadline. */
  private void writeUnknownGate() {
    List<Optional<String>> missing =
        stages.stream()
            .flatMap(StageRound::clusters)
            .map(FleetCluster::findMissingGate)
            .distinct()
            .toList();
    // The default gate is missing only for the first moments of a Cluster.
    if (policy.getSpec().gates == null || missing.size() != 1 || missing.getFirst().isEmpty()) {
      status.conditions = Conditions.remove(status.conditions, Rollouts.GATES_KNOWN);
      return;
    }
    String message =
        ("spec.gates lists the condition %s, which no selected Cluster has."
                + " List a condition that the Clusters report, such as Available")
            .formatted(missing.getFirst().get());
    status.conditions =
        Conditions.set(
            status.conditions,
            Conditions.of(Rollouts.GATES_KNOWN, false, StageReason.GateUnknown.name(), message),
            status.observedGeneration,
            now);
  }

  private boolean isRunning() {
    return status.startedAt != null && status.finishedAt == null;
  }

  private Optional<StageRound> findCurrent() {
    return IntStream.range(0, stages.size())
        .filter(this::isUnfinished)
        .mapToObj(stages::get)
        .findFirst();
  }

  private boolean isUnfinished(int index) {
    Phase phase = Phase.valueOf(stages.get(index).status().phase);
    return phase == Phase.Empty ? isAwaited(index) : phase != Phase.Complete;
  }

  private static boolean hasFailed(Progress progress) {
    return progress.reason().equals(StageReason.RolloutFailed.name());
  }

  private Optional<Progress> findEnrolling() {
    if (RolloutPolicyController.isInForce(policy)) {
      return Optional.empty();
    }
    return stages.stream()
        .flatMap(stage -> stage.findUnenrolled().stream())
        .findFirst()
        .map(cluster ->
            Progress.reconciling(
                StageReason.Enrolling.name(),
                round.name(cluster) + " is not controlled by this RolloutPolicy yet"));
  }

  private Progress judge(Optional<StageRound> current, List<Problem> failures, boolean stopped) {
    if (stopped || (current.isEmpty() && !failures.isEmpty())) {
      return Progress.stalled(
          StageReason.RolloutFailed.name(),
          "stopped in stage %s: %s. %s, or skip the Cluster"
              .formatted(
                  failures.getFirst().stage,
                  StageRound.describe(failures.getFirst()),
                  !this.failures.isEmpty()
                      ? "Revert or correct the edit"
                      : Rollouts.pinsImages(policy.getSpec())
                          ? "Fix the cause (if the image is faulty, add it to spec.images.skip)"
                          : "Fix the cause"));
    }
    if (current.isEmpty()) {
      return Progress.ready(
          StageReason.UpToDate.name(),
          "%d of %d Clusters are up to date"
              .formatted(
                  stages.stream().mapToInt(stage -> stage.status().upToDate).sum(),
                  stages.stream().mapToInt(stage -> stage.status().clusters).sum()));
    }
    RolloutPolicyStatus.Stage stage = current.get().status();
    if (RolloutControls.isPaused(policy)) {
      return Progress.reconciling(StageReason.Paused.name(), "paused in stage " + stage.name);
    }
    return current
        .get()
        .stall()
        .map(reason -> Progress.stalled(reason.name(), describe(stage)))
        .orElseGet(() -> Progress.reconciling(reasonOf(stage).name(), describe(stage)));
  }

  private void notePhase(RolloutPolicyStatus.Stage stage) {
    if (status.stages == null
        || status.stages.stream()
            .noneMatch(old -> stage.name.equals(old.name) && stage.phase.equals(old.phase))) {
      round.note(reasonOf(stage), describe(stage));
    }
  }

  private void writeProblems(List<Problem> failures) {
    Function<Problem, String> id =
        problem -> problem.namespace + "/" + problem.name + " " + problem.reason;
    List<String> known =
        status.problems == null ? List.of() : status.problems.stream().map(id).toList();
    List<Problem> problems =
        Stream.concat(
                failures.stream(),
                stages.stream()
                    .flatMap(stage -> stage.findings().stream())
                    .filter(finding ->
                        failures.stream()
                            .noneMatch(failure -> id.apply(failure).equals(id.apply(finding)))))
            .limit(MOST_PROBLEMS)
            .toList();
    problems.stream()
        .filter(problem -> !known.contains(id.apply(problem)))
        .forEach(problem ->
            round.note(StageReason.valueOf(problem.reason), StageRound.describe(problem)));
    status.problems = problems.isEmpty() ? null : problems;
  }

  private void writePaused() {
    boolean paused = RolloutControls.isPaused(policy);
    if (paused != Conditions.isTrue(status.conditions, PAUSED)) {
      round.note(
          paused ? StageReason.Paused : StageReason.Resumed,
          paused ? "no further Machine replacement starts" : "the rollout continues");
    }
    status.conditions =
        Conditions.set(
            status.conditions,
            Conditions.of(
                PAUSED, paused, (paused ? StageReason.Paused : StageReason.NotPaused).name(), ""),
            status.observedGeneration,
            now);
  }

  private static String describe(RolloutPolicyStatus.Stage stage) {
    return "stage " + stage.name + ": " + stage.message;
  }

  private static StageReason reasonOf(RolloutPolicyStatus.Stage stage) {
    return switch (Phase.valueOf(stage.phase)) {
      case Empty -> StageReason.StageEmpty;
      case Waiting -> StageReason.StageWaiting;
      case AwaitingApproval -> StageReason.AwaitingApproval;
      case Rolling -> StageReason.StageRolling;
      case Soaking -> StageReason.StageSoaking;
      case Failed -> StageReason.StageFailed;
      case Complete -> StageReason.StageComplete;
    };
  }
}
