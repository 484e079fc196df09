package io.clusterapi.cluster.planning.cluster;

import static io.clusterapi.cluster.planning.cluster.MilestoneReason.ClusterAvailable;
import static io.clusterapi.cluster.planning.cluster.MilestoneReason.ClusterUnavailable;
import static io.clusterapi.cluster.planning.cluster.MilestoneReason.ControlPlaneLost;
import static io.clusterapi.cluster.planning.cluster.MilestoneReason.ControlPlaneRecovered;
import static io.clusterapi.cluster.planning.cluster.MilestoneReason.ControlPlaneUpgraded;
import static io.clusterapi.cluster.planning.cluster.MilestoneReason.DeletionStarted;
import static io.clusterapi.cluster.planning.cluster.MilestoneReason.UpgradeAbandoned;
import static io.clusterapi.cluster.planning.cluster.MilestoneReason.UpgradeCompleted;
import static io.clusterapi.cluster.planning.cluster.MilestoneReason.UpgradeStarted;

import io.clusterapi.cluster.planning.preflight.UpgradeCheckGate;
import io.clusterapi.cluster.planning.preflight.Versions;
import io.clusterapi.cluster.planning.rollout.RolloutStep;
import io.clusterapi.cluster.planning.state.ClusterSummary;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.ManagedService;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterLifecycle;
import io.clusterapi.model.core.ClusterLifecycle.Milestone;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.planning.Note;
import io.clusterapi.rollout.ClusterRollout;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the turning points in a cluster's life. They are part of its status, so each is stored
 * once, and every later record repeats it (ADR 0072).
 */
final class Milestones {
  /** A change of etcd's members makes a control plane unavailable for less time. */
  private static final Duration OUTAGE = Duration.ofMinutes(1);

  private static final String PLANE = "ControlPlaneAvailable";
  private static final String PROBE = "RemoteConnectionProbe";

  private final Cluster cluster;
  private final ClusterSummary summary;
  private final ResourcePlan.Builder<Cluster> plan;
  private final List<Condition> conditions;
  private final ClusterLifecycle life;

  private Milestones(Cluster cluster, ClusterSummary summary, ResourcePlan.Builder<Cluster> plan) {
    this.cluster = cluster;
    this.summary = summary;
    this.plan = plan;
    this.conditions = cluster.getStatus().conditions;
    this.life = Objects.requireNonNullElseGet(cluster.getStatus().lifecycle, ClusterLifecycle::new);
  }

  /** Whether a Cluster is available, and with how many workers. */
  record Serving(boolean available, int workers) {
    static Serving of(Cluster cluster) {
      return new Serving(
          Conditions.isTrue(cluster.getStatus().conditions, "Available"),
          Optional.ofNullable(cluster.getStatus().workers)
              .map(counts -> counts.availableReplicas)
              .orElse(0));
    }
  }

  /**
   * @param before the stored state, before this plan
   */
  static void plan(
      Cluster cluster, ClusterSummary summary, Serving before, ResourcePlan.Builder<Cluster> plan) {
    new Milestones(cluster, summary, plan).follow(before);
  }

  private void follow(Serving before) {
    if (!cluster.isMarkedForDeletion()) {
      followLoss();
      followAvailability(before);
      summary
          .controlPlane()
          .filter(plane -> plane.getInitialized() && Versions.isKnown(plane.getVersion()))
          .ifPresent(this::followVersion);
    } else if (findLatest(DeletionStarted).isEmpty()) {
      add(DeletionStarted, "the deletion of the cluster has begun");
    }
    cluster.getStatus().lifecycle = life.version == null && life.milestones == null ? null : life;
  }

  private void followAvailability(Serving before) {
    boolean announced =
        findLatest(ClusterAvailable, ClusterUnavailable)
            .map(last -> is(last, ClusterAvailable))
            .orElse(before.available());
    if (!announced && Conditions.isTrue(conditions, "Available")) {
      add(ClusterAvailable, "the cluster is available");
    } else if (announced
        && Conditions.isFalse(conditions, "Available")
        && hasStoppedServing(before)) {
      add(
          ClusterUnavailable,
          "the Cluster's condition Available has changed to False; see that condition for the cause");
    }
  }

  /** New workers and a failed edit also make Available false, although nothing is lost. */
  private boolean hasStoppedServing(Serving before) {
    return Conditions.isFalse(conditions, PLANE)
        || Conditions.isFalse(conditions, PROBE)
        || (Conditions.isFalse(conditions, "WorkersAvailable")
            && Serving.of(cluster).workers() < before.workers())
        || Stream.ofNullable(cluster.getSpec().availabilityGates)
            .flatMap(List::stream)
            .anyMatch(gate ->
                Conditions.status(conditions, gate.conditionType)
                    .equals("Negative".equals(gate.polarity) ? Conditions.TRUE : Conditions.FALSE));
  }

  private void followLoss() {
    if (findLatest(ControlPlaneLost, ControlPlaneRecovered)
        .filter(last -> is(last, ControlPlaneLost))
        .isPresent()) {
      if (Conditions.isTrue(conditions, PLANE) && Conditions.isTrue(conditions, PROBE)) {
        add(ControlPlaneRecovered, "the control plane is serving requests again");
      }
    } else if (ConditionCause.find(conditions, PLANE, ConditionCause.Code.ControlPlaneLost)
            .isPresent()
        || hasOutage()) {
      add(ControlPlaneLost, "the control plane is no longer serving requests");
    }
  }

  /** Both conditions of a new cluster are False from the start. Only a later change counts. */
  private boolean hasOutage() {
    Instant started =
        Conditions.lastTransition(conditions, "ControlPlaneInitialized")
            .filter(_ -> Conditions.isTrue(conditions, "ControlPlaneInitialized"))
            .orElse(Instant.MAX);
    Optional<Instant> due =
        Stream.of(PLANE, PROBE)
            .filter(type -> Conditions.isFalse(conditions, type))
            .flatMap(type -> Conditions.lastTransition(conditions, type).stream())
            .filter(started::isBefore)
            .min(Instant::compareTo)
            .map(since -> since.plus(OUTAGE));
    due.filter(summary.now()::isBefore).ifPresent(plan::wakeAt);
    return due.filter(at -> !summary.now().isBefore(at)).isPresent();
  }

  private void followVersion(ControlPlaneObserved plane) {
    String running = plane.getVersion();
    String declared = UpgradeCheckGate.declaredVersion(cluster, summary);
    String known = Objects.requireNonNullElse(life.version, running);
    if (isOlder(known, running)
        && findUpgrade().filter(open -> !isOlder(open.toVersion, running)).isEmpty()) {
      // No record of the rollout has reached this planner.
      boolean goesOn = cluster.getSpec().topology != null && !isOlder(declared, running);
      addOfUpgrade(UpgradeStarted, "has begun", known, goesOn ? declared : running);
    }
    // A cloud may report no patch release while the spec names another version.
    life.version = isSame(known, running) && !running.equals(declared) ? known : running;
    findLatest(UpgradeStarted, ControlPlaneUpgraded, UpgradeCompleted, UpgradeAbandoned)
        .filter(last -> !is(last, UpgradeAbandoned) && last.toVersion != null)
        .ifPresent(last -> followUpgrade(last, plane, declared));
    if (isUpgrading(plane)
        && isOlder(running, declared)
        && findUpgrade().filter(open -> isSame(open.toVersion, declared)).isEmpty()) {
      addOfUpgrade(UpgradeStarted, "has begun", life.version, declared);
    }
  }

  private void followUpgrade(Milestone open, ControlPlaneObserved plane, String declared) {
    if (isOlder(life.version, open.toVersion)) {
      if (isSame(life.version, declared) && findRollout(plane).isEmpty()) {
        addOfUpgrade(UpgradeAbandoned, "is abandoned", open.fromVersion, open.toVersion);
      }
      return;
    }
    if (is(open, UpgradeStarted)) {
      addOfUpgrade(
          ControlPlaneUpgraded,
          "is complete on all control plane Machines",
          open.fromVersion,
          open.toVersion);
    }
    if (!is(open, UpgradeCompleted)
        && summary.workers().filter(workers -> haveReached(workers, open.toVersion)).isPresent()) {
      addOfUpgrade(UpgradeCompleted, "is complete", open.fromVersion, open.toVersion);
    }
  }

  private boolean haveReached(WorkersObserved workers, String version) {
    return workers.getWorkers().getReady() >= workers.getWorkers().getDesired()
        && workers.getVersions().keySet().stream().noneMatch(running -> isOlder(running, version));
  }

  /** A control plane also rolls for its keys and certificates while its new version is held. */
  private boolean isUpgrading(ControlPlaneObserved plane) {
    return summary
        .controlPlaneDesired()
        .filter(desired -> isOlder(plane.getVersion(), desired.getVersion()))
        .filter(_ -> !plane.getMeta().getAnnotations().containsKey(RolloutAnnotations.HELD_AT))
        .filter(
            _ -> RolloutStep.stateOf(cluster).flatMap(ClusterRollout::describeEditWait).isEmpty())
        .flatMap(desired ->
            findRollout(plane)
                .filter(generation ->
                    generation == 0 || generation >= desired.getMeta().getGeneration()))
        .isPresent();
  }

  /** The generation that rolls out; 0 if the control plane names none. */
  private static Optional<Long> findRollout(ControlPlaneObserved plane) {
    return ClusterConditions.find(plane.getConditions(), "RollingOut")
        .filter(rolling -> rolling.getStatus() == ConditionStatus.TRUE)
        .map(rolling -> rolling.getObservedGeneration());
  }

  /** A control plane without Machines is a cloud's, which may choose the patch release. */
  private boolean isOlder(String version, String than) {
    ControlPlaneObserved plane = summary.controlPlane().orElseThrow();
    return Versions.isOlder(version, than)
        && (plane.getCounts().getDesired() > 0
            || ManagedService.runsDeclaredPatch(plane.getMeta().getKind())
            || Versions.minor(version) < Versions.minor(than));
  }

  private boolean isSame(String one, String other) {
    return Versions.isKnown(one)
        && Versions.isKnown(other)
        && !isOlder(one, other)
        && !isOlder(other, one);
  }

  /** The latest milestone of an unfinished upgrade. */
  private Optional<Milestone> findUpgrade() {
    return findLatest(UpgradeStarted, ControlPlaneUpgraded, UpgradeCompleted, UpgradeAbandoned)
        .filter(last -> is(last, UpgradeStarted, ControlPlaneUpgraded) && last.toVersion != null);
  }

  private Optional<Milestone> findLatest(MilestoneReason... reasons) {
    return all().filter(one -> is(one, reasons)).reduce((_, later) -> later);
  }

  private static boolean is(Milestone milestone, MilestoneReason... reasons) {
    return Stream.of(reasons).anyMatch(reason -> reason.name().equals(milestone.reason));
  }

  private Stream<Milestone> all() {
    return Stream.ofNullable(life.milestones).flatMap(List::stream);
  }

  private void addOfUpgrade(MilestoneReason reason, String state, String from, String to) {
    Milestone added = add(reason, "the upgrade from %s to %s %s".formatted(from, to, state));
    added.fromVersion = from;
    added.toVersion = to;
  }

  private Milestone add(MilestoneReason reason, String message) {
    long at =
        all()
            .mapToLong(one -> Instant.parse(one.at).toEpochMilli() + 1)
            .reduce(summary.now().toEpochMilli(), Math::max);
    Milestone added = new Milestone();
    added.reason = reason.name();
    added.at = Instant.ofEpochMilli(at).toString();
    life.milestones =
        Stream.concat(all().filter(one -> !is(one, reason)), Stream.of(added)).toList();
    plan.because(new Note(reason, message));
    return added;
  }
}
