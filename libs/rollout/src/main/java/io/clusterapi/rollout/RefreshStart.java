package io.clusterapi.rollout;

import io.clusterapi.model.rollout.RolloutAnnotations;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/**
 * When an owner of Machines received the order of a {@link MachineRefresh}. Like {@code
 * rollout.after}, the time outdates all Machines from before it. It comes from the owner's own
 * clock, so a replacement is never outdated too.
 */
public record RefreshStart(String order, Instant at) {

  public static Optional<RefreshStart> of(HasMetadata owner) {
    return RolloutAnnotations.read(
            owner.getMetadata().getAnnotations(),
            RolloutAnnotations.REFRESH_START,
            RefreshStart.class)
        .filter(start -> start.order != null && start.at != null);
  }

  /**
   * Records a new order that names the owner, and forgets one that has ended.
   *
   * @param cluster the annotations of its Cluster
   */
  public static void follow(HasMetadata owner, Map<String, String> cluster, Instant now) {
    Optional<RefreshStart> next =
        ClusterRollout.of(cluster)
            .map(ClusterRollout::refresh)
            .map(MachineRefresh::order)
            .filter(order ->
                order.owners().contains(owner.getKind() + " " + owner.getMetadata().getName()))
            .map(order ->
                of(owner)
                    .filter(start -> start.order.equals(order.id()))
                    .orElseGet(
                        () -> new RefreshStart(order.id(), now.truncatedTo(ChronoUnit.SECONDS))));
    RolloutAnnotations.write(owner, RolloutAnnotations.REFRESH_START, next.orElse(null));
  }

  /** Whether it outdates a Machine or a MachineSet. */
  public boolean outdates(HasMetadata object) {
    return Instant.parse(object.getMetadata().getCreationTimestamp()).isBefore(at);
  }
}
