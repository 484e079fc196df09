package io.clusterapi.cluster.planning.check;

import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.MachineDeploymentDesired;
import io.clusterapi.events.MachinePoolDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.rollout.Checkpoint;
import io.clusterapi.rollout.RolloutReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An owner of Machines with a pending change.
 *
 * @param key its kind and name
 */
record PendingOwner(String key, boolean controlPlane, Checkpoint checkpoint, RolloutReport report) {

  /** The control plane comes first. */
  static List<PendingOwner> findAll(ClusterSnapshot snapshot) {
    return Stream.of(
            snapshot.views(ControlPlaneDesired.class).stream().map(one -> of(one.getMeta(), true)),
            snapshot.views(MachineDeploymentDesired.class).stream()
                .map(one -> of(one.getMeta(), false)),
            snapshot.views(MachinePoolDesired.class).stream().map(one -> of(one.getMeta(), false)))
        .flatMap(owners -> owners.flatMap(Optional::stream))
        .toList();
  }

  private static Optional<PendingOwner> of(Meta meta, boolean controlPlane) {
    return Checkpoint.of(meta.getAnnotations())
        .flatMap(checkpoint ->
            RolloutReport.of(meta.getAnnotations())
                .map(report ->
                    new PendingOwner(
                        meta.getKind() + " " + meta.getName(), controlPlane, checkpoint, report)));
  }

  boolean isAt(Checkpoint.Stage stage) {
    return checkpoint.stage() == stage;
  }

  String token() {
    return checkpoint.token();
  }
}
