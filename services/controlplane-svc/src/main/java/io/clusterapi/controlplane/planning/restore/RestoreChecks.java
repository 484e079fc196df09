package io.clusterapi.controlplane.planning.restore;

import io.clusterapi.certificates.PkiException;
import io.clusterapi.controlplane.bootstrap.BootstrapData;
import io.clusterapi.controlplane.bootstrap.BootstrapException;
import io.clusterapi.controlplane.planning.certificates.Certificates;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.cluster.KnownCluster;
import io.clusterapi.controlplane.planning.cluster.MachineConfigs;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.cluster.StoredSecrets;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.operations.EtcdRestoreSpec;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.planning.Activity;
import java.util.Optional;

/** The reasons to refuse a restore that need no look into the store. */
final class RestoreChecks {
  private RestoreChecks() {}

  /** Why the restore has nothing to work on, at any step. */
  static Optional<Progress> findLostTarget(RestoreScope scope) {
    EtcdRestoreSpec spec = scope.object().getSpec();
    Optional<Progress> loss = scope.order().findLoss(KnownCluster.findTarget(scope.snapshot()));
    if (loss.isPresent()) {
      return loss;
    }
    if (scope.findControlPlane().filter(found -> !Metadata.isDeleting(found)).isEmpty()) {
      return problem(
          "NotSupported",
          "spec.clusterName: Cluster "
              + spec.clusterName
              + " has no KubeadmControlPlane, or its KubeadmControlPlane is being deleted");
    }
    return Restores.findRunning(scope.cluster(), scope.snapshot())
        .filter(running -> Restores.BY_AGE.compare(running, scope.object()) > 0)
        .flatMap(newer ->
            problem(
                "Superseded",
                "The newer EtcdRestore " + Metadata.name(newer) + " has superseded this one"));
  }

  /** Why the restore must not begin. */
  static Optional<Progress> findObstacle(RestoreScope scope) {
    KubeadmControlPlane controlPlane = scope.controlPlane();
    String subject = "KubeadmControlPlane " + Metadata.name(controlPlane);
    if (Metadata.isDeleting(scope.object())) {
      return problem("Cancelled", "The EtcdRestore is being deleted");
    }
    Optional<Progress> repeat =
        scope.order().findRepeat(scope.controlPlaneMemory().restores(), "AlreadyRestored");
    if (repeat.isPresent()) {
      return repeat;
    }
    if (!scope.obstacles().admit(Activity.Restore)) {
      return problem(
          "Paused",
          "The Cluster, its control plane or the EtcdRestore is paused; resume the paused object first");
    }
    if (ControlPlaneSpecs.externalEtcd(controlPlane)) {
      return problem(
          "NotSupported",
          subject
              + " uses an external etcd, which an EtcdRestore cannot restore; use etcd's own tools");
    }
    if (!MachineConfigs.canInitialize(controlPlane.getSpec().kubeadmConfigSpec)) {
      return problem(
          "NotSupported",
          subject
              + " has no configuration for kubeadm init, which a restore needs; add"
              + " spec.kubeadmConfigSpec.initConfiguration");
    }
    if (!scope.unownedMachines().isEmpty()) {
      return problem(
          "UnownedMachines",
          "%s does not own the control-plane Machines %s; delete them first"
              .formatted(subject, String.join(", ", scope.unownedMachines())));
    }
    return Optional.empty();
  }

  /** Protection guards living hosts. It does not keep a lost control plane from coming back. */
  static Optional<Progress> findProtection(RestoreScope scope) {
    boolean guarded =
        scope
            .snapshot()
            .view(ClusterDesired.class)
            .filter(cluster -> Protection.isOn(cluster.getMeta().getAnnotations()))
            .isPresent();
    if (!guarded || scope.takesOver() || ControlPlaneMachine.haveNoHost(scope.machines())) {
      return Optional.empty();
    }
    return problem(
        "Protected",
        ("Cluster %s is protected, and a restore would delete its control-plane"
                + " instances. Remove its"
                + " annotation %s, restore again, and then put the annotation back")
            .formatted(scope.cluster().name(), Protection.ANNOTATION));
  }

  /** Renders the new Machine's data on trial, since a Secret that it needs may be gone. */
  static Optional<Progress> findUnusableSpec(RestoreScope scope) {
    KubeadmControlPlane booted = scope.specToBoot();
    String version = booted.getSpec().version;
    try {
      BootstrapData.init(
          new BootstrapData.Input(
              MachineConfigs.initSpec(booted),
              scope.cluster().summary(),
              version,
              version,
              Certificates.read(scope.cluster().name(), scope.snapshot()),
              (secret, key) -> StoredSecrets.secretValue(scope.snapshot(), secret, key)),
          scope.findScript());
      return Optional.empty();
    } catch (BootstrapException | PkiException e) {
      return problem(
          "BootstrapDataInvalid",
          "The restored control plane's new Machine would not be able to boot: "
              + e.getMessage()
              + NewMachineChecks.describeUnusedEdit(scope));
    }
  }

  private static Optional<Progress> problem(String reason, String message) {
    return Optional.of(Progress.stalled(reason, message));
  }
}
