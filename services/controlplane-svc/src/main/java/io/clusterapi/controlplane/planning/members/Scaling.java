package io.clusterapi.controlplane.planning.members;

import io.clusterapi.controlplane.planning.addons.CoreDnsSync;
import io.clusterapi.controlplane.planning.addons.KubeProxySync;
import io.clusterapi.controlplane.planning.addons.KubeadmConfigSync;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.cluster.KnownCluster;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.machines.ControlPlaneChecks;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.machines.FailureDomains;
import io.clusterapi.controlplane.planning.machines.HeldMachines;
import io.clusterapi.controlplane.planning.machines.MachineHealth;
import io.clusterapi.controlplane.planning.machines.MachineRequests;
import io.clusterapi.controlplane.planning.machines.RemediationData;
import io.clusterapi.controlplane.planning.machines.ScalingChecks;
import io.clusterapi.controlplane.planning.machines.UpToDate;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.EtcdObservation;
import io.clusterapi.controlplane.planning.state.EtcdQuorum;
import io.clusterapi.loop.plan.InPlaceUpdater;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.planning.Note;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Scales a control plane and replaces its outdated Machines, one Machine at a time. The first
 * Machine runs init, and the others join.
 */
public final class Scaling {
  private Scaling() {}

  /**
   * The purpose of an etcd observation; empty if no scaling is pending. The last observation may be
   * two hours old. Meanwhile a learner may have been left behind, and no member may join beside it.
   */
  static String purpose(ControlPlaneScope scope) {
    int existing = scope.machines().size();
    boolean wanted =
        existing > 0
            && (isOutdated(scope)
                || existing != ControlPlaneSpecs.replicas(scope.object())
                || held(scope) > 0
                || InPlaceUpdates.isUnderWay(scope));
    return wanted ? purpose(scope.object()) + InPlaceUpdates.describeEnded(scope) : "";
  }

  static String purpose(KubeadmControlPlane controlPlane) {
    return "scale for generation " + controlPlane.getMetadata().getGeneration();
  }

  private static int held(ControlPlaneScope scope) {
    return HeldMachines.find(scope).size();
  }

  private static boolean isOutdated(ControlPlaneScope scope) {
    return scope.machines().stream().anyMatch(machine -> !scope.upToDate().test(machine));
  }

  public static void plan(boolean certificatesComplete, ControlPlaneScope scope) {
    KnownCluster cluster = scope.cluster();
    // A lost control plane gets no Machine, so certificates do not matter. init() reports the
    // remedy.
    boolean lost = scope.initialized() && scope.machines().isEmpty();
    if (!cluster.infrastructureProvisioned()) {
      scope.block("waiting for the Cluster's infrastructure");
    } else if (cluster.endpoint().isEmpty()) {
      scope.block("waiting for the Cluster's controlPlaneEndpoint");
    } else if (!certificatesComplete && !lost) {
      scope.block("waiting for the cluster's certificates");
    } else if (scope.machines().isEmpty()) {
      init(scope);
    } else if (SupersededMachines.deleteFailed(scope)) {
      scope.block("a Machine that could not start must be replaced first");
    } else if (InPlaceUpdates.isUnderWay(scope)) {
      scope.block("waiting for the in-place update of a Machine");
    } else if (scope.initialized()) {
      scale(scope);
    }
  }

  private static void scale(ControlPlaneScope scope) {
    boolean outdated = isOutdated(scope);
    boolean up = wantsAnother(scope);
    if (outdated && held(scope) == 0 && ControlPlaneChecks.holdsNextStep(scope)) {
      SuccessorCheck.cancel(scope);
      scope
          .upgradeHolds()
          .add("Waiting for the WorkloadChecks to pass before the next Machine is replaced");
      return;
    }
    if (up || !outdated) {
      SuccessorCheck.cancel(scope);
    }
    if (!up && held(scope) > 0) {
      // The replacement exists. No other Machine may go before it has joined.
      ScalingChecks.blockers(Optional.empty(), Optional.ofNullable(scope.memory().etcd()), scope)
          .forEach(scope::block);
      return;
    }
    boolean down =
        !up && (outdated || scope.machines().size() > ControlPlaneSpecs.replicas(scope.object()));
    if (!up && !down) {
      if (scope.connected() && scope.replacementGate().admitsEdit()) {
        KubeProxySync.plan(scope);
        CoreDnsSync.plan(scope);
      }
      return;
    }
    Optional<EtcdObservation> etcd =
        scope.stackedEtcd() ? EtcdWatch.current(scope, purpose(scope)) : Optional.empty();
    Optional<ControlPlaneMachine> victim =
        up ? Optional.empty() : Optional.of(chooseVictim(scope.machines(), scope));
    List<String> blockers = ScalingChecks.blockers(victim, etcd, scope);
    if (!blockers.isEmpty() && up && RemediationData.isInProgress(scope)) {
      blockers = ScalingChecks.blockersOfReplacement(etcd, scope);
    }
    if (!blockers.isEmpty()) {
      blockers.forEach(scope::block);
    } else if (up) {
      if (!isSurgeNext(scope)
          || !InPlaceUpdates.planBeforeSurge(chooseVictim(scope.machines(), scope), scope)) {
        scaleUp(etcd, outdated, scope);
      }
    } else if (!outdated
        || exceedsSurge(scope)
        || !InPlaceUpdates.plan(victim.get(), etcd, scope)) {
      scaleDown(victim.get(), etcd, scope);
    }
  }

  /** Whether another Machine would serve only the rollout. No extension holds back any other. */
  private static boolean isSurgeNext(ControlPlaneScope scope) {
    return held(scope) == 0
        && scope.machines().size() >= ControlPlaneSpecs.replicas(scope.object());
  }

  private static boolean exceedsSurge(ControlPlaneScope scope) {
    return scope.machines().size()
        > (long) ControlPlaneSpecs.replicas(scope.object()) + maxSurge(scope.object());
  }

  /** Whether a Machine is missing or held, or a rollout needs a surge Machine. */
  static boolean wantsAnother(ControlPlaneScope scope) {
    int surge = Math.max(held(scope), isOutdated(scope) ? maxSurge(scope.object()) : 0);
    return scope.machines().size() < (long) ControlPlaneSpecs.replicas(scope.object()) + surge;
  }

  /**
   * Creates the first Machine. A second init is allowed only if the first has failed: no Machine or
   * host is left, and the cluster never answered. Upstream frees its init lock in the same case.
   * Machines of an earlier control plane, whose finalizer was removed, count too: two inits would
   * make two clusters behind one endpoint.
   */
  private static void init(ControlPlaneScope scope) {
    List<String> earlier = ControlPlaneMachine.ofOthers(scope.object(), scope.snapshot());
    if (!earlier.isEmpty()) {
      scope.block(
          "Machines of the Cluster's previous control plane still exist: "
              + String.join(", ", earlier));
      return;
    }
    if (scope.initialized()) {
      scope.block(
          "all Machines of the initialized control plane are gone, and its etcd "
              + "with them; restore a snapshot with an EtcdRestore, or "
              + "delete the Cluster and create it again");
      return;
    }
    // kubeadm init writes all of these.
    scope.remember(
        scope
            .memory()
            .withConfigMapSynced(KubeadmConfigSync.hash(scope.object()))
            .withKubeProxySynced(KubeProxySync.hash(scope.object()))
            .withCoreDnsSynced(CoreDnsSync.hash(scope.object())));
    MachineRequests.create(
        true,
        failureDomain(scope),
        new Note(
            ControlPlaneReason.Initializing, "the first Machine initializes the control plane"),
        scope);
  }

  private static void scaleUp(
      Optional<EtcdObservation> etcd, boolean rollout, ControlPlaneScope scope) {
    Optional<String> blocker =
        etcd.flatMap(known -> EtcdQuorum.blocksAdding(known, scope.healthyEtcdNodes()));
    if (blocker.isEmpty()) {
      blocker = KubeadmConfigSync.plan(scope);
    }
    if (blocker.isPresent()) {
      scope.block(blocker.get());
      return;
    }
    MachineRequests.create(false, failureDomain(scope), whyAnother(rollout, scope), scope);
  }

  private static Note whyAnother(boolean rollout, ControlPlaneScope scope) {
    if (held(scope) > 0) {
      return Note.of(
          ControlPlaneReason.ScalingUp,
          "creating a replacement for a Machine that is marked for deletion; the cluster needs"
              + " that Machine until it is replaced");
    }
    return rollout
        ? Note.of(
            ControlPlaneReason.RollingOut,
            "adding an up-to-date Machine before removing an outdated one")
        : Note.of(
            ControlPlaneReason.ScalingUp,
            "%d of %d Machines exist",
            scope.machines().size(),
            ControlPlaneSpecs.replicas(scope.object()));
  }

  private static void scaleDown(
      ControlPlaneMachine victim, Optional<EtcdObservation> etcd, ControlPlaneScope scope) {
    Optional<String> unsafe =
        etcd.flatMap(known ->
                EtcdQuorum.blocksRemoving(known, scope.healthyEtcdNodes(), victim.nodeName()))
            .or(() -> SuccessorCheck.plan(victim, ControlPlaneReason.RollingOut, scope));
    if (unsafe.isPresent()) {
      scope.block(unsafe.get());
      return;
    }
    if (!EtcdLeadership.ensureMovedOff(victim, etcd, false, scope)) {
      scope.block(
          scope
              .operation(EtcdLeadership.MOVE, victim.uid())
              .describe("moving etcd leadership off " + victim.nodeName()));
      return;
    }
    MachineRequests.delete(
        victim,
        scope.upToDate().test(victim)
            ? Note.of(
                ControlPlaneReason.ScalingDown,
                "%d Machines exist, %d desired",
                scope.machines().size(),
                ControlPlaneSpecs.replicas(scope.object()))
            : Note.of(
                ControlPlaneReason.RollingOut,
                "it is outdated: %s",
                String.join("; ", scope.upToDate().differences().get(victim.name()))),
        scope);
  }

  /** Chooses the Machine to delete, in upstream's order. */
  public static ControlPlaneMachine chooseVictim(
      List<ControlPlaneMachine> machines, ControlPlaneScope scope) {
    // A held control plane that only shrinks prefers the Machines that it will replace anyway.
    UpToDate upToDate = isOutdated(scope) ? scope.upToDate() : scope.declared();
    List<Predicate<ControlPlaneMachine>> preferences =
        List.of(
            machine -> !upToDate.test(machine) && machine.hasAnnotation(Labels.DELETE_MACHINE),
            machine -> machine.hasAnnotation(Labels.DELETE_MACHINE),
            machine ->
                !upToDate.test(machine)
                    && (!scope.serves(machine)
                        || Conditions.isFalse(scope.health(machine), MachineHealth.ETCD_MEMBER)),
            machine -> !upToDate.test(machine) && ControlPlaneChecks.isSuspect(machine, scope),
            // An extension that holds back other Machines must not delay a renewal or a rotation.
            machine -> InPlaceUpdater.exists(scope.snapshot()) && upToDate.needsNewHost(machine),
            machine -> !upToDate.test(machine),
            _ -> true);
    for (Predicate<ControlPlaneMachine> preference : preferences) {
      List<ControlPlaneMachine> candidates = machines.stream().filter(preference).toList();
      if (!candidates.isEmpty()) {
        return FailureDomains.mostCrowded(scope.cluster().failureDomains(), candidates, machines);
      }
    }
    throw new IllegalStateException("a control plane without Machines cannot shrink");
  }

  public static String failureDomain(ControlPlaneScope scope) {
    return FailureDomains.forNext(
        scope.cluster().failureDomains(), scope.machines(), scope.upToDate()::test);
  }

  private static int maxSurge(KubeadmControlPlane controlPlane) {
    var rollout = controlPlane.getSpec().rollout;
    var update =
        rollout == null || rollout.strategy == null ? null : rollout.strategy.rollingUpdate;
    // The string "0" means the same as the number.
    boolean none =
        update != null
            && update.maxSurge != null
            && String.valueOf(update.maxSurge.getValue()).equals("0");
    return none ? 0 : 1;
  }
}
