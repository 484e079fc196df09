package io.clusterapi.controlplane.planning.restore;

import io.clusterapi.controlplane.planning.certificates.KubeconfigUpkeep;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.cluster.Versions;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.machines.MachineRequests;
import io.clusterapi.controlplane.planning.members.Scaling;
import io.clusterapi.controlplane.planning.members.SupersededMachines;
import io.clusterapi.controlplane.planning.snapshot.EtcdSnapshots;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.RestoreMemory;
import io.clusterapi.controlplane.planning.state.RestoreMemory.Phase;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.controlplane.planning.state.RunningSpec;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.order.Orders;
import io.clusterapi.planning.Note;
import java.util.Optional;
import java.util.stream.Stream;
import org.semver4j.Semver;

/** A control plane's part of a restore: it deletes all Machines, creates one, and does no more. */
public final class Rebuild {
  private Rebuild() {}

  public static void plan(ControlPlaneScope scope) {
    Optional<EtcdRestore> restore = Restores.findRunning(scope.cluster(), scope.snapshot());
    if (restore.isEmpty()) {
      int count = scope.memory().restores().size();
      Metadata.setAnnotation(
          scope.object(), EtcdRestore.COUNT, count == 0 ? null : Integer.toString(count));
      return;
    }
    String name = Metadata.name(restore.get());
    if (!scope.memory().restores().contains(name)) {
      RunningSpec checked =
          RunningSpec.copyOf(scope.replacementGate().specToBoot(restore.get(), scope.snapshot()));
      scope.remember(scope.memory().withRunning(checked));
    }
    scope
        .snapshot()
        .named(EtcdSnapshot.class, restore.get().getSpec().snapshotName)
        .map(EtcdSnapshot::getStatus)
        .map(status -> status.takenAt)
        .ifPresent(time -> Metadata.setAnnotation(scope.object(), EtcdRestore.SNAPSHOT_TIME, time));
    Metadata.setAnnotation(scope.object(), Labels.REMEDIATION_IN_PROGRESS, null);
    scope.remember(scope.memory().restoredBy(name));
    scope.operations().stream()
        .filter(operation -> !operation.type().equals(KubeconfigUpkeep.ISSUE))
        .forEach(Operation::forget);
    scope.block("waiting for EtcdRestore " + name);

    if (Orders.hasHold(restore.get())) {
      return;
    }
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
    } else if (progress.phase() == Phase.Booting) {
      Note outdated =
          new Note(
              ControlPlaneReason.Restoring,
              "the Machine is being replaced, because its spec is outdated and it has no instance yet");
      for (ControlPlaneMachine machine :
          SupersededMachines.find(scope).filter(ControlPlaneMachine::awaitsHost).toList()) {
        MachineRequests.removeHook(machine, outdated, scope);
        MachineRequests.delete(machine, outdated, scope);
      }
    }
  }

  /** The older version that the newest unfinished restore names. */
  public static Optional<String> findUndoVersion(ControlPlaneScope scope) {
    return EtcdSnapshots.unfinishedRestores(scope.snapshot())
        .filter(restore -> restore.getSpec().clusterUID.equals(scope.cluster().uid()))
        .max(Restores.BY_AGE)
        .map(restore -> restore.getSpec().version)
        // An undo stays one after it has removed the newer version.
        .filter(version ->
            version.equals(Metadata.annotations(scope.object()).get(EtcdRestore.VERSION))
                || leadsBack(version, scope));
  }

  /** Whether the cluster has reached this version, and the spec or a Machine has a newer one. */
  private static boolean leadsBack(String version, ControlPlaneScope scope) {
    Semver named = Versions.of(version);
    return !named.isGreaterThan(Versions.of(scope.replacementGate().running().version()))
        && Stream.concat(
                Stream.of(scope.object().getSpec().version),
                scope.machines().stream().map(ControlPlaneMachine::version))
            .map(Versions::of)
            .anyMatch(named::isLowerThan);
  }
}
