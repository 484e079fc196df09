package io.clusterapi.model.rollout;

import io.clusterapi.model.Groups;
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
  public static final String ANNOTATION = Groups.OPERATIONS + "/refresh-start";

  public static Optional<RefreshStart> of(HasMetadata owner) {
    return RolloutAnnotations.read(
            owner.getMetadata().getAnnotations(), ANNOTATION, RefreshStart.class)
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
            .filter(
                order ->
                    order.owners().contains(owner.getKind() + " " + owner.getMetadata().getName()))
            .map(
                order ->
                    of(owner)
                        .filter(start -> start.order.equals(order.id()))
                        .orElseGet(
                            () ->
                                new RefreshStart(order.id(), now.truncatedTo(ChronoUnit.SECONDS))));
    RolloutAnnotations.write(owner, ANNOTATION, next.orElse(null));
  }

  /** Whether it outdates a Machine or a MachineSet. */
  public boolean outdates(HasMetadata object) {
    return Instant.parse(object.getMetadata().getCreationTimestamp()).isBefore(at);
  }
}
