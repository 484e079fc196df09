package io.clusterapi.loop.persistence.move;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.persistence.ResourceChange;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.persistence.Transition;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Reconciling;
import io.clusterapi.planning.Note;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Shows a hold on a Cluster. Its planner resets the conditions after the release. Pure. */
public final class PausedCondition {
  private PausedCondition() {}

  /** Empty if the Cluster shows it already. */
  public static Optional<Transition> show(StoredResource cluster, Note because, Instant now) {
    ObjectNode next = cluster.object().deepCopy();
    long generation = next.at("/metadata/generation").asLong();
    var conditions =
        Conditions.set(
            Conditions.read(next),
            Conditions.of("Paused", true, because.reason().name(), because.message()),
            generation,
            now);
    conditions =
        Reconciling.set(
            conditions, Reconciling.ofPausedCluster(conditions), Optional.empty(), generation, now);
    next.withObject("/status").set("conditions", Mapper.json().valueToTree(conditions));
    return next.equals(cluster.object())
        ? Optional.empty()
        : Optional.of(
            Transition.of(
                new Transition.ResourceWrite(
                    ResourceChange.Type.MODIFIED,
                    cluster.kind(),
                    cluster.uid(),
                    next,
                    cluster,
                    null,
                    List.of(because))));
  }
}
