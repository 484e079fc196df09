package io.clusterapi.controlplane.planning.bootstrap;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.cluster.KnownCluster;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.controlplane.planning.state.BootstrapMemory;
import io.clusterapi.controlplane.planning.state.ControlPlaneMemory;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.loop.plan.RestoreCount;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.operations.EtcdRestore;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.Optional;

/** One reconciliation of a KubeadmConfig, with its Cluster and its Machine. */
final class BootstrapScope extends PlanningScope<KubeadmConfig, BootstrapMemory> {
  /** The kubeadm command that the machine runs. */
  enum Role {
    INIT,
    JOIN_CONTROL_PLANE,
    JOIN_WORKER
  }

  private final KnownCluster cluster;
  private final Optional<MachineDesired> machine;
  private final BootstrapConditions conditions;

  BootstrapScope(
      KubeadmConfig config,
      KnownCluster cluster,
      BootstrapConditions conditions,
      ClusterSnapshot snapshot) {
    super(config, snapshot, BootstrapMemory.class, BootstrapMemory.NOTHING);
    this.cluster = cluster;
    this.machine = machine(config, snapshot);
    this.conditions = conditions;
  }

  KnownCluster cluster() {
    return cluster;
  }

  /** The Machine that refers to the configuration; empty until there is one. */
  Optional<MachineDesired> machine() {
    return machine;
  }

  BootstrapConditions conditions() {
    return conditions;
  }

  Role role() {
    if (!Metadata.labels(object()).containsKey(Labels.CONTROL_PLANE)) {
      return Role.JOIN_WORKER;
    }
    boolean first =
        controlPlane()
            .flatMap(found -> snapshot().memory(found, ControlPlaneMemory.class))
            .map(memory -> Metadata.name(object()).equals(memory.initConfig()))
            .orElse(false);
    return first || memory().initializes() ? Role.INIT : Role.JOIN_CONTROL_PLANE;
  }

  /** The control plane the configuration was made for. */
  Optional<KubeadmControlPlane> controlPlane() {
    String name = Metadata.labels(object()).get(Labels.CONTROL_PLANE_NAME);
    return snapshot().all(KubeadmControlPlane.class).stream()
        .filter(found -> Metadata.labelValue(Metadata.name(found)).equals(name))
        .findFirst();
  }

  /** Whether the cluster was initialized, as the Cluster or the control plane says. */
  boolean initialized() {
    return cluster.initialized()
        || snapshot().all(KubeadmControlPlane.class).stream()
            .anyMatch(found ->
                found.getStatus() != null
                    && found.getStatus().initialization != null
                    && Boolean.TRUE.equals(
                        found.getStatus().initialization.controlPlaneInitialized));
  }

  /** The number of the cluster's finished restores. A snapshot lacks the tokens made after it. */
  int restores() {
    return snapshot().all(KubeadmControlPlane.class).stream()
        .mapToInt(found -> RestoreCount.parse(Metadata.annotations(found).get(EtcdRestore.COUNT)))
        .max()
        .orElse(0);
  }

  /** Whether the machine has its Node. */
  boolean joined() {
    return owner(object())
        .flatMap(owner -> snapshot().view(MachineObserved.class, "Machine", owner.getName()))
        .map(seen -> !seen.getNodeName().isEmpty())
        .orElse(false);
  }

  /** Whether its Machine is deleted from the control plane of a cluster that stays. */
  boolean leavesControlPlane() {
    return !cluster.deleting()
        && machine
            .filter(found -> found.getControlPlane() && found.getMeta().getDeletedAt() != null)
            .isPresent();
  }

  /** The machine's Kubernetes version; empty while it is unknown. */
  String version() {
    Optional<PoolInstancesDesired> pool = PoolConfig.request(object(), snapshot());
    if (pool.isPresent()) {
      return pool.get().getVersion();
    }
    String annotated = Metadata.annotations(object()).get(Labels.KUBERNETES_VERSION);
    return annotated != null ? annotated : machine.map(MachineDesired::getVersion).orElse("");
  }

  /** A new operation request that names the cluster and the KubeadmConfig. */
  ObjectNode request() {
    return Requests.of(cluster, object());
  }

  private static Optional<MachineDesired> machine(KubeadmConfig config, ClusterSnapshot snapshot) {
    String name = Metadata.name(config);
    // The Machine has the same name, unless the user wrote the KubeadmConfig.
    return snapshot
        .view(MachineDesired.class, "Machine", name)
        .filter(machine -> isFor(machine, name))
        .or(() ->
            owner(config)
                .flatMap(owner -> snapshot.view(MachineDesired.class, "Machine", owner.getName())))
        .or(() ->
            Metadata.annotations(config).containsKey(Labels.KUBERNETES_VERSION)
                ? Optional.empty()
                : snapshot.views(MachineDesired.class).stream()
                    .filter(machine -> isFor(machine, name))
                    .findFirst());
  }

  /** Whether a Machine refers to the configuration of this name. */
  static boolean isFor(MachineDesired machine, String config) {
    return machine.getBootstrapRef() != null
        && machine.getBootstrapRef().getKind().equals("KubeadmConfig")
        && machine.getBootstrapRef().getName().equals(config);
  }

  /** The Machine that owns the KubeadmConfig. */
  static Optional<OwnerReference> owner(KubeadmConfig config) {
    return Metadata.controller(config).filter(owner -> owner.getKind().equals("Machine"));
  }
}
