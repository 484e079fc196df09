package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.model.operations.RolloutPolicySpec;
import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.clusterapi.model.operations.RolloutPolicyStatus.Phase;
import io.clusterapi.model.operations.RolloutPolicyStatus.Problem;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.planning.Note;
import io.clusterapi.rollout.StageMember;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Plans one stage of a policy: its approval, its permits and its status. */
final class StageRound {
  private final RolloutPolicySpec.Stage spec;
  private final FleetRound round;
  private final List<FleetCluster> all;
  private final List<FleetCluster> clusters;
  private final RolloutPolicyStatus.Stage status = new RolloutPolicyStatus.Stage();
  private final Map<String, Problem> failures = new TreeMap<>();
  private final List<Problem> findings = new ArrayList<>();
  private final boolean rotates;
  private final StageApproval approval;
  private Optional<StageReason> stall = Optional.empty();

  /**
   * What the rest of the policy means for a stage.
   *
   * @param stopped whether too many Clusters have failed
   * @param blocker the first earlier stage that is not complete
   * @param awaited whether a later stage has a pending change
   * @param earlier the stages before this one
   */
  record Surroundings(
      boolean stopped,
      Optional<String> blocker,
      List<StageProof> proofs,
      boolean awaited,
      List<StageRound> earlier) {}

  StageRound(RolloutPolicySpec.Stage spec, List<FleetCluster> all, FleetRound round) {
    this.approval = new StageApproval(spec, round);
    this.spec = spec;
    this.round = round;
    this.all = all;
    this.clusters =
        all.stream().filter(cluster -> !round.isSkipped(cluster, cluster.findRefresh())).toList();
    this.rotates = clusters.stream().anyMatch(cluster -> cluster.member().rotating);
    status.name = spec.name;
    status.clusters = all.size();
    status.skipped = all.size() - clusters.size();
    status.limit = Rollouts.limit(spec, all.size());
    for (FleetCluster cluster : clusters) {
      round.keepPermit(cluster);
      round
          .findFailure(cluster)
          .ifPresent(why -> failures.put(cluster.key(), problem(cluster, why)));
    }
  }

  RolloutPolicyStatus.Stage status() {
    return status;
  }

  Collection<Problem> failures() {
    return failures.values();
  }

  List<Problem> findings() {
    return findings;
  }

  /** Why the stage cannot go on without a person. */
  Optional<StageReason> stall() {
    return stall;
  }

  boolean hasPending() {
    return clusters.stream().anyMatch(FleetCluster::isPending);
  }

  RolloutPolicySpec.Stage spec() {
    return spec;
  }

  /** With the skipped Clusters. */
  List<FleetCluster> all() {
    return all;
  }

  boolean asksForRotation() {
    return approval.asksForRotation();
  }

  Stream<FleetCluster> clusters() {
    return clusters.stream();
  }

  StageProof proof() {
    return new StageProof(spec, sound().toList());
  }

  /** A Cluster that the policy does not hold yet. A paused one replaces nothing anyway. */
  Optional<FleetCluster> findUnenrolled() {
    return clusters.stream()
        .filter(cluster -> !isEnrolled(cluster) && !cluster.obstacle().equals(FleetCluster.PAUSED))
        .findFirst();
  }

  /** See {@link StageApproval#take}. */
  Set<String> takeApproval(Set<String> approved, List<StageProof> proofs) {
    Set<String> kept =
        approval.take(
            approved,
            clusters.stream().filter(FleetCluster::isPending).toList(),
            cluster -> round.isActive(cluster) || isUrgent(cluster),
            proofs);
    status.changeToApprove = approval.findId().orElse(null);
    return kept;
  }

  void plan(Surroundings around) {
    if (!RolloutControls.isPaused(round.policy())) {
      grant(around);
    }
    status.failed = failures.size();
    status.rolling = (int) sound().filter(this::isRolling).count();
    status.held = (int) held().count();
    status.upToDate = clusters.size() - status.failed - status.rolling - status.held;
    held()
        .forEach(
            cluster -> findFinding(cluster).ifPresent(why -> findings.add(problem(cluster, why))));
    if (status.clusters == 0) {
      show(
          Phase.Empty,
          "selects no Cluster, and blocks the later stages: label a Cluster so that the stage"
              + " selects it, or remove the stage");
      stall = Optional.of(StageReason.StageEmpty);
    } else if (status.failed > 0 && (around.stopped() || status.failed == clusters.size())) {
      show(Phase.Failed, describe(failures.values().iterator().next()));
      stall = Optional.of(StageReason.RolloutFailed);
    } else if (status.rolling > 0) {
      show(Phase.Rolling, describeRolling());
    } else if (status.held > 0) {
      showWait(around);
    } else {
      soak(around.awaited());
    }
  }

  private String describeRolling() {
    return sound()
        .filter(cluster -> !cluster.isPending() && isRolling(cluster) && !cluster.isHealthy())
        .findFirst()
        .map(cluster ->
            "%s has rolled out its change, but does not count as healthy yet, and waits for a health gate: %s"
                .formatted(round.name(cluster), cluster.failedGate()))
        .orElse(
            "%d of %d Clusters are up to date; at most %d can roll out at the same time"
                .formatted(status.upToDate, clusters.size(), status.limit));
  }

  /** A damaged Cluster keeps its place for its next change. A failed one has lost it. */
  private void grant(Surroundings around) {
    long active =
        clusters.stream()
            .filter(cluster ->
                (hasFailed(cluster) ? round.isStarting(cluster) : round.isActive(cluster))
                    || hasPlaceForRefresh(cluster))
            .count();
    long reserved =
        sound().filter(cluster -> round.isDamaged(cluster) && !round.isActive(cluster)).count();
    List<FleetCluster> waiting =
        clusters.stream()
            .filter(cluster -> cluster.isPending() && !round.isActive(cluster))
            .sorted(
                Comparator.comparing((FleetCluster cluster) -> !round.isDamaged(cluster))
                    .thenComparing(cluster -> !cluster.member().rotating)
                    .thenComparing(cluster -> !isUrgent(cluster)))
            .toList();
    for (FleetCluster cluster : waiting) {
      boolean damaged = round.isDamaged(cluster);
      int own = hasPlaceForRefresh(cluster) ? 1 : 0;
      if (active - own + (damaged ? 0 : reserved) < status.limit
          && findOwnWait(cluster).isEmpty()
          && (isUrgent(cluster) || isInTurn(cluster, around))) {
        round.grant(
            cluster,
            spec.name,
            mayCure(cluster)
                ? "the change may fix the Cluster's failure"
                : round.isReleased(cluster)
                    ? "it was released manually"
                    : "the Cluster is next in the rollout order");
        active += 1 - own;
        reserved -= damaged && !hasFailed(cluster) ? 1 : 0;
      }
    }
  }

  private boolean hasPlaceForRefresh(FleetCluster cluster) {
    return round.isRefreshing(cluster) && !round.hasRefreshFailed(cluster);
  }

  private boolean mayCure(FleetCluster cluster) {
    return (hasFailed(cluster) && cluster.mayCure()) || round.curesRefresh(cluster);
  }

  /** Only a change that has not begun takes the permit, so that two failures do not alternate. */
  private Optional<String> findRefreshAhead(FleetCluster cluster) {
    boolean overtakes =
        cluster.member().rotating
            || (cluster.isNew() && (round.isReleased(cluster) || round.hasRefreshFailed(cluster)));
    return round.isRefreshing(cluster) && !overtakes
        ? Optional.of(
            "waits until an ongoing replacement of its Machines (for their age or a new image) has finished")
        : Optional.empty();
  }

  private boolean isUrgent(FleetCluster cluster) {
    return mayCure(cluster) || round.isReleased(cluster) || cluster.member().resumed;
  }

  /** The edits of other Clusters say nothing about a rotation, so they do not hold it. */
  private boolean isInTurn(FleetCluster cluster, Surroundings around) {
    return (cluster.member().rotating || (!around.stopped() && around.blocker().isEmpty()))
        && !approval.lacks(cluster)
        && findGap(cluster, around).isEmpty();
  }

  private Optional<String> findGap(FleetCluster cluster, Surroundings around) {
    if (cluster.member().rotating) {
      return findEarlierRotation(cluster, around.earlier());
    }
    return around.proofs().stream()
        .flatMap(proof -> proof.findGap(cluster.member(), round).stream())
        .findFirst();
  }

  /** The rotations of one apply go stage by stage, in whatever order they arrive. */
  private Optional<String> findEarlierRotation(FleetCluster cluster, List<StageRound> earlier) {
    Instant gathered = cluster.member().pendingSince.plus(StageProof.GATHER);
    return earlier.stream()
        .filter(stage -> stage.rotates || !round.hasCome(gathered))
        .findFirst()
        .map(stage ->
            "waits until the credential rotations in stage " + stage.spec.name + " have finished");
  }

  /** Why a Cluster could not use a permit. */
  private Optional<String> findOwnWait(FleetCluster cluster) {
    return findObstacle(cluster)
        .or(() -> findFinding(cluster).map(Note::message))
        .or(() -> findRefreshAhead(cluster))
        .or(() ->
            Optional.ofNullable(cluster.member().opensAt)
                .filter(time -> !round.hasCome(time))
                .map(time -> "waits for its maintenance window, which opens at " + time));
  }

  private Optional<String> findObstacle(FleetCluster cluster) {
    // A rotation does not depend on the topology.
    if (cluster.member().rotating
        ? cluster.obstacle().equals(FleetCluster.PAUSED)
        : !cluster.obstacle().isEmpty()) {
      return Optional.of(cluster.obstacle());
    }
    return isEnrolled(cluster)
        ? Optional.empty()
        : Optional.of("is still being added to the stage");
  }

  private static Optional<Note> findFinding(FleetCluster cluster) {
    return cluster.member().phase == StageMember.Phase.Blocked
        ? Optional.of(new Note(StageReason.PreflightFailed, cluster.member().message))
        : PermitStep.findConflict(cluster.member())
            .map(wait -> new Note(StageReason.PolicyConflict, wait.message()));
  }

  private void showWait(Surroundings around) {
    boolean onlyEdits = held().noneMatch(cluster -> cluster.member().rotating);
    if (RolloutControls.isPaused(round.policy())) {
      show(Phase.Waiting, "waits until the rollout is resumed");
    } else if (onlyEdits && around.blocker().isPresent()) {
      show(Phase.Waiting, "waits for stage " + around.blocker().get());
    } else if (onlyEdits && around.stopped()) {
      show(Phase.Waiting, "waits because a later stage has failed, which stops the rollout");
    } else if (findings.size() == status.held) {
      show(Phase.Waiting, describe(findings.getFirst()));
      stall = Optional.of(StageReason.valueOf(findings.getFirst().reason));
    } else if (status.changeToApprove != null) {
      show(Phase.AwaitingApproval, approval.describeWait());
    } else {
      show(
          Phase.Waiting,
          held()
              .flatMap(cluster ->
                  findOwnWait(cluster)
                      .or(() -> findGap(cluster, around))
                      .map(why -> round.name(cluster) + " " + why)
                      .stream())
              .findFirst()
              .orElse("waits until another Cluster finishes its rollout"));
    }
  }

  /** Clusters that the rollout has not changed count only while a later stage relies on them. */
  private void soak(boolean awaited) {
    Instant since = Instant.MIN;
    for (FleetCluster cluster : sound().filter(one -> awaited || round.wasChanged(one)).toList()) {
      Optional<String> obstacle = findObstacle(cluster);
      if (awaited && obstacle.isPresent()) {
        show(Phase.Waiting, round.name(cluster) + " " + obstacle.get());
        return;
      }
      if (!cluster.isHealthy()) {
        Problem problem =
            problem(
                cluster, new Note(StageReason.GateFailed, "is unhealthy: " + cluster.failedGate()));
        findings.add(problem);
        show(Phase.Waiting, describe(problem));
        stall =
            round.isOverdue(cluster.healthSince())
                ? Optional.of(StageReason.GateFailed)
                : Optional.empty();
        return;
      }
      since =
          Collections.max(
              List.of(
                  since,
                  round.findSoakStart(cluster),
                  Objects.requireNonNullElse(cluster.member().finishedAt, since)));
    }
    Instant end = since.plus(Rollouts.soak(spec));
    if (round.hasCome(end)) {
      show(
          Phase.Complete,
          "%d of %d Clusters are up to date".formatted(status.upToDate, status.clusters));
    } else {
      status.soakUntil = end.toString();
      show(Phase.Soaking, "must stay healthy until " + end);
    }
  }

  boolean isEnrolled(FleetCluster cluster) {
    return spec.name.equals(
        cluster.member().stages.get(Rollouts.key(round.policy().getMetadata())));
  }

  boolean isRolling(FleetCluster cluster) {
    return round.isActive(cluster) || (!cluster.isPending() && round.isDamaged(cluster));
  }

  boolean hasFailed(FleetCluster cluster) {
    return failures.containsKey(cluster.key());
  }

  private Stream<FleetCluster> sound() {
    return clusters.stream().filter(cluster -> !hasFailed(cluster));
  }

  private Stream<FleetCluster> held() {
    return sound().filter(cluster -> cluster.isPending() && !round.isActive(cluster));
  }

  private void show(Phase phase, String message) {
    status.phase = phase.name();
    status.message = message;
  }

  Problem problem(FleetCluster cluster, Note why) {
    Problem problem = new Problem();
    problem.namespace = cluster.namespace();
    problem.name = cluster.name();
    problem.stage = spec.name;
    problem.reason = why.reason().name();
    problem.message = why.message();
    return problem;
  }

  static String describe(Problem problem) {
    return "Cluster %s/%s %s".formatted(problem.namespace, problem.name, problem.message);
  }
}
