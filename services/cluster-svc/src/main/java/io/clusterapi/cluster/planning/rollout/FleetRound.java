package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.clusterapi.model.operations.RolloutPolicyStatus.Permit;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.planning.Note;
import io.clusterapi.rollout.RefreshMember;
import io.clusterapi.rollout.StageMember;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** One plan of a RolloutPolicy: its permits, and how it judges a single Cluster. */
final class FleetRound {
  private final RolloutPolicy policy;
  private final ResourcePlan.Builder<RolloutPolicy> plan;
  private final Instant now;
  private final Duration deadline;
  private final Duration longestSoak;
  private final Instant rolloutStart;
  private final Set<String> skips;
  private final Set<String> releases;
  private final Map<String, Permit> stored = new HashMap<>();
  private final Map<String, Permit> permits = new TreeMap<>();

  FleetRound(ResourcePlan.Builder<RolloutPolicy> plan, Instant now) {
    this.policy = plan.next();
    this.plan = plan;
    this.now = now;
    this.deadline = Rollouts.deadline(policy.getSpec());
    this.longestSoak =
        policy.getSpec().stages.stream()
            .map(Rollouts::soak)
            .max(Duration::compareTo)
            .orElse(Duration.ZERO);
    RolloutPolicyStatus status = policy.getStatus();
    this.rolloutStart =
        status.startedAt == null || status.finishedAt != null
            ? Instant.MAX
            : Instant.parse(status.startedAt);
    this.skips = RolloutControls.skips(policy);
    this.releases = RolloutControls.releases(policy);
    permitsOf(policy).forEach(permit -> stored.put(permit.namespace + "/" + permit.name, permit));
  }

  static List<Permit> permitsOf(RolloutPolicy policy) {
    return policy.getStatus() == null || policy.getStatus().permits == null
        ? List.of()
        : policy.getStatus().permits;
  }

  RolloutPolicy policy() {
    return policy;
  }

  List<Permit> permits() {
    return List.copyOf(permits.values());
  }

  void note(StageReason reason, String message) {
    plan.because(new Note(reason, message));
  }

  Instant now() {
    return now;
  }

  void wakeAt(Instant time) {
    plan.wakeAt(time);
  }

  /** If the time has not come, the policy is planned again then. */
  boolean hasCome(Instant time) {
    if (now.isBefore(time)) {
      plan.wakeAt(time);
    }
    return !now.isBefore(time);
  }

  /** A permit stays until its Cluster shows that it can no longer use it. */
  void keepPermit(FleetCluster cluster) {
    Permit permit = stored.get(cluster.key());
    if (permit == null || !isFor(permit, cluster)) {
      return;
    }
    if (cluster.member().ticket.equals(permit.ticket)) {
      permits.put(cluster.key(), permit);
    } else if (!cluster.isPending() && wasChanged(cluster)) {
      note(StageReason.ClusterUpdated, name(cluster) + " is up to date");
    }
  }

  /** A Cluster has one permit, either for its refresh or for its other change. */
  private static boolean isFor(Permit permit, FleetCluster cluster) {
    return Boolean.TRUE.equals(permit.refresh) == cluster.member().refreshing;
  }

  void grant(FleetCluster cluster, String stage, String because) {
    Permit permit = new Permit();
    permit.namespace = cluster.namespace();
    permit.name = cluster.name();
    permit.stage = stage;
    permit.change = cluster.member().change;
    permit.ticket = cluster.member().ticket;
    permit.grantedAt = now.toString();
    permit.repair =
        (isDamaged(cluster) && cluster.mayCure()) || curesRefresh(cluster) ? true : null;
    permit.refresh = cluster.member().refreshing ? true : null;
    permits.put(cluster.key(), permit);
    note(
        StageReason.Permitted,
        "%s of stage %s is permitted to roll out change %s: %s"
            .formatted(name(cluster), stage, permit.change, because));
  }

  /** A skip of the change that broke a Cluster also keeps it from holding up the other kind. */
  boolean isSkipped(FleetCluster cluster, Optional<FleetCluster> other) {
    return isSkipped(cluster)
        || (!cluster.isPending()
            && !cluster.isHealthy()
            && other.filter(this::isSkipped).isPresent());
  }

  private boolean isSkipped(FleetCluster cluster) {
    return RolloutControls.isSkipped(skips, cluster.key(), cluster.member().change);
  }

  boolean isReleased(FleetCluster cluster) {
    return releases.contains(cluster.key() + "=" + cluster.member().change);
  }

  /** Whether it may be replacing Machines. A revert does so without a permit. */
  boolean isActive(FleetCluster cluster) {
    Permit permit = permits.get(cluster.key());
    return (permit != null && isFor(permit, cluster))
        || cluster.member().phase == StageMember.Phase.Rolling;
  }

  boolean isRefreshing(FleetCluster cluster) {
    return cluster.findRefresh().filter(turn -> !isSkipped(turn) && isActive(turn)).isPresent();
  }

  boolean hasRefreshFailed(FleetCluster cluster) {
    return cluster.findRefresh().flatMap(this::findFailure).isPresent();
  }

  /** Whether the pending edit was made after a refresh that has failed. */
  boolean curesRefresh(FleetCluster cluster) {
    StageMember member = cluster.member();
    return !member.rotating
        && hasRefreshFailed(cluster)
        && member.refresh.beganAt != null
        && member.pendingSince.isAfter(member.refresh.beganAt);
  }

  /**
   * Since when a healthy Cluster counts as healthy for a soak time. Workloads move while Machines
   * are replaced for their age, and in a large stage that would restart every soak time.
   */
  Instant findSoakStart(FleetCluster cluster) {
    RefreshMember refresh = cluster.member().refresh;
    Instant since = cluster.healthSince();
    boolean byRefresh =
        refresh != null
            && refresh.beganForAge
            && !since.isBefore(refresh.beganAt)
            && since.isBefore(refresh.beganAt.plus(deadline));
    return byRefresh ? Instant.MIN : since;
  }

  /** Whether it has a permit that it has not begun to use. */
  boolean isStarting(FleetCluster cluster) {
    return isActive(cluster) && cluster.member().phase != StageMember.Phase.Rolling;
  }

  /** Whether the running rollout has touched its Machines. */
  boolean wasChanged(FleetCluster cluster) {
    StageMember member = cluster.member();
    if (member.refreshing) {
      // Refreshes have no common start. One is to blame for what breaks until its soak time is
      // over.
      return member.begun != null
          || (member.finishedAt != null
              && cluster
                  .healthSince()
                  .isBefore(member.finishedAt.plus(longestSoak).plus(deadline)));
    }
    return member.begun != null
        || (member.finishedAt != null && !member.finishedAt.isBefore(rolloutStart));
  }

  /** Whether the rollout has left it half changed, or unhealthy. */
  boolean isDamaged(FleetCluster cluster) {
    return cluster.member().begun != null || (wasChanged(cluster) && !cluster.isHealthy());
  }

  /** Why a Cluster counts as failed. That ends when it begins another change, or recovers. */
  Optional<Note> findFailure(FleetCluster cluster) {
    StageMember member = cluster.member();
    if (isLate(cluster)) {
      return Optional.of(
          Note.of(
              StageReason.DeadlineExceeded,
              "did not finish within %s: %s",
              Objects.requireNonNullElse(policy.getSpec().progressDeadline, "2h"),
              cluster.trouble()));
    }
    if (cluster.isHealthy() || !wasChanged(cluster)) {
      return Optional.empty();
    }
    Instant changed = member.begun == null ? member.finishedAt : member.startedAt;
    return isOverdue(changed) && isOverdue(cluster.healthSince())
        ? Optional.of(new Note(StageReason.GateFailed, "is unhealthy: " + cluster.failedGate()))
        : Optional.empty();
  }

  private boolean isLate(FleetCluster cluster) {
    StageMember member = cluster.member();
    if (isStarting(cluster) && isOverdue(Instant.parse(permits.get(cluster.key()).grantedAt))) {
      return true;
    }
    return member.begun != null
        && (member.stoppedAt == null
            ? isOverdue(member.startedAt)
            : !member.stoppedAt.isBefore(member.startedAt.plus(deadline)));
  }

  boolean isOverdue(Instant since) {
    return hasCome(since.plus(deadline));
  }

  String name(FleetCluster cluster) {
    return "Cluster "
        + (cluster.namespace().equals(policy.getMetadata().getNamespace())
            ? cluster.name()
            : cluster.key());
  }
}
