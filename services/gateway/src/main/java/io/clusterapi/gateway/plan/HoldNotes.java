package io.clusterapi.gateway.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.rollout.ClusterRollout;
import io.clusterapi.model.rollout.MaintenanceCalendar;
import io.clusterapi.model.rollout.StageMember;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Instant;

/** Tells that a plan's replacements wait for a stage or a window. */
final class HoldNotes {
  private HoldNotes() {}

  static void add(ObjectNode cluster, UserView view, Plan plan) {
    ObjectMeta metadata = Mapper.value(cluster.path("metadata"), ObjectMeta.class);
    if (ClusterRollout.of(metadata.getAnnotations()).isEmpty()) {
      return;
    }
    StageMember.of(metadata)
        .ifPresent(
            member ->
                member.stages.forEach(
                    (policy, stage) ->
                        plan.note(
                            "The replacements wait for their turn in stage %s of RolloutPolicy %s."
                                .formatted(stage, policy))));
    MaintenanceCalendar calendar =
        MaintenanceCalendar.forCluster(
            metadata.getLabels(),
            view.list(Kinds.of(MaintenanceWindow.class), metadata.getNamespace(), "").stream()
                .map(one -> Mapper.fromTree(one, MaintenanceWindow.class))
                .toList());
    Instant now = Instant.now();
    if (!calendar.isOpen(now)) {
      plan.note(
          "MaintenanceWindow %s holds the replacements until %s."
              .formatted(String.join(" and ", calendar.names()), calendar.nextOpening(now)));
    }
  }
}
