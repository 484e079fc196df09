package io.clusterapi.controlplane.planning.bootstrap;

import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.planning.Note;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Adopts the KubeadmConfigs that users wrote for single Machines and for MachinePools. */
public final class ConfigAdoption implements ClusterPlanner {
  static final String TEMPLATE = "machine.cluster.x-k8s.io/bootstrap-template";

  /**
   * The plan reads all Machines, so Machines from a template and their clones do not affect it. The
   * command that asks for a clone adopts a KubeadmConfig that has the clone's name.
   */
  @Override
  public boolean isAffectedBy(Object change) {
    if (change instanceof MachineDesired machine) {
      return !machine.getMeta().getAnnotations().containsKey(TEMPLATE);
    }
    if (change instanceof KubeadmConfig config) {
      return !Metadata.labels(config).containsKey(Labels.CLUSTER)
          || !Metadata.annotations(config).containsKey(Labels.CLONED_FROM_NAME);
    }
    return change instanceof ClusterDesired || change instanceof PoolInstancesDesired;
  }

  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    if (snapshot.key().isShared() || snapshot.view(ClusterDesired.class).isEmpty()) {
      return List.of();
    }
    List<Effect> effects = new ArrayList<>();
    for (MachineDesired machine : snapshot.views(MachineDesired.class)) {
      adopt(machine.getBootstrapRef(), machine.getMeta(), snapshot).ifPresent(effects::add);
    }
    for (PoolInstancesDesired pool : snapshot.views(PoolInstancesDesired.class)) {
      for (String name : PoolConfig.names(pool)) {
        adopt(name, pool.getMeta().getKind(), pool.getMeta().getName(), snapshot)
            .ifPresent(effects::add);
      }
    }
    return Collections.unmodifiableList(effects);
  }

  private static Optional<Effect> adopt(Reference reference, Meta user, ClusterSnapshot snapshot) {
    return reference == null || !reference.getKind().equals("KubeadmConfig")
        ? Optional.empty()
        : adopt(reference.getName(), user.getKind(), user.getName(), snapshot);
  }

  /** Empty unless a KubeadmConfig of this name belongs to no cluster. */
  static Optional<Effect> adopt(
      String name, String userKind, String userName, ClusterSnapshot snapshot) {
    if (snapshot.named(KubeadmConfig.class, name).isPresent()) {
      return Optional.empty();
    }
    return snapshot
        .sharedNamed(KubeadmConfig.class, name)
        .map(found -> {
          KubeadmConfig next = Mapper.copy(found, KubeadmConfig.class);
          Metadata.setLabel(next, Labels.CLUSTER, snapshot.cluster());
          return new Effect.Update(
              next,
              Note.of(
                  ControlPlaneReason.Adopted,
                  "%s %s refers to this KubeadmConfig",
                  userKind,
                  userName));
        });
  }
}
