package io.clusterapi.controlplane.planning.state;

import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.cluster.Versions;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.Owner;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.semver4j.Semver;

/**
 * A control plane adopts the control-plane Machines of its Cluster that have no controller: a user
 * declared them, or they lost their owner in a backup. It lists them in its {@code MachineReports},
 * and machine-svc makes it their owner. Until then it changes neither Machines nor etcd, because
 * their members would look like strays.
 *
 * @param machines the Machines without a controller
 * @param refusals why some Machines cannot be adopted; then no Machine is adopted
 */
public record MachineAdoption(List<MachineDesired> machines, List<String> refusals) {
  public static MachineAdoption of(
      KubeadmControlPlane controlPlane, boolean initialized, ClusterSnapshot snapshot) {
    boolean responsible =
        !Metadata.isDeleting(controlPlane) && isReferredTo(controlPlane, snapshot);
    List<MachineDesired> machines =
        ControlPlaneIndexes.machines(snapshot).stream()
            .filter(machine -> responsible && machine.getControlPlane())
            .filter(
                machine -> machine.getMeta().getOwners().stream().noneMatch(Owner::getController))
            .filter(machine -> initialized || hasBegun(machine, snapshot))
            .sorted(Comparator.comparing(machine -> machine.getMeta().getName()))
            .toList();
    return new MachineAdoption(
        machines,
        machines.stream()
            .flatMap(machine -> refusal(machine, controlPlane.getSpec().version).stream())
            .toList());
  }

  /** Whether the Cluster names this control plane, and no successor of it. */
  public static boolean isReferredTo(KubeadmControlPlane controlPlane, ClusterSnapshot snapshot) {
    return snapshot
        .view(ClusterDesired.class)
        .map(ClusterDesired::getControlPlaneRef)
        .filter(reference -> reference.getName().equals(Metadata.name(controlPlane)))
        .isPresent();
  }

  public boolean isDone() {
    return machines.isEmpty();
  }

  /** The Machines that machine-svc is to hand over. */
  public List<MachineDesired> claimed() {
    return refusals.isEmpty() ? machines : List.of();
  }

  /** A Machine that waits to join must not keep the control plane from initializing the cluster. */
  private static boolean hasBegun(MachineDesired machine, ClusterSnapshot snapshot) {
    return !machine.getDataSecretName().isEmpty()
        || machine.getMeta().getAnnotations().containsKey(Labels.KCP_HOOK)
        || Optional.ofNullable(machine.getBootstrapRef())
            .flatMap(reference -> snapshot.named(KubeadmConfig.class, reference.getName()))
            .filter(config -> BootstrapMemory.isChosen(config, snapshot))
            .isPresent();
  }

  private static Optional<String> refusal(MachineDesired machine, String version) {
    String name = machine.getMeta().getName();
    Reference config = machine.getBootstrapRef();
    if (config == null || !config.getKind().equals("KubeadmConfig")) {
      return Optional.of(
          ("Machine %s: spec.bootstrap.configRef: expected a KubeadmConfig, found %s; set this"
                  + " field to a KubeadmConfig, or delete the Machine")
              .formatted(name, config == null ? "none" : config.getKind()));
    }
    Semver ours = Versions.of(version);
    Semver theirs = Versions.of(machine.getVersion());
    if (ours.getMajor() != theirs.getMajor() || Math.abs(ours.getMinor() - theirs.getMinor()) > 1) {
      return Optional.of(
          ("Machine %s: spec.version: expected a version within one minor version of the control"
                  + " plane's %s, found %s; set the version of both the Machine and the control plane to the"
                  + " version that the Machine runs")
              .formatted(
                  name, version, machine.getVersion().isEmpty() ? "none" : machine.getVersion()));
    }
    return Optional.empty();
  }

  /** The KubeadmControlPlane that the Cluster refers to. */
  public static Optional<KubeadmControlPlane> findControlPlane(ClusterSnapshot snapshot) {
    return snapshot.all(KubeadmControlPlane.class).stream()
        .filter(found -> isReferredTo(found, snapshot))
        .findFirst();
  }
}
