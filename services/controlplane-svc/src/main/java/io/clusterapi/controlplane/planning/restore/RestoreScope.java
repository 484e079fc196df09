package io.clusterapi.controlplane.planning.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.bootstrap.RestoreScript;
import io.clusterapi.controlplane.planning.cluster.KnownCluster;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.controlplane.planning.machines.ReplacementGate;
import io.clusterapi.controlplane.planning.snapshot.EtcdSnapshots;
import io.clusterapi.controlplane.planning.snapshot.UpgradeSnapshots;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.ControlPlaneMemory;
import io.clusterapi.controlplane.planning.state.MachineAdoption;
import io.clusterapi.controlplane.planning.state.RestoreMemory;
import io.clusterapi.controlplane.planning.state.RestoreMemory.Phase;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Obstacles;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.order.Order;
import io.clusterapi.model.order.Orders;
import io.clusterapi.planning.Note;
import io.clusterapi.rollout.PublishedFacts;
import java.util.List;
import java.util.Optional;

/** One reconciliation of an EtcdRestore, with its Cluster and that Cluster's control plane. */
final class RestoreScope extends PlanningScope<EtcdRestore, RestoreMemory> {
  RestoreScope(EtcdRestore restore, ClusterSnapshot snapshot) {
    super(restore, snapshot, RestoreMemory.class, RestoreMemory.NOTHING);
  }

  Order order() {
    return new Order(object(), object().getSpec().clusterName, object().getSpec().clusterUID);
  }

  /** Whether the life cycle of orders lets the checks go on. Otherwise it reports why not. */
  boolean isAdmitted() {
    Optional<Order.Objection> objection = order().check(KnownCluster.findTarget(snapshot()), now());
    if (objection.isEmpty()) {
      if (Orders.reportsHold(object().getStatus())) {
        enter(Phase.Checking, "The EtcdRestore is no longer on hold");
      }
    } else if (objection.get().isFinal()) {
      fail(objection.get().progress());
    } else {
      operations().forEach(Operation::forget);
      objection.get().until().ifPresent(this::wakeAt);
      report(objection.get().progress());
    }
    return objection.isEmpty();
  }

  Optional<KubeadmControlPlane> findControlPlane() {
    return MachineAdoption.findControlPlane(snapshot());
  }

  /** Exists once {@link RestoreChecks#findLostTarget} has found nothing. */
  KubeadmControlPlane controlPlane() {
    return findControlPlane().orElseThrow();
  }

  /** Exists once {@link RestoreChecks#findLostTarget} has found nothing. */
  KnownCluster cluster() {
    return KnownCluster.of(snapshot()).orElseThrow();
  }

  boolean isConnected() {
    return KnownCluster.observed(WorkloadObserved.class, snapshot())
        .filter(WorkloadObserved::getConnected)
        .isPresent();
  }

  boolean waives(String check) {
    return object().getSpec().waive != null && object().getSpec().waive.contains(check);
  }

  /** During the checks: whether an earlier restore has begun to replace the control plane. */
  boolean takesOver() {
    return Restores.findRunning(cluster(), snapshot()).isPresent();
  }

  ControlPlaneMemory controlPlaneMemory() {
    return snapshot()
        .memory(controlPlane(), ControlPlaneMemory.class)
        .orElse(ControlPlaneMemory.NOTHING);
  }

  /** The control plane as the new Machine will get it. */
  KubeadmControlPlane specToBoot() {
    ReplacementGate replacementGate =
        new ReplacementGate(
            controlPlane(),
            cluster(),
            controlPlaneMemory(),
            machines(),
            () -> UpgradeSnapshots.isMissing(controlPlane(), cluster(), snapshot()),
            snapshot());
    return memory().phase() == Phase.Checking
        ? replacementGate.specToBoot(object(), snapshot())
        : replacementGate.permitted();
  }

  Obstacles obstacles() {
    return Obstacles.of(
        PublishedFacts.of(Metadata.annotations(controlPlane())),
        snapshot(),
        object(),
        controlPlane());
  }

  List<ControlPlaneMachine> machines() {
    return ControlPlaneMachine.all(controlPlane(), controlPlaneMemory(), snapshot());
  }

  /** Names of the control-plane Machines that the control plane does not own. */
  List<String> unownedMachines() {
    List<String> owned = machines().stream().map(ControlPlaneMachine::name).toList();
    return snapshot().views(MachineDesired.class).stream()
        .filter(MachineDesired::getControlPlane)
        .map(machine -> machine.getMeta().getName())
        .filter(name -> !owned.contains(name))
        .toList();
  }

  /** The EtcdSnapshot, if it is complete. The restore finds out itself whether it can be read. */
  Optional<EtcdSnapshot> findSource() {
    return snapshot()
        .named(EtcdSnapshot.class, object().getSpec().snapshotName)
        .filter(EtcdSnapshots::isVerified);
  }

  /** Empty while the node would have no copy to download. */
  Optional<RestoreScript> findScript() {
    return Optional.ofNullable(memory().copy())
        .flatMap(copy -> Restores.findScript(object(), copy, snapshot()));
  }

  ObjectNode request() {
    return Requests.of(cluster(), object());
  }

  /** Begins the next phase, and drops the operations of the last. */
  void enter(Phase phase, String message) {
    operations().forEach(Operation::forget);
    remember(memory().withPhase(phase).withSince(now().toEpochMilli()));
    because(new Note(phase, message));
    reportWaiting(message);
  }

  void end(Phase phase, Progress outcome) {
    enter(phase, outcome.message());
    report(outcome);
  }

  void reportWaiting(String message) {
    report(Progress.reconciling(memory().phase().name(), message));
  }

  void report(Progress progress) {
    progress.writeTo(object().getStatus(), object(), now());
  }

  /** Begins or continues an operation, and reports it. Returns whether it has succeeded. */
  boolean run(Operation operation, ObjectNode request, String act) {
    switch (operation.progress()) {
      case NOT_BEGUN -> {
        operation.begin(request.toString(), new Note(memory().phase(), act));
        reportWaiting(act);
      }
      case UNDER_WAY -> reportWaiting(operation.describe(act));
      case FAILED -> {
        OperationState.Problem problem =
            operation.state().flatMap(OperationState::problem).orElseThrow();
        fail(Progress.stalled(problem.reason(), problem.message()));
      }
      case SUCCEEDED -> {
        return true;
      }
    }
    return false;
  }

  /**
   * Refuses a restore that has deleted nothing. Any other keeps its hold, and waits for a person.
   */
  void fail(Progress problem) {
    if (memory().phase() == Phase.Checking) {
      end(
          Phase.Refused,
          Progress.stalled(
              problem.reason(),
              problem.message() + ". Nothing was deleted, and this EtcdRestore will not run"));
    } else {
      because(new Note(memory().phase(), problem.message()));
      report(
          Progress.stalled(
              problem.reason(), problem.message() + ". To try again, create a new EtcdRestore"));
    }
  }
}
