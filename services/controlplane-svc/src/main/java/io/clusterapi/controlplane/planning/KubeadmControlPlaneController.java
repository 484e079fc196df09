package io.clusterapi.controlplane.planning;

import io.clusterapi.events.ControlPlaneMachinesObserved;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.bootstrap.KubeadmConfigTemplate;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.controlplane.KubeadmControlPlaneStatus;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A control plane: certificates, kubeconfig, then one Machine after the other; and back again.
 * Order and words follow upstream's KubeadmControlPlane controller; every step waits for a fact.
 */
public final class KubeadmControlPlaneController implements Controller<KubeadmControlPlane> {

  @Override
  public Class<KubeadmControlPlane> type() {
    return KubeadmControlPlane.class;
  }

  /** Of Machines, Nodes and configurations only the control plane's: workers are many. */
  @Override
  public boolean isAffectedBy(KubeadmControlPlane controlPlane, Object change) {
    if (change instanceof NodeObserved node) {
      return !node.getComponents().isEmpty();
    }
    if (change instanceof MachineDesired machine) {
      return machine.getControlPlane();
    }
    if (change instanceof MachineObserved machine) {
      return machine.getControlPlane();
    }
    if (change instanceof WorkersObserved) {
      return Metadata.isDeleting(controlPlane);
    }
    if (change instanceof KubeadmConfig config) {
      return Metadata.labels(config).containsKey(Labels.CONTROL_PLANE);
    }
    if (change instanceof Secret secret) {
      return Metadata.controller(secret)
          .map(owner -> !owner.getKind().equals("KubeadmConfig"))
          .orElse(true);
    }
    return !(change instanceof KubeadmConfigTemplate
        || change instanceof ControlPlaneMachinesObserved);
  }

  @Override
  public ResourcePlan<KubeadmControlPlane> plan(
      KubeadmControlPlane controlPlane, ClusterSnapshot snapshot) {
    Optional<KnownCluster> known = KnownCluster.of(snapshot);
    if (known.isEmpty()) {
      return orphan(controlPlane, snapshot);
    }
    if (controlPlane.getStatus() == null) {
      controlPlane.setStatus(new KubeadmControlPlaneStatus());
    }
    if (!Metadata.isDeleting(controlPlane)) {
      Metadata.finalizer(controlPlane, Labels.KCP_FINALIZER, true);
    }
    KnownCluster cluster = known.get();
    if (cluster.pauses(controlPlane)) {
      return hold(controlPlane, snapshot);
    }
    observeInitialization(controlPlane, snapshot);
    ControlPlaneScope scope = new ControlPlaneScope(controlPlane, cluster, snapshot);
    Set<String> uids =
        scope.machines().stream().map(ControlPlaneMachine::uid).collect(Collectors.toSet());
    scope.remember(scope.memory().keepingMachines(uids));
    UpToDate.deadlines(controlPlane, scope.machines())
        .filter(at -> scope.now().isBefore(at))
        .forEach(scope::wakeAt);
    ControlPlaneConditions conditions = new ControlPlaneConditions(scope);
    if (cluster.removesControlPlane() && !Metadata.isDeleting(controlPlane)) {
      scope.effect(
          new Effect.Delete(
              controlPlane,
              new Note(ControlPlaneReason.ClusterDeleting, "the Cluster is being deleted")));
    }
    if (Metadata.isDeleting(controlPlane)) {
      conditions.deleting(ControlPlaneRemoval.plan(scope));
    } else if (!cluster.deleting()) {
      // Once the Cluster is going nothing is built any more; what exists waits for its stage.
      build(scope, conditions);
    }
    MachineRequests.repeat(scope);
    conditions.compute();
    MachineReports.publish(scope);
    return scope.build();
  }

  /** The steps in their order. Each reads what earlier ones remembered. */
  private static void build(ControlPlaneScope scope, ControlPlaneConditions conditions) {
    SecretAdoption.plan(scope);
    Certificates.State certificates = Certificates.plan(scope);
    conditions.certificates(certificates);
    KubeconfigUpkeep.plan(certificates.complete(), scope);
    EtcdWatch.plan(scope);
    if (!scope.adoption().isDone()) {
      scope.block("control-plane Machines without a controller are adopted first");
      MemberRemoval.hold(scope);
      return;
    }
    StrayMembers.Step strays = StrayMembers.plan(scope);
    if (!strays.removing()) {
      MemberRemoval.plan(scope);
    }
    if (Remediation.plan(scope)) {
      scope.block("an unhealthy Machine is replaced first");
    } else if (strays.problem().isEmpty()) {
      Scaling.plan(certificates.complete(), scope);
    }
  }

  /** Leaves a paused control plane alone. */
  private static ResourcePlan<KubeadmControlPlane> hold(
      KubeadmControlPlane controlPlane, ClusterSnapshot snapshot) {
    controlPlane.getStatus().conditions =
        Conditions.set(
            controlPlane.getStatus().conditions,
            Conditions.of("Paused", true, ControlPlaneReason.Paused.name(), ""),
            controlPlane.getMetadata().getGeneration(),
            snapshot.now());
    PlanningScope<KubeadmControlPlane, ControlPlaneMemory> scope =
        new PlanningScope<>(
            controlPlane, snapshot, ControlPlaneMemory.class, ControlPlaneMemory.NOTHING);
    MemberRemoval.hold(scope);
    return scope.build();
  }

  /**
   * A control plane no Cluster refers to has nothing that would have to be undone, so it is left as
   * its user wrote it. A finalizer given to it now would be in the way of its adoption, which comes
   * a moment later and would have to be planned again.
   */
  private static ResourcePlan<KubeadmControlPlane> orphan(
      KubeadmControlPlane controlPlane, ClusterSnapshot snapshot) {
    if (Metadata.isDeleting(controlPlane)
        && ControlPlaneMachine.all(controlPlane, ControlPlaneMemory.NOTHING, snapshot).isEmpty()) {
      Metadata.finalizer(controlPlane, Labels.KCP_FINALIZER, false);
    }
    return ResourcePlan.of(controlPlane).build();
  }

  /**
   * An unhealthy first Machine may initialize the cluster in the moment in which it is deleted to
   * be replaced. Its cluster goes with it, and the replacement initializes another: that one counts
   * once the replacement has its Node.
   */
  private static boolean firstMachineStays(
      KubeadmControlPlane controlPlane, ClusterSnapshot snapshot) {
    if (Metadata.annotations(controlPlane).containsKey(Labels.REMEDIATION_IN_PROGRESS)) {
      return false;
    }
    List<ControlPlaneMachine> machines =
        ControlPlaneMachine.all(controlPlane, ControlPlaneMemory.NOTHING, snapshot);
    return machines.isEmpty()
        || machines.stream()
            .anyMatch(
                machine ->
                    Remediation.replacementOf(machine).isEmpty() || !machine.nodeName().isEmpty());
  }

  /** Never goes back: kubeadm's ConfigMap was seen once. */
  private static void observeInitialization(
      KubeadmControlPlane controlPlane, ClusterSnapshot snapshot) {
    KubeadmControlPlaneStatus status = controlPlane.getStatus();
    boolean before =
        status.initialization != null
            && Boolean.TRUE.equals(status.initialization.controlPlaneInitialized);
    boolean now =
        before
            || (KnownCluster.observed(WorkloadObserved.class, snapshot)
                    .map(WorkloadObserved::getKubeadmConfigPresent)
                    .orElse(false)
                && firstMachineStays(controlPlane, snapshot));
    if (now) {
      status.initialization = new KubeadmControlPlaneStatus.Initialization();
      status.initialization.controlPlaneInitialized = true;
    }
  }
}
