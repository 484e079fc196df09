package io.clusterapi.controlplane.planning;

import io.clusterapi.controlplane.bootstrap.BootstrapException;
import io.clusterapi.controlplane.bootstrap.RestoreScript;
import io.clusterapi.controlplane.planning.RestoreMemory.Phase;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.planning.Note;
import java.util.Optional;

/** A control plane's part of a restore: it deletes all Machines, creates one, and does no more. */
final class Rebuild {
  private Rebuild() {}

  /** Returns whether a restore holds the control plane. Then no other step may change it. */
  static boolean plan(ControlPlaneScope scope) {
    Optional<EtcdRestore> restore = Restores.findRunning(scope.cluster(), scope.snapshot());
    if (restore.isEmpty()) {
      if (Metadata.annotations(scope.object()).containsKey(EtcdRestore.IN_PROGRESS)) {
        Metadata.setAnnotation(scope.object(), EtcdRestore.IN_PROGRESS, null);
      }
      return false;
    }
    String name = Metadata.name(restore.get());
    Metadata.setAnnotation(scope.object(), EtcdRestore.IN_PROGRESS, name);
    Metadata.setAnnotation(scope.object(), Labels.REMEDIATION_IN_PROGRESS, null);
    scope.remember(scope.memory().restoredBy(name));
    scope.operations().stream()
        .filter(operation -> !operation.type().equals(KubeconfigUpkeep.ISSUE))
        .forEach(Operation::forget);
    scope.block("waiting for EtcdRestore " + name);

    RestoreMemory progress = Restores.memory(restore.get(), scope.snapshot());
    Note because =
        Note.of(ControlPlaneReason.Restoring, "EtcdRestore %s replaces the control plane", name);
    if (progress.phase() == Phase.RemovingMachines) {
      for (ControlPlaneMachine machine : scope.machines()) {
        MachineRequests.removeHook(machine, because, scope);
        MachineRequests.delete(machine, because, scope);
      }
    } else if (progress.machine() == null && scope.machines().isEmpty()) {
      MachineRequests.create(true, Scaling.failureDomain(scope), because, scope);
    }
    return true;
  }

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
            .flatMap(
                restore ->
                    Restores.findScript(
                        restore, Restores.memory(restore, snapshot).copy(), snapshot))
            .orElseThrow(
                () ->
                    new BootstrapException(
                        "No EtcdRestore has a snapshot for this Machine; create another one")));
  }
}
