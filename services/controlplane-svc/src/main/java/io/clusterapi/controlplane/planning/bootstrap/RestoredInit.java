package io.clusterapi.controlplane.planning.bootstrap;

import io.clusterapi.controlplane.bootstrap.BootstrapException;
import io.clusterapi.controlplane.bootstrap.RestoreScript;
import io.clusterapi.controlplane.planning.state.ControlPlaneMemory;
import io.clusterapi.controlplane.planning.state.RestoreMemory.Phase;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.loop.plan.ClusterSnapshot;
import java.util.Optional;

/** What the first Machine of a restored control plane runs before kubeadm. */
final class RestoredInit {
  private RestoredInit() {}

  /**
   * The script for a Machine that runs {@code kubeadm init}; empty for a new cluster.
   *
   * @throws BootstrapException if the Machine would start a restored cluster without its data
   */
  static Optional<RestoreScript> findScript(BootstrapScope scope) {
    ClusterSnapshot snapshot = scope.snapshot();
    if (scope
        .controlPlane()
        .flatMap(found -> snapshot.memory(found, ControlPlaneMemory.class))
        .filter(memory -> !memory.restores().isEmpty())
        .isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Restores.findRunning(scope.cluster(), snapshot)
            .filter(restore -> Restores.memory(restore, snapshot).phase() == Phase.Booting)
            .flatMap(restore ->
                Restores.findScript(restore, Restores.memory(restore, snapshot).copy(), snapshot))
            .orElseThrow(() ->
                new BootstrapException(
                    "No EtcdRestore provides a snapshot for this Machine to start from; create a new EtcdRestore")));
  }
}
