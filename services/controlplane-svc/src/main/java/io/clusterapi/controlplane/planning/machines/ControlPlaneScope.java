package io.clusterapi.controlplane.planning.machines;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.cluster.KnownCluster;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.ControlPlaneMemory;
import io.clusterapi.controlplane.planning.state.MachineAdoption;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.loop.plan.RolloutGate;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** One reconciliation of a control plane, with its Cluster and its Machines. */
public final class ControlPlaneScope
    extends PlanningScope<KubeadmControlPlane, ControlPlaneMemory> {
  private final KnownCluster cluster;
  private final List<ControlPlaneMachine> machines;
  private final ReplacementGate replacementGate;
  private final MachineAdoption adoption;
  private final List<String> blockers = new ArrayList<>();
  private final List<String> upgradeHolds = new ArrayList<>();
  private ConditionCause holdCause;
  private final Map<String, Condition> remediations = new HashMap<>();
  private final Map<String, Optional<String>> addOns = new TreeMap<>();

  /**
   * @param lacksSnapshot whether a schedule still wants its snapshot before the declared version
   */
  public ControlPlaneScope(
      KubeadmControlPlane controlPlane,
      KnownCluster cluster,
      BooleanSupplier lacksSnapshot,
      ClusterSnapshot snapshot) {
    super(controlPlane, snapshot, ControlPlaneMemory.class, ControlPlaneMemory.NOTHING);
    this.cluster = cluster;
    this.machines = ControlPlaneMachine.all(controlPlane, memory(), snapshot);
    this.replacementGate =
        new ReplacementGate(controlPlane, cluster, memory(), machines, lacksSnapshot, snapshot);
    this.adoption =
        MachineAdoption.of(controlPlane, initialized() || cluster.initialized(), snapshot);
  }

  /** The Cluster's control-plane Machines that this control plane has yet to adopt. */
  public MachineAdoption adoption() {
    return adoption;
  }

  public KnownCluster cluster() {
    return cluster;
  }

  /** The control plane's Machines, sorted by name. */
  public List<ControlPlaneMachine> machines() {
    return machines;
  }

  /** Whether the Machine is deleted, but serves until it is replaced. */
  public boolean isHeld(ControlPlaneMachine machine) {
    return machine.deleting() && HeldMachines.find(this).contains(machine.name());
  }

  /** Whether the Machine is deleted and not held. */
  public boolean isLeaving(ControlPlaneMachine machine) {
    return machine.deleting() && !isHeld(machine);
  }

  public RolloutGate gate() {
    return replacementGate.gate();
  }

  public ReplacementGate replacementGate() {
    return replacementGate;
  }

  /** The control plane as new Machines get it. While it is held, that is a copy. */
  public KubeadmControlPlane permitted() {
    return replacementGate.permitted();
  }

  /** Which Machines match the spec, whether or not it is held. */
  public UpToDate declared() {
    return replacementGate.declared();
  }

  /**
   * Which Machines may stay. A Machine stays while the arbiter holds the cause of its replacement.
   */
  public UpToDate upToDate() {
    return replacementGate.upToDate();
  }

  /** Whether the cluster was initialized, at any time. */
  public boolean initialized() {
    return ControlPlaneSpecs.isInitialized(object());
  }

  /** Whether the workload cluster can be reached. */
  public boolean connected() {
    return KnownCluster.observed(WorkloadObserved.class, snapshot())
        .map(WorkloadObserved::getConnected)
        .orElse(false);
  }

  /** Whether cluster-svc sees no sign that etcd takes writes. */
  public boolean isEtcdInDoubt() {
    return KnownCluster.observed(WorkloadObserved.class, snapshot())
        .map(WorkloadObserved::getEtcdInDoubt)
        .orElse(false);
  }

  /** Names of the Nodes whose etcd is healthy. */
  public Set<String> healthyEtcdNodes() {
    return EtcdMembers.healthyNodes(machines, memory().etcd());
  }

  /** Health of a Machine's part of the control plane. */
  public List<Condition> health(ControlPlaneMachine machine) {
    return MachineHealth.of(machine, this);
  }

  /** Whether all components of the control plane on a Machine are healthy. */
  public boolean serves(ControlPlaneMachine machine) {
    List<Condition> health = health(machine);
    return MachineHealth.pods(stackedEtcd()).stream()
        .allMatch(type -> Conditions.isTrue(health, type));
  }

  /**
   * Records an add-on's state for the condition AddOnsUpToDate.
   *
   * @param current the add-on is up to date
   * @param problem why the last try to update it failed
   */
  public void reportAddOn(String name, boolean current, Optional<String> problem) {
    addOns.put(name, current ? Optional.of("") : problem);
  }

  /** The add-ons' problems by name: an empty text if up to date, no value during an update. */
  public Map<String, Optional<String>> addOns() {
    return addOns;
  }

  /** Records the progress of an unhealthy Machine's replacement for its condition. */
  public void reportRemediation(
      ControlPlaneMachine machine, ControlPlaneReason reason, String message) {
    remediations.put(
        machine.name(), Conditions.of("OwnerRemediated", false, reason.name(), message));
  }

  /** The recorded progress of a Machine's replacement, as its condition OwnerRemediated. */
  public Optional<Condition> remediation(ControlPlaneMachine machine) {
    return Optional.ofNullable(remediations.get(machine.name()));
  }

  /** Whether etcd runs on the control plane's Machines. */
  public boolean stackedEtcd() {
    return !ControlPlaneSpecs.externalEtcd(object());
  }

  /** A new operation request that names the cluster and the control plane. */
  public ObjectNode request() {
    return Requests.of(cluster, object());
  }

  /** Records why the next step has to wait, for the scaling conditions. */
  public void block(String reason) {
    blockers.add(reason);
  }

  /**
   * The snapshots and extensions for which a rollout waits, as lines for the condition RollingOut.
   */
  public List<String> upgradeHolds() {
    return upgradeHolds;
  }

  /** The cause of the {@link #upgradeHolds}, if programs act on it. */
  public Optional<ConditionCause> holdCause() {
    return Optional.ofNullable(holdCause);
  }

  public void setHoldCause(ConditionCause cause) {
    holdCause = cause;
  }

  public List<String> blockers() {
    return blockers;
  }
}
