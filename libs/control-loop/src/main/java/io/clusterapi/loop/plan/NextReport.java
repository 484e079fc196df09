package io.clusterapi.loop.plan;

import io.clusterapi.loop.plan.RolloutGate.Distance;
import io.clusterapi.loop.plan.RolloutGate.Facts;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.RolloutReport;
import io.clusterapi.rollout.RolloutReport.State;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Computes an owner's next {@link RolloutReport} from its last one and the Cluster's permits. */
final class NextReport {
  private NextReport() {}

  /**
   * The report if no WorkloadCheck holds the owner.
   *
   * @param outdated whether the edit outdates a Machine
   */
  static RolloutReport decide(
      HasMetadata owner, ClusterRollout cluster, Facts facts, boolean outdated, Instant now) {
    RolloutReport ofEdit = decideEdit(owner, cluster, facts, outdated, now);
    if (cluster.refresh() != null && facts.refresh() != null) {
      ofEdit =
          ofEdit.withRefresh(RefreshGate.decide(owner, cluster.refresh(), facts.refresh(), now));
    }
    if (facts.rotation() == null) {
      return ofEdit;
    }
    String id = RolloutGate.findRotation(owner).orElseThrow();
    boolean moving =
        RolloutReport.of(owner.getMetadata().getAnnotations())
            .map(last -> last.rotation() == null ? State.Held : last.rotation().state())
            .map(State::moves)
            .orElse(true);
    State state =
        moving && facts.rotation().halfway()
            ? State.Finishing
            : cluster.admitsRotation(id, now) ? State.Rolling : State.Held;
    return ofEdit.withRotation(new RolloutReport.Rotation(id, state, facts.rotation().machines()));
  }

  private static RolloutReport decideEdit(
      HasMetadata owner, ClusterRollout cluster, Facts facts, boolean outdated, Instant now) {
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
    if (!outdated) {
      return settle(last, facts, cluster);
    }
    boolean returning =
        target.equals(last.origin())
            && restart == null
            && (last.returning() || edited || last.restart() != null);
    boolean same = !edited && (restart == null || restart.equals(last.restart()));

    State state;
    if (halfway && ((same && last.state().moves()) || (returning && last.begun()))) {
      state = State.Finishing;
    } else {
      state =
          hasTokens(cluster, target, restart) && cluster.isOpenAt(now) ? State.Rolling : State.Held;
    }
    boolean held = state == State.Held;
    return new RolloutReport(
        state,
        target,
        restart,
        facts.machines(),
        facts.version(),
        held ? facts.running() : null,
        last.origin(),
        last.begun() || !held,
        returning);
  }

  /**
   * A rollout lasts until its Machines are available. The origin stays until the whole Cluster is
   * done.
   */
  private static RolloutReport settle(RolloutReport last, Facts facts, ClusterRollout cluster) {
    String target = facts.target();
    if (facts.distance() == Distance.STARTING && last.pending() && last.begun()) {
      return start(last, target);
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

  private static RolloutReport start(RolloutReport last, String target) {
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

  static boolean hasTokens(ClusterRollout cluster, String target, String restart) {
    return cluster.admitted().contains(target)
        && (restart == null || cluster.admitted().contains(restart));
  }

  /** Whether Machines are left to replace, or the checks have yet to see the last replacement. */
  static boolean isChecked(RolloutReport next, Optional<RolloutReport> last) {
    return next.hasWork() || isEditEnding(last) || isRefreshEnding(next, last);
  }

  private static boolean isEditEnding(Optional<RolloutReport> last) {
    return last.filter(found -> found.pending() && found.begun() && !found.returning()).isPresent();
  }

  private static boolean isRefreshEnding(RolloutReport next, Optional<RolloutReport> last) {
    return next.refresh() != null
        && last.map(RolloutReport::refresh)
            .filter(found ->
                found.state() != State.Done && found.order().equals(next.refresh().order()))
            .isPresent();
  }

  /** A change begins with its first clearance, and ends with the one after its last replacement. */
  static RolloutReport withoutClearance(
      RolloutReport next, Optional<RolloutReport> last, Facts facts) {
    if (!next.hasWork()) {
      return (isEditEnding(last) ? start(last.orElseThrow(), facts.target()) : next)
          .withRefresh(
              isRefreshEnding(next, last) ? next.refresh().in(State.Starting) : next.refresh());
    }
    // A repair or a renewal makes a change that has not begun look halfway.
    if (!next.state().moves()
        || last.map(RolloutReport::begun).orElse(next.state() == State.Finishing)) {
      return next;
    }
    return new RolloutReport(
        State.Rolling,
        next.target(),
        next.restart(),
        next.machines(),
        next.version(),
        facts.running(),
        next.origin(),
        false,
        next.returning(),
        next.rotation(),
        next.refresh());
  }
}
