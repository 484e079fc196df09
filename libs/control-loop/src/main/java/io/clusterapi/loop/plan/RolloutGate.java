package io.clusterapi.loop.plan;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.rollout.ClusterRollout;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.model.rollout.RolloutReport;
import io.clusterapi.model.rollout.RolloutReport.State;
import io.clusterapi.model.rollout.RolloutWait;
import io.clusterapi.planning.Activity;
import io.clusterapi.planning.Arbiter;
import io.clusterapi.planning.Permit;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Asks the {@link Arbiter} whether an owner of Machines may replace them, and writes its {@link
 * RolloutReport}. It answers apart for the two causes: the edit of the spec, and a
 * CredentialRotation.
 */
public final class RolloutGate {
  /** The gate of a Cluster without policy and window. */
  public static final RolloutGate OPEN = new RolloutGate(null, null, true);

  private final ClusterRollout cluster;
  private final RolloutReport report;
  private final boolean admitted;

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
   */
  public record Facts(
      Distance distance,
      String target,
      String restartedAt,
      int machines,
      String version,
      String running,
      Rotated rotation) {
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

  private RolloutGate(ClusterRollout cluster, RolloutReport report, boolean admitted) {
    this.cluster = cluster;
    this.report = report;
    this.admitted = admitted;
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
   * @param facts is asked only if a policy or a window selects the Cluster
   */
  public static RolloutGate of(HasMetadata owner, ClusterSnapshot snapshot, Supplier<Facts> facts) {
    return findState(snapshot)
        .filter(any -> !owner.isMarkedForDeletion())
        .map(cluster -> decide(owner, cluster, facts.get(), snapshot.now()))
        .orElse(OPEN);
  }

  private static RolloutGate decide(
      HasMetadata owner, ClusterRollout cluster, Facts facts, Instant now) {
    RolloutGate edit = decideEdit(owner, cluster, facts, now);
    if (facts.rotation() == null) {
      return edit;
    }
    String id = findRotation(owner).orElseThrow();
    boolean moving =
        RolloutReport.of(owner.getMetadata().getAnnotations())
            .map(last -> last.rotation() == null ? State.Held : last.rotation().state())
            .map(State::moves)
            .orElse(true);
    Permit permit = new Permit(cluster.admitsRotation(id, now));
    State state =
        moving && facts.rotation().halfway()
            ? State.Finishing
            : Arbiter.admits(Activity.Rotation, permit.obstacles()) ? State.Rolling : State.Held;
    boolean onlyRotated =
        facts.distance() == Distance.STARTING || facts.distance() == Distance.REACHED;
    return new RolloutGate(
        cluster,
        edit.report.withRotation(
            new RolloutReport.Rotation(id, state, facts.rotation().machines())),
        onlyRotated ? state.moves() : edit.admitted);
  }

  private static RolloutGate decideEdit(
      HasMetadata owner, ClusterRollout cluster, Facts facts, Instant now) {
    String target = facts.target();
    boolean halfway = facts.distance() == Distance.HALFWAY;
    String restart =
        facts.restartedAt() == null
            ? null
            : ReplacingFields.combine(
                List.of(owner.getKind(), owner.getMetadata().getName(), facts.restartedAt()));
    // A rollout that is halfway when the first policy or window comes has begun rightly.
    RolloutReport last =
        RolloutReport.of(owner.getMetadata().getAnnotations())
            .orElse(
                new RolloutReport(
                    halfway ? State.Finishing : State.Done,
                    target,
                    restart,
                    0,
                    null,
                    null,
                    null,
                    halfway,
                    false));
    boolean edited = !target.equals(last.target());
    if (!halfway && facts.distance() != Distance.OUTDATED) {
      return new RolloutGate(cluster, settle(last, facts, cluster), true);
    }
    boolean returning =
        target.equals(last.origin())
            && restart == null
            && (last.returning() || edited || last.restart() != null);
    boolean admitted =
        cluster.admitted().contains(target)
            && (restart == null || cluster.admitted().contains(restart));
    boolean same = !edited && (restart == null || restart.equals(last.restart()));

    Activity edit = facts.version() == null ? Activity.Replacement : Activity.Upgrade;
    State state;
    if (halfway && ((same && last.state().moves()) || (returning && last.begun()))) {
      state = State.Finishing;
    } else {
      Permit permit = new Permit(admitted && cluster.isOpenAt(now));
      state = Arbiter.admits(edit, permit.obstacles()) ? State.Rolling : State.Held;
    }
    boolean held = state == State.Held;
    return new RolloutGate(
        cluster,
        new RolloutReport(
            state,
            target,
            restart,
            facts.machines(),
            facts.version(),
            held ? facts.running() : null,
            last.origin(),
            last.begun() || !held,
            returning),
        Arbiter.admits(edit, new Permit(admitted).obstacles()));
  }

  /**
   * A rollout lasts until its Machines are available. The origin stays until the whole Cluster is
   * done.
   */
  private static RolloutReport settle(RolloutReport last, Facts facts, ClusterRollout cluster) {
    String target = facts.target();
    if (facts.distance() == Distance.STARTING && last.pending() && last.begun()) {
      return new RolloutReport(
          State.Starting,
          target,
          null,
          0,
          null,
          null,
          last.origin(),
          true,
          target.equals(last.origin()) && (last.returning() || !target.equals(last.target())));
    }
    boolean changing = cluster.findEdit().isPresent() && last.begun();
    return new RolloutReport(
        State.Done,
        target,
        null,
        0,
        null,
        null,
        changing ? last.origin() : target,
        changing,
        false);
  }

  /** Whether the edit is held. No Machine is then replaced or updated for it. */
  public boolean isHeld() {
    return report != null && report.state() == State.Held;
  }

  /**
   * Whether the owner may replace the Machines that a rotation outdates. While the edit {@link
   * #isHeld}, their successors get the spec that runs.
   */
  public boolean admitsRotation() {
    return isRotationDue() ? report.rotation().state().moves() : !isHeld();
  }

  /** Whether a rotation outdates some of the owner's Machines. */
  public boolean isRotationDue() {
    return report != null && report.rotation() != null;
  }

  /** Whether replacements are due, but neither the edit nor a rotation may begin one. */
  public boolean isStopped() {
    return !admitsRotation() && !report.state().moves();
  }

  /** Whether new Machines may follow the spec. A held owner has this between two windows. */
  public boolean isAdmitted() {
    return admitted;
  }

  public void writeReport(HasMetadata owner) {
    RolloutAnnotations.write(owner, RolloutAnnotations.REPORT, report);
  }

  /**
   * The owner's condition RollingOut, which also asks for the templates that a GitOps tool may
   * prune.
   *
   * @param former kind and name of the templates that new Machines get during a hold, and that the
   *     spec no longer names
   */
  public Condition show(Condition rollingOut, Stream<String> former) {
    Condition shown = show(rollingOut);
    List<String> names = isHeld() && isStopped() ? former.distinct().toList() : List.of();
    if (!names.isEmpty()) {
      shown.setMessage(
          shown.getMessage()
              + "\nScaling and repair still need "
              + String.join(", ", names)
              + ": keep it, or apply it again");
    }
    return shown;
  }

  /** The owner's condition RollingOut. */
  public Condition show(Condition rollingOut) {
    if (!isStopped()) {
      return rollingOut;
    }
    return Conditions.of(
        rollingOut.getType(),
        false,
        RolloutWait.CONDITION_REASON,
        (isRotationDue() ? cluster.describeWait() : cluster.describeEditWait())
            .orElse("The change waits for its permit"));
  }
}
