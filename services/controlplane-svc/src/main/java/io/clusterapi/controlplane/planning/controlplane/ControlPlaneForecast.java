package io.clusterapi.controlplane.planning.controlplane;

import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.cluster.KnownCluster;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.members.InPlaceUpdates;
import io.clusterapi.controlplane.planning.members.Scaling;
import io.clusterapi.controlplane.planning.snapshot.UpgradeSnapshots;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.InPlaceUpdater;
import io.clusterapi.loop.plan.MachineForecast;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.controlplane.KubeadmControlPlaneStatus;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.clusterapi.planning.MachineChange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The Machines that a control plane would create, replace or delete. */
public final class ControlPlaneForecast implements MachineForecast<KubeadmControlPlane> {
  @Override
  public Class<KubeadmControlPlane> type() {
    return KubeadmControlPlane.class;
  }

  @Override
  public List<MachineChange> forecast(KubeadmControlPlane controlPlane, ClusterSnapshot snapshot) {
    int wanted = ControlPlaneSpecs.replicas(controlPlane);
    Optional<KnownCluster> cluster = KnownCluster.of(snapshot);
    if (Metadata.isDeleting(controlPlane)) {
      return List.of();
    }
    if (cluster.isEmpty()) {
      return List.of(MachineChange.creation(wanted, MachineChange.describeScaling(0, wanted)));
    }
    if (controlPlane.getStatus() == null) {
      controlPlane.setStatus(new KubeadmControlPlaneStatus());
    }
    ControlPlaneScope scope =
        new ControlPlaneScope(
            controlPlane,
            cluster.get(),
            () -> UpgradeSnapshots.isMissing(controlPlane, cluster.get(), snapshot),
            snapshot);
    List<ControlPlaneMachine> staying = new ArrayList<>(scope.machines());
    staying.removeIf(ControlPlaneMachine::deleting);
    String scaling = MachineChange.describeScaling(staying.size(), wanted);
    List<MachineChange> changes = new ArrayList<>();
    while (staying.size() > wanted) {
      ControlPlaneMachine victim = Scaling.chooseVictim(staying, scope);
      staying.remove(victim);
      changes.add(MachineChange.deletion(victim.name(), scaling));
    }
    for (ControlPlaneMachine machine : staying) {
      List<String> differences =
          new ArrayList<>(scope.declared().differences().get(machine.name()));
      differences.remove(InPlaceMarks.MESSAGE);
      if (!differences.isEmpty()) {
        if (InPlaceUpdates.isEligible(machine, scope)) {
          differences.add(InPlaceUpdater.IN_PLANS);
        }
        changes.add(MachineChange.replacement(machine.name(), String.join("; ", differences)));
      }
    }
    if (staying.size() < wanted) {
      changes.add(MachineChange.creation(wanted - staying.size(), scaling));
    }
    return Collections.unmodifiableList(changes);
  }
}
