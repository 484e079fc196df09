package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.clusterapi.model.operations.RolloutPolicyStatus.Phase;
import io.clusterapi.model.operations.RolloutPolicyStatus.Problem;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.rollout.RefreshMember;
import io.clusterapi.rollout.RolloutWait;
import io.clusterapi.rollout.StageMember;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Plans the refreshes of one stage, after its {@link StageRound} has planned the edits. The two
 * share the stage's places, but neither waits for the other's turn: in a large fleet, some refresh
 * is always pending, and an edit may await its approval for months.
 */
final class StageRefresh {
  private final StageRound stage;
  private final FleetRound round;
  private final StageApproval approval;
  private final StageImages images;

  /** All that are not skipped. */
  private final List<Member> members;

  private final Map<String, Problem> failures = new TreeMap<>();
  private final List<StageRefresh> earlier;

  /** Why each held refresh waits, by the Cluster's name in messages. */
  private final Map<String, String> waits = new LinkedHashMap<>();

  private Optional<String> blocker = Optional.empty();

  /** A Cluster, and the same with the turn of its refresh. */
  private record Member(FleetCluster cluster, FleetCluster turn) {
    RefreshMember state() {
      return cluster.member().refresh;
    }

    boolean isForAge() {
      return state().wanted.isEmpty();
    }
  }

  /** Create those of all stages before any permit is granted. */
  StageRefresh(StageRound stage, FleetRound round, List<StageRefresh> earlier) {
    this.stage = stage;
    this.round = round;
    this.earlier = List.copyOf(earlier);
    this.approval = new StageApproval(stage.spec(), round);
    this.members =
        stage.all().stream()
            .flatMap(
                cluster -> cluster.findRefresh().map(turn -> new Member(cluster, turn)).stream())
            .filter(member -> !round.isSkipped(member.turn(), Optional.of(member.cluster())))
            .toList();
    for (Member member : members) {
      round.keepPermit(member.turn());
      round
          .findFailure(member.turn())
          .ifPresent(why -> failures.put(member.turn().key(), stage.problem(member.turn(), why)));
    }
    this.images =
        new StageImages(
            stage,
            members.stream().map(Member::cluster).toList(),
            round,
            earlier.stream().map(before -> before.images).toList());
  }

  StageImages images() {
    return images;
  }

  /** Those that the stage does not list as failures of an edit. */
  Stream<Problem> failures() {
    return members.stream()
        .filter(member -> hasFailed(member) && !stage.hasFailed(member.cluster()))
        .map(member -> failures.get(member.turn().key()));
  }

  /**
   * A failure stops the refreshes of its own and later stages. An earlier one may bring the cure.
   */
  boolean isStopped() {
    return failures.size() + earlier.stream().mapToInt(before -> before.failures.size()).sum()
        > Objects.requireNonNullElse(round.policy().getSpec().maxFailures, 0);
  }

  boolean hasPending() {
    return members.stream().anyMatch(member -> member.turn().isPending());
  }

  /**
   * @param approved see {@link StageApproval#take}, as for the result
   */
  Set<String> plan(Set<String> approved, AgeBudget budget) {
    blocker = earlier.stream().flatMap(before -> before.findBlocker().stream()).findFirst();
    Map<String, Member> pending = new TreeMap<>();
    members.stream()
        .filter(member -> member.turn().isPending())
        .forEach(member -> pending.put(member.turn().key(), member));
    Set<String> kept =
        approval.take(
            approved,
            pending.values().stream().map(Member::turn).toList(),
            turn -> round.isActive(turn) || isUrgent(pending.get(turn.key())),
            List.of());
    grant(
        pending.values().stream().filter(member -> !round.isActive(member.turn())).toList(),
        budget);
    return kept;
  }

  private void grant(List<Member> held, AgeBudget budget) {
    if (held.isEmpty()) {
      return;
    }
    long active = stage.clusters().filter(this::hasPlace).count();
    List<Ahead> ahead = earlier.stream().flatMap(StageRefresh::findAhead).toList();
    boolean stopped = isStopped();
    Comparator<Member> order =
        Comparator.comparing((Member member) -> !isUrgent(member))
            .thenComparing(member -> member.turn().member().pendingSince);
    for (Member member : held.stream().sorted(order).toList()) {
      int own = hasPlace(member.cluster()) ? 1 : 0;
      Optional<String> wait =
          findOwnWait(member)
              .or(() ->
                  isUrgent(member)
                      ? Optional.empty()
                      : findTurnWait(member, stopped, ahead, budget));
      if (wait.isPresent()) {
        waits.put(round.name(member.cluster()), wait.get());
      } else if (active - own < stage.status().limit) {
        round.grant(
            member.turn(),
            stage.spec().name,
            mayCure(member)
                ? "the Cluster has failed, and the new image may fix the failure"
                : member.isForAge()
                    ? "the Cluster's Machines are due for replacement because of the policy's maxMachineAge"
                    : "its machine image changes");
        active += 1 - own;
        if (member.isForAge() && member.turn().isNew()) {
          budget.take();
        }
      }
    }
  }

  /** As for edits, a damaged Cluster keeps its place, and a failed one has lost it. */
  private boolean hasPlace(FleetCluster cluster) {
    return hasPlace(cluster, stage.hasFailed(cluster))
        || cluster
            .findRefresh()
            .filter(turn ->
                !round.isSkipped(turn, Optional.of(cluster))
                    && hasPlace(turn, failures.containsKey(turn.key())))
            .isPresent();
  }

  private boolean hasPlace(FleetCluster turn, boolean failed) {
    return failed ? round.isStarting(turn) : round.isActive(turn) || round.isDamaged(turn);
  }

  private boolean isUrgent(Member member) {
    return mayCure(member)
        || member.state().reverting
        || round.isReleased(member.turn())
        || !member.turn().isNew();
  }

  /** Whether it brings another image to a Cluster that a change, or its first image, has broken. */
  private boolean mayCure(Member member) {
    return !member.isForAge()
        && member.turn().isNew()
        && (hasFailed(member)
            || stage.hasFailed(member.cluster())
            || images.isBrokenByImage(member.cluster()));
  }

  /** What even an urgent refresh waits for. */
  private Optional<String> findOwnWait(Member member) {
    FleetCluster cluster = member.cluster();
    if (RolloutControls.isPaused(round.policy())) {
      return Optional.of("waits until the rollout is resumed");
    }
    if (cluster.obstacle().equals(FleetCluster.PAUSED)) {
      return Optional.of(cluster.obstacle());
    }
    if (!stage.isEnrolled(cluster)) {
      return Optional.of("is still being added to the stage");
    }
    boolean overtakes = stage.hasFailed(cluster) && !round.isStarting(cluster) && mayCure(member);
    if (cluster.member().rotating
        || (round.isActive(cluster) && !overtakes)
        || (cluster.member().begun != null && !isUrgent(member))) {
      return Optional.of(
          "waits until change " + cluster.member().change + " has finished rolling out");
    }
    return PermitStep.findConflict(cluster.member())
        .map(RolloutWait::message)
        .or(() ->
            Optional.ofNullable(member.turn().member().opensAt)
                .filter(time -> !round.hasCome(time))
                .map(time -> "waits for its maintenance window, which opens at " + time));
  }

  /**
   * An image needs no more, since the policy offers it only after the stage before has proved it.
   */
  private Optional<String> findTurnWait(
      Member member, boolean stopped, List<Ahead> ahead, AgeBudget budget) {
    if (stopped) {
      return Optional.of(
          "waits because the replacement of old Machines has failed in another Cluster");
    }
    if (!member.cluster().isHealthy()) {
      return Optional.of("is unhealthy: " + member.cluster().failedGate());
    }
    if (approval.lacks(member.turn())) {
      return Optional.of(approval.describeWait());
    }
    if (blocker.isPresent() || !member.isForAge()) {
      return blocker;
    }
    Instant since = member.turn().member().pendingSince;
    return ahead.stream()
        .filter(other -> !other.since().isAfter(since))
        .map(Ahead::message)
        .findFirst()
        .or(budget::findWait);
  }

  /** A refresh that holds those of later stages which became pending after it, and no others. */
  private record Ahead(Instant since, String message) {}

  private Stream<Ahead> findAhead() {
    List<Ahead> ahead = new ArrayList<>();
    String name = stage.spec().name;
    for (Member member : members) {
      StageMember turn = member.turn().member();
      if (!isWitness(member)) {
        continue;
      }
      if (member.turn().isPending()) {
        ahead.add(
            new Ahead(
                turn.pendingSince,
                "waits for %s of stage %s".formatted(round.name(member.cluster()), name)));
      } else if (turn.finishedAt != null) {
        Instant end = turn.finishedAt.plus(Rollouts.soak(stage.spec()));
        if (!round.hasCome(end)) {
          ahead.add(
              new Ahead(
                  member.state().requestedAt,
                  "waits for stage %s, which must stay healthy until %s".formatted(name, end)));
        }
      }
    }
    return ahead.stream();
  }

  /** A paused Cluster, or one that an edit has damaged, says nothing about refreshes. */
  private boolean isWitness(Member member) {
    return !member.cluster().obstacle().equals(FleetCluster.PAUSED)
        && !round.isDamaged(member.cluster())
        && !hasFailed(member);
  }

  /** Why no later stage may begin a refresh. */
  private Optional<String> findBlocker() {
    String name = stage.spec().name;
    return stage.all().isEmpty()
        ? Optional.of("waits for stage %s, which selects no Cluster".formatted(name))
        : members.stream()
            .filter(member -> isWitness(member) && !member.cluster().isHealthy())
            .findFirst()
            .map(member ->
                "waits for stage %s, where %s is unhealthy: %s"
                    .formatted(name, round.name(member.cluster()), member.cluster().failedGate()));
  }

  private boolean hasFailed(Member member) {
    return failures.containsKey(member.turn().key());
  }

  /**
   * Adds the refreshes to the stage's status. Call it after all stages have planned their edits.
   */
  void show() {
    RolloutPolicyStatus.Stage status = stage.status();
    Optional<Member> rolling = count(status);
    Phase phase = Phase.valueOf(status.phase);
    boolean idle = phase == Phase.Complete || phase == Phase.Soaking;
    if (approval.findId().isPresent() && !stage.asksForRotation()) {
      status.changeToApprove = approval.findId().get();
    }
    if (phase == Phase.Failed) {
      return;
    }
    if (!failures.isEmpty() && isStopped()) {
      show(Phase.Failed, StageRound.describe(failures.values().iterator().next()));

    } else if (phase == Phase.Rolling || stage.stall().isPresent()) {
      return;
    } else if (rolling.isPresent()) {
      show(Phase.Rolling, describeRolling(rolling.get()));
    } else if (approval.findId().isPresent()
        && !stage.asksForRotation()
        && blocker.isEmpty()
        && !isStopped()
        && !RolloutControls.isPaused(round.policy())) {
      show(Phase.AwaitingApproval, approval.describeWait());
    } else if (idle && hasPending()) {
      show(
          Phase.Waiting,
          waits.entrySet().stream()
              .findFirst()
              .map(wait -> wait.getKey() + " " + wait.getValue())
              .orElse("waits until another Cluster finishes its rollout"));
    } else if (phase == Phase.Complete) {
      images
          .findSoakEnd()
          .ifPresent(end -> {
            status.soakUntil = end.toString();
            show(Phase.Soaking, "must stay healthy with its new image until " + end);
          });
    }
  }

  /**
   * Each Cluster counts once, in the more urgent of its two states. Returns one that is rolling.
   */
  private Optional<Member> count(RolloutPolicyStatus.Stage status) {
    Optional<Member> rolling = Optional.empty();
    for (Member member : members) {
      FleetCluster cluster = member.cluster();
      if (round.isSkipped(cluster, Optional.of(member.turn()))
          || stage.hasFailed(cluster)
          || stage.isRolling(cluster)) {
        continue;
      }
      if (hasFailed(member)) {
        status.failed++;
      } else if (stage.isRolling(member.turn())) {
        status.rolling++;
        rolling = rolling.or(() -> Optional.of(member));
      } else if (member.turn().isPending()) {
        status.held++;
      } else {
        continue;
      }
      if (cluster.isPending()) {
        status.held--;
      } else {
        status.upToDate--;
      }
    }
    return rolling;
  }

  private String describeRolling(Member member) {
    String name = round.name(member.cluster());
    return member.turn().isPending()
        ? "%s is replacing its Machines because of their %s"
            .formatted(name, member.isForAge() ? "age" : "image")
        : "%s has replaced its Machines, but does not count as healthy yet, and waits for a health gate: %s"
            .formatted(name, member.cluster().failedGate());
  }

  private void show(Phase phase, String message) {
    stage.status().phase = phase.name();
    stage.status().message = message;
  }
}
