package io.clusterapi.controlplane.planning.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.plan.CountRequest;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.operations.EtcdSnapshotSchedule;
import java.util.List;

/**
 * A schedule's request to count the control planes that run it. This service stores no Clusters, so
 * each control plane names its schedules in an annotation.
 */
record ScheduledControlPlanes(String namespace, String schedule) implements CountRequest {

  static ScheduledControlPlanes of(EtcdSnapshotSchedule schedule) {
    return new ScheduledControlPlanes(
        schedule.getMetadata().getNamespace(), schedule.getMetadata().getName());
  }

  @Override
  public Kind kind() {
    return Kinds.of(KubeadmControlPlane.class);
  }

  @Override
  public boolean mayConcern(String text) {
    return text.contains(EtcdSnapshotSchedule.IN_FORCE);
  }

  @Override
  public boolean counts(JsonNode controlPlane) {
    String names =
        controlPlane.at("/metadata/annotations").path(EtcdSnapshotSchedule.IN_FORCE).asText();
    return List.of(names.split(",")).contains(schedule);
  }
}
