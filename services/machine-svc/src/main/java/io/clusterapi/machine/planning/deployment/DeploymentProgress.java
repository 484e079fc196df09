package io.clusterapi.machine.planning.deployment;

import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Obstacles;
import io.clusterapi.machine.planning.machine.MachineFaults;
import io.clusterapi.machine.planning.machine.MachineTraits;
import io.clusterapi.machine.planning.machine.Machines;
import io.clusterapi.model.KubeletVersions;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Reconciling;
import io.clusterapi.model.conditions.Stalled;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineDeploymentStatus;
import io.clusterapi.planning.Obstacle;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Optional;

/**
 * Sets Reconciling and Stalled of a MachineDeployment. Helm gives up only when no object is in
 * progress, so a deployment that waits for a stalled control plane is stalled too.
 */
final class DeploymentProgress {
  private DeploymentProgress() {}

  static void report(MachineDeployment deployment, Machines machines, ClusterSnapshot snapshot) {
    MachineDeploymentStatus status = deployment.getStatus();
    Condition sum = Reconciling.ofOwner(status.conditions);
    Optional<Condition> stall =
        sum.getStatus().equals(Conditions.TRUE)
            ? MachineFaults.stallAmong(machines).or(() -> followControlPlane(deployment, snapshot))
            : Optional.empty();
    status.conditions =
        Reconciling.set(status.conditions, sum, stall, status.observedGeneration, snapshot.now());
  }

  /** Whether this change of the control plane may begin or end the deployment's stall. */
  static boolean isAffectedBy(MachineDeployment deployment, Object change) {
    return (deployment.getStatus() != null
            && Conditions.has(deployment.getStatus().conditions, Stalled.TYPE))
        || (change instanceof Machine machine
            && machine.getStatus() != null
            && Conditions.has(machine.getStatus().conditions, Stalled.TYPE));
  }

  private static Optional<Condition> followControlPlane(
      MachineDeployment deployment, ClusterSnapshot snapshot) {
    Machines plane = Machines.of(snapshot).where(MachineTraits::isControlPlane);
    String version = deployment.getSpec().template.spec.version;
    boolean stalled =
        MachineFaults.stallAmong(plane).isPresent()
            || Obstacles.of(deployment, snapshot).present().contains(Obstacle.Downgrade);
    return stalled && waitsFor(plane, version, snapshot)
        ? Optional.of(
            Stalled.of(
                Stalled.CONTROL_PLANE_STALLED, "Waiting for the control plane, which is stalled"))
        : Optional.empty();
  }

  /** Workers wait for the start of the control plane, and for a version that both declare. */
  private static boolean waitsFor(Machines plane, String version, ClusterSnapshot snapshot) {
    return !plane.any(MachineTraits::hasNode)
        || (snapshot.views(ControlPlaneDesired.class).stream()
                .anyMatch(declared -> declared.getVersion().equals(version))
            && plane.versions().keySet().stream()
                .anyMatch(running -> !KubeletVersions.matches(running, version)));
  }
}
