package io.clusterapi.loop.plan;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.planning.Activity;
import io.clusterapi.planning.Arbiter;
import io.clusterapi.rollout.Clearance;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.MachineRefresh;
import io.clusterapi.rollout.PendingChange;
import io.clusterapi.rollout.RolloutReport;
import io.clusterapi.rollout.RolloutReport.State;
import io.clusterapi.rollout.RolloutWait;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Asks the {@link Arbiter} whether an owner of Machines may replace them, and writes its {@link
 * RolloutReport}. It answers apart for the three causes: the edit of the spec, a
 * CredentialRotation, and a refresh.
 */
public final class RolloutGate {
  private final Obstacles obstacles;

  /** Null for a Cluster without policy and window, as is the report. */
  private final ClusterRollout cluster;

  private final RolloutReport report;

  /** Null if no edit outdates a Machine, or if nothing could stop it. */
  private final Activity edit;

  private final boolean rotationDue;
  private final boolean admitted;
  private final CheckGate checks;

  /** How far an owner's Machines are from its spec. */
  public enum Distance {
    OUTDATED,
    /** Some are outdated, in a rollout that must not stop halfway. */
    HALFWAY,
    /** None is outdated, but too few are available. */
    STARTING,
    REACHED;

    public static Distance of(boolean outdated, boolean available) {
      return outdated ? OUTDATED : available ? REACHED : STARTING;
    }
  }

  /**
   * What an owner knows of its Machines. Only {@code rotation} counts those that a rotation
   * outdates.
   *
   * @param target the fingerprint of its spec
   * @param restartedAt a time that has outdated the Machines from before it; else null
   * @param machines how many are outdated
   * @param version the Kubernetes version to which it upgrades; else null
   * @param running the version that a control plane runs; else null
   * @param rotation null unless a rotation outdates Machines, and the owner has {@link
   *     #findRotation its id}
   * @param position asked only if a WorkloadCheck selects the Cluster; null if no check may hold
   *     the owner
   * @param refresh null if the owner takes no part in refreshes
   */
  public record Facts(
      Distance distance,
      String target,
      String restartedAt,
      int machines,
      String version,
      String running,
      Rotated rotation,
      Supplier<CheckGate.Position> position,
      RefreshGate.Facts refresh) {

    /** The facts of an owner that no WorkloadCheck holds. */
    public Facts(
        Distance distance,
        String target,
        String restartedAt,
        int machines,
        String version,
        String running,
        Rotated rotation) {
      this(distance, target, restartedAt, machines, version, running, rotation, null, null);
    }

    public Facts at(Supplier<CheckGate.Position> next) {
      return new Facts(
          distance, target, restartedAt, machines, version, running, rotation, next, refresh);
    }

    public Facts withRefresh(RefreshGate.Facts age) {
      return new Facts(
          distance, target, restartedAt, machines, version, running, rotation, position, age);
    }

    /** The facts of an owner without a rotation. */
    public Facts(
        Distance distance,
        String target,
        String restartedAt,
        int machines,
        String version,
        String running) {
      this(distance, target, restartedAt, machines, version, running, null);
    }
  }

  /**
   * The Machines that a CredentialRotation outdates.
   *
   * @param halfway whether their replacement has begun and must not stop
   */
  public record Rotated(int machines, boolean halfway) {}

  private RolloutGate(
      HasMetadata owner,
      Obstacles obstacles,
      Optional<ClusterRollout> state,
      Optional<Clearance> clearance,
      Instant now,
      Supplier<Facts> source) {
    boolean stays = !owner.isMarkedForDeletion();
    this.obstacles = obstacles;
    this.cluster = state.filter(_ -> stays).orElse(null);
    Facts facts =
        stays && (cluster != null || !obstacles.present().isEmpty()) ? source.get() : null;
    this.edit = facts == null ? null : classify(facts);
    this.rotationDue = facts != null && facts.rotation() != null;
    RolloutReport unchecked =
        cluster == null ? null : NextReport.decide(owner, cluster, facts, edit != null, now);
    Optional<RolloutReport> last =
        clearance.flatMap(_ -> RolloutReport.of(owner.getMetadata().getAnnotations()));
    this.checks =
        unchecked == null
                || clearance.isEmpty()
                || facts.position() == null
                || !NextReport.isChecked(unchecked, last)
            ? CheckGate.OPEN
            : CheckGate.of(
                owner,
                unchecked,
                cluster.findEdit().filter(PendingChange::returning).isPresent(),
                facts.position().get(),
                clearance.get(),
                now);
    this.report =
        checks.isCleared() ? unchecked : NextReport.withoutClearance(unchecked, last, facts);
    this.admitted =
        edit == null
            ? !isRestartDue() || hasRestartPermit()
            // Workers need the version of their upgraded control plane for each repair.
            : obstacles
                .withClearance(!awaitsFirstClearance() || edit == Activity.Upgrade)
                .findStop(
                    edit,
                    report == null
                        || NextReport.hasTokens(cluster, report.target(), report.restart()))
                .isEmpty();
  }

  /** Empty for a Cluster without policy and window. */
  public static Optional<ClusterRollout> findState(ClusterSnapshot snapshot) {
    return snapshot
        .view(ClusterDesired.class)
        .flatMap(cluster -> ClusterRollout.of(cluster.getMeta().getAnnotations()));
  }

  /** Whether a change of the Cluster waits for a permit, a window or a rotation. */
  public static boolean isWaiting(ClusterSnapshot snapshot) {
    return findState(snapshot).flatMap(ClusterRollout::describeEditWait).isPresent();
  }

  /**
   * The id of the rotation that last outdated the owner's Machines. Without one, the owner reports
   * such Machines as part of a restart.
   */
  public static Optional<String> findRotation(HasMetadata owner) {
    return Optional.ofNullable(owner.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(RolloutAnnotations.ROTATION));
  }

  /**
   * @param facts is asked only if a policy, a window or an obstacle could stop the owner
   */
  public static RolloutGate of(HasMetadata owner, ClusterSnapshot snapshot, Supplier<Facts> facts) {
    return of(owner, Obstacles.of(owner, snapshot), snapshot, facts);
  }

  public static RolloutGate of(
      HasMetadata owner, Obstacles obstacles, ClusterSnapshot snapshot, Supplier<Facts> facts) {
    Optional<Clearance> clearance =
        snapshot
            .view(ClusterDesired.class)
            .flatMap(found -> Clearance.of(found.getMeta().getAnnotations()));
    return new RolloutGate(owner, obstacles, findState(snapshot), clearance, snapshot.now(), facts);
  }

  /** The same for the service that owns the Cluster, and so gets no record of it. */
  public static RolloutGate of(
      HasMetadata owner,
      Obstacles obstacles,
      Optional<ClusterRollout> state,
      Instant now,
      Supplier<Facts> facts) {
    return new RolloutGate(owner, obstacles, state, Optional.empty(), now, facts);
  }

  /** Workers that catch up with a held control plane bring no new version into the cluster. */
  private Activity classify(Facts facts) {
    if (facts.distance() == Distance.STARTING || facts.distance() == Distance.REACHED) {
      return null;
    }
    return facts.version() == null || facts.version().equals(obstacles.controlPlane().heldAt())
        ? Activity.Replacement
        : Activity.Upgrade;
  }

  public CheckGate checks() {
    return checks;
  }

  /** Whether the WorkloadChecks have kept the edit from every Machine so far. */
  public boolean awaitsFirstClearance() {
    return edit != null && !checks.isCleared() && !report.begun();
  }

  /** The owner of a rollout that must not stop halfway asks {@link #checks} itself. */
  private Obstacles meet(State state) {
    return obstacles.withClearance(checks.isCleared() || state == State.Finishing);
  }

  /** Whether the edit is held. No Machine is then replaced or updated for it. */
  public boolean isHeld() {
    return edit != null
        && (report == null ? obstacles : meet(report.state()))
            .findStop(edit, hasPermit())
            .isPresent();
  }

  /** Whether policy and windows let the edit replace a Machine at this moment. */
  public boolean hasPermit() {
    return report == null || report.state() != State.Held;
  }

  /**
   * Whether the owner may replace the Machines that a rotation outdates. While the edit {@link
   * #isHeld}, their successors get the spec that runs.
   */
  public boolean admitsRotation() {
    return hasRotationPermit()
        && (!rotationDue
            || report == null
            || meet(report.rotation().state()).admit(Activity.Rotation));
  }

  /** The same without the WorkloadChecks, which decide only when the next replacement starts. */
  public boolean hasRotationPermit() {
    boolean permit =
        rotationDue && report != null ? report.rotation().state().moves() : hasPermit();
    return obstacles.findStop(Activity.Rotation, permit).isEmpty();
  }

  /** The same for the Machines that a refresh outdates. */
  public boolean hasRefreshPermit() {
    return isRefreshDue()
        && obstacles.findStop(Activity.Replacement, report.refreshMoves()).isEmpty();
  }

  private boolean isRefreshDue() {
    return report != null
        && report.refresh() != null
        && (report.refreshMoves() || report.refresh().state() == State.Held);
  }

  /** Whether a rotation or a refresh outdates some of the owner's Machines. */
  public boolean isRestartDue() {
    return rotationDue || isRefreshDue();
  }

  /** Whether one of these two has its permit. */
  public boolean hasRestartPermit() {
    return (rotationDue && hasRotationPermit()) || hasRefreshPermit();
  }

  private boolean admitsRestart() {
    return (rotationDue && admitsRotation())
        || (hasRefreshPermit() && meet(report.refresh().state()).admit(Activity.Replacement));
  }

  /** Whether replacements are due, but none of their causes may begin one. */
  public boolean isStopped() {
    return isRestartDue() ? !admitsRestart() && (edit == null || isHeld()) : isHeld();
  }

  /** Whether new Machines may follow the spec. A held owner has this between two windows. */
  public boolean isAdmitted() {
    return admitted;
  }

  public void writeReport(HasMetadata owner) {
    RolloutAnnotations.write(owner, RolloutAnnotations.REPORT, report);
    checks.write(owner);
  }

  /** The owner's condition RollingOut. */
  public Condition show(Condition rollingOut) {
    return checks
        .findFailure()
        .map(check ->
            Conditions.of(
                rollingOut.getType(),
                false,
                RolloutWait.CONDITION_REASON,
                "The change is waiting for " + check))
        .orElseGet(() -> isStopped() ? showStop(rollingOut) : rollingOut);
  }

  private Condition showStop(Condition rollingOut) {
    if (report == null
        || report.state().moves()
        || (rotationDue && report.rotation().state().moves())
        || report.refreshMoves()) {
      String wait =
          obstacles
              .withClearance(checks.isCleared())
              .findWait(edit == null ? Activity.Rotation : edit)
              .orElseThrow();
      rollingOut.setMessage((wait + "\n" + rollingOut.getMessage()).strip());
      return rollingOut;
    }
    return Conditions.of(
        rollingOut.getType(),
        false,
        RolloutWait.CONDITION_REASON,
        (rotationDue ? cluster.describeWait() : cluster.describeEditWait())
            .or(() ->
                Optional.ofNullable(cluster.refresh())
                    .filter(refresh -> isRefreshDue() && refresh.waiting() != null)
                    .flatMap(MachineRefresh::describe))
            .orElse("The change is waiting for a rollout permit"));
  }
}
