package io.clusterapi.loop.plan;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.ImagePin;
import io.clusterapi.rollout.MachineRefresh;
import io.clusterapi.rollout.RefreshStart;
import io.clusterapi.rollout.RolloutReport;
import io.clusterapi.rollout.RolloutReport.State;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.Map;

/** The part of a {@link RolloutGate} that follows a {@link MachineRefresh}. */
public final class RefreshGate {
  private RefreshGate() {}

  /**
   * What an owner knows of the age of its Machines.
   *
   * @param oldest when the oldest Machine was created; null without Machines
   * @param distance how far the Machines are from those that the owner's {@link RefreshStart} asks
   *     for
   */
  public record Facts(Instant oldest, RolloutGate.Distance distance) {
    /** Of an owner whose Machines no refresh can replace. */
    public static final Facts EXEMPT = new Facts(null, RolloutGate.Distance.REACHED);
  }

  /**
   * Call it before the owner's Machines are judged. Without a record of the Cluster, the order
   * stays.
   */
  public static void follow(HasMetadata owner, ClusterSnapshot snapshot) {
    snapshot
        .view(ClusterDesired.class)
        .ifPresent(cluster ->
            RefreshStart.follow(owner, cluster.getMeta().getAnnotations(), snapshot.now()));
  }

  /** The annotations by which a new Machine or instance boots the pinned image. */
  public static Map<String, String> copyImagePin(ClusterSnapshot snapshot) {
    return snapshot
        .view(ClusterDesired.class)
        .map(cluster -> ImagePin.copyFrom(cluster.getMeta().getAnnotations()))
        .orElse(Map.of());
  }

  /** Whether the Cluster asks for the {@link Facts}. */
  public static boolean isAsked(ClusterSnapshot snapshot) {
    return RolloutGate.findState(snapshot).map(ClusterRollout::refresh).isPresent();
  }

  static RolloutReport.Refresh decide(
      HasMetadata owner, MachineRefresh refresh, Facts facts, Instant now) {
    String order = RefreshStart.of(owner).map(RefreshStart::order).orElse(null);
    if (order == null) {
      return new RolloutReport.Refresh(facts.oldest(), null, State.Done);
    }
    State last =
        RolloutReport.of(owner.getMetadata().getAnnotations())
            .map(RolloutReport::refresh)
            .filter(report -> order.equals(report.order()))
            .map(RolloutReport.Refresh::state)
            .orElse(State.Held);
    State permitted = refresh.admits(order, now) ? State.Rolling : State.Held;
    return new RolloutReport.Refresh(
        facts.oldest(),
        order,
        switch (facts.distance()) {
          case HALFWAY -> last.moves() ? State.Finishing : permitted;
          case OUTDATED -> permitted;
          case STARTING -> last == State.Done ? State.Done : State.Starting;
          case REACHED -> State.Done;
        });
  }
}
