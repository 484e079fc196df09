package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.operations.CredentialRotation;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.rollout.PendingChange;
import io.clusterapi.rollout.RolloutReport;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The change of a CredentialRotation. It is pending while the rotation works on a phase, also
 * between the control plane and the workers, and while an owner has Machines left to replace.
 *
 * @param step differs for each replacement of the control plane and of the workers
 */
record DueRotation(PendingChange change, String step) {
  static Optional<DueRotation> find(Collection<RolloutReport> reports, ClusterSnapshot snapshot) {
    Map<String, String> controlPlane =
        snapshot
            .view(ControlPlaneDesired.class)
            .map(desired -> desired.getMeta().getAnnotations())
            .orElse(Map.of());
    List<RolloutReport.Rotation> due =
        reports.stream().map(RolloutReport::rotation).filter(Objects::nonNull).toList();
    int machines = due.stream().mapToInt(RolloutReport.Rotation::machines).sum();
    String step =
        controlPlane.getOrDefault(CredentialRotation.STEP, "")
            + " "
            + controlPlane.getOrDefault(CredentialRotation.WORKERS_AFTER, "");
    return Optional.ofNullable(controlPlane.get(RolloutAnnotations.ROTATION))
        .filter(_ -> controlPlane.containsKey(RolloutAnnotations.ROTATION_AT_WORK))
        .or(() -> due.stream().map(RolloutReport.Rotation::change).findFirst())
        .map(id -> new PendingChange(id, machines, "", false, PendingChange.Cause.Rotation))
        .map(change -> new DueRotation(change, step));
  }

  String id() {
    return change.id();
  }
}
