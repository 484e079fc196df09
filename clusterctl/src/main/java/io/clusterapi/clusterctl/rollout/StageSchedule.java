package io.clusterapi.clusterctl.rollout;

import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicySpec;
import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.semver4j.Semver;

/**
 * Walks through the stages of one policy as if every Cluster succeeds and every person acts at
 * once. Pure.
 */
final class StageSchedule {
  private final RolloutPolicy policy;
  private final String key;
  private final Instant now;
  private final Duration each;
  private final List<FleetPlan.Step> steps = new ArrayList<>();

  /** What people must do before the present stage. Later stages inherit it. */
  private final List<String> acts = new ArrayList<>();

  /** The newest version of each earlier stage. No later Cluster may overtake it. */
  private final Map<String, Semver> versions = new LinkedHashMap<>();

  private final Set<String> releases;
  private Instant opens;
  private Duration longestSoak = Duration.ZERO;
  private int waves;

  /**
   * @param each how long one Cluster takes
   */
  StageSchedule(RolloutPolicy policy, Instant now, Duration each) {
    this.policy = policy;
    this.key = Rollouts.key(policy.getMetadata());
    this.now = now;
    this.each = each;
    this.opens = now;
    this.releases = RolloutControls.releases(policy);
  }

  /**
   * @param members all Clusters of the policy, by stage
   */
  List<FleetPlan.Step> plan(Map<String, List<Member>> members) {
    if (Fleet.stages(policy).stream()
        .anyMatch(stage -> RolloutPolicyStatus.Phase.Failed.name().equals(stage.phase))) {
      acts.add("recovery from the failure");
    }
    policy
        .getSpec()
        .stages
        .forEach(stage -> planStage(stage, members.getOrDefault(stage.name, List.of())));
    return steps;
  }

  private void planStage(RolloutPolicySpec.Stage stage, List<Member> members) {
    Optional<RolloutPolicyStatus.Stage> status = Fleet.findStage(policy, stage.name);
    Set<String> skips = RolloutControls.skips(policy);
    Map<Boolean, List<Member>> skipped =
        members.stream()
            .filter(Member::changes)
            .collect(
                Collectors.partitioningBy(one ->
                    RolloutControls.isSkipped(
                        skips,
                        one.standing().cluster(),
                        one.proposed() ? "" : one.standing().change())));
    List<Member> due = skipped.get(false);
    if (members.isEmpty()) {
      acts.add("a cluster in " + stage.name);
    }
    if (due.isEmpty()) {
      status.map(found -> found.soakUntil).map(Instant::parse).ifPresent(this::openNotBefore);
    } else {
      boolean asked = status.filter(found -> found.changeToApprove != null).isPresent();
      boolean proposed = due.stream().anyMatch(Member::proposed);
      if (Rollouts.MANUAL.equals(stage.approval)
          ? asked || proposed || status.isEmpty()
          : asked && !proposed) {
        acts.add("approval of " + stage.name);
      }
      Instant end = planWaves(stage, due, Rollouts.limit(stage, members.size()));
      openNotBefore(end.plus(Rollouts.soak(stage)));
    }
    skipped
        .get(true)
        .forEach(one -> steps.add(one.stepWithoutTime(key, stage.name, "end of its skip")));
    if (members.stream().allMatch(one -> one.version().isPresent())) {
      members.stream()
          .flatMap(one -> one.version().stream())
          .max(Comparator.naturalOrder())
          .ifPresent(newest -> versions.put(stage.name, newest));
    }
    longestSoak = Collections.max(List.of(longestSoak, Rollouts.soak(stage)));
  }

  /**
   * Returns when the last Cluster is done. One that waits for its window takes no place meanwhile.
   */
  private Instant planWaves(RolloutPolicySpec.Stage stage, List<Member> due, int limit) {
    Map<Instant, List<Member>> byStart =
        due.stream()
            .collect(
                Collectors.groupingBy(
                    one -> one.hasBegun() ? Instant.MIN : one.start(turn(one)),
                    TreeMap::new,
                    Collectors.toList()));
    PriorityQueue<Instant> free = new PriorityQueue<>(Collections.nCopies(limit, now));
    Instant waveStart = Instant.MIN;
    int inWave = 0;
    for (Member member : byStart.values().stream().flatMap(List::stream).toList()) {
      Instant turn = Collections.max(List.of(free.remove(), turn(member)));
      Instant start = member.start(turn);
      if (inWave == limit || !start.equals(waveStart)) {
        waves++;
        inWave = 0;
        waveStart = start;
      }
      inWave++;
      steps.add(member.step(key, stage.name, waves, turn, waits(member)));
      free.add(member.hasBegun() ? now : start.plus(each));
    }
    return Collections.max(free);
  }

  private List<String> waits(Member member) {
    List<String> waits = new ArrayList<>();
    if (RolloutControls.isPaused(policy)) {
      waits.add("resume");
    }
    if (!isUrgent(member)) {
      waits.addAll(acts);
      versions.forEach((stage, newest) ->
          member
              .version()
              .filter(newest::isLowerThan)
              .filter(_ -> member.upgrades())
              .ifPresent(own -> waits.add("v" + own + " in " + stage)));
    }
    if (!longestSoak.isZero() && turn(member).isAfter(now)) {
      waits.add("soak");
    }
    return waits;
  }

  /** A change waits for the longest earlier soak, even if the earlier stages do not have it. */
  private Instant turn(Member member) {
    return member.hasBegun() || isUrgent(member)
        ? now
        : Collections.max(List.of(opens, member.since().plus(longestSoak)));
  }

  private boolean isUrgent(Member member) {
    return member.isCure()
        || (!member.proposed()
            && releases.contains(member.standing().cluster() + "=" + member.standing().change()));
  }

  private void openNotBefore(Instant time) {
    opens = Collections.max(List.of(opens, time));
  }
}
