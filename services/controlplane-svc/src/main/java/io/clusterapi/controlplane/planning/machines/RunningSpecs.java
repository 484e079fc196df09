package io.clusterapi.controlplane.planning.machines;

import io.clusterapi.controlplane.planning.cluster.MachineConfigs;
import io.clusterapi.controlplane.planning.cluster.Versions;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.RunningSpec;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Keeps the {@link RunningSpec} in step with the Machines. */
final class RunningSpecs {
  private RunningSpecs() {}

  /**
   * The spec of the newest Machine that has joined. A spec whose Machine never joins has not run.
   *
   * @param stored null for a new control plane, and after an upgrade from release 0.4
   */
  static RunningSpec observe(
      KubeadmControlPlane controlPlane,
      List<ControlPlaneMachine> machines,
      UpToDate declared,
      RunningSpec stored) {
    Optional<ControlPlaneMachine> model =
        findModel(machines).filter(found -> stored == null || !found.nodeName().isEmpty());
    if (model.isEmpty()) {
      return stored == null ? RunningSpec.asDeclared(controlPlane) : stored;
    }
    ControlPlaneMachine machine = model.get();
    return new RunningSpec(
        machine.version(),
        UpToDate.template(machine)
            .map(template -> template.substring(template.indexOf('/') + 1))
            .orElse(RunningSpec.asDeclared(controlPlane).template()),
        Mapper.valueToTree(findConfig(machine, controlPlane, declared, stored)));
  }

  /**
   * A Machine proves either initConfiguration or joinConfiguration. A restore needs the first,
   * which no rollout tries. So an edit of it counts only together with a rollout that has worked.
   */
  private static KubeadmConfigSpec findConfig(
      ControlPlaneMachine machine,
      KubeadmControlPlane controlPlane,
      UpToDate declared,
      RunningSpec stored) {
    KubeadmConfigSpec wanted = MachineConfigs.copy(controlPlane.getSpec().kubeadmConfigSpec);
    KubeadmConfigSpec before =
        stored == null || stored.config() == null
            ? wanted
            : Mapper.value(stored.config(), KubeadmConfigSpec.class);
    KubeadmConfigSpec own = machine.config().map(KubeadmConfig::getSpec).orElse(null);
    if (own == null) {
      return before;
    }
    boolean first = MachineConfigs.canInitialize(own);
    if (declared.only(UpToDate.OTHER_CONFIG::equals).test(machine)) {
      if (!first
          && stored != null
          && stored.version().equals(machine.version())
          && differsOnlyInInit(before, wanted)) {
        wanted.initConfiguration = before.initConfiguration;
      }
      return wanted;
    }
    KubeadmConfigSpec config = MachineConfigs.copy(own);
    if (!first) {
      config.initConfiguration = before.initConfiguration;
    }
    if (config.joinConfiguration == null) {
      config.joinConfiguration = before.joinConfiguration;
    } else {
      // An adopted Machine has a used token there.
      config.joinConfiguration.discovery =
          MachineConfigs.joinSpec(wanted).joinConfiguration.discovery;
    }
    return config;
  }

  /** False if the earlier configuration could only join, so that a user can add the other half. */
  private static boolean differsOnlyInInit(KubeadmConfigSpec before, KubeadmConfigSpec wanted) {
    return MachineConfigs.canInitialize(before)
        && UpToDate.comparable(MachineConfigs.joinSpec(before))
            .equals(UpToDate.comparable(MachineConfigs.joinSpec(wanted)));
  }

  private static Optional<ControlPlaneMachine> findModel(List<ControlPlaneMachine> machines) {
    return machines.stream()
        .filter(machine -> !machine.version().isEmpty())
        .max(
            Comparator.comparing((ControlPlaneMachine machine) -> !machine.nodeName().isEmpty())
                .thenComparing(machine -> !machine.deleting())
                .thenComparing(machine -> Versions.of(machine.version()))
                .thenComparing(UpToDate::requestedAt)
                .thenComparing(machine ->
                    machine
                        .config()
                        .filter(config -> !MachineConfigs.canInitialize(config.getSpec()))
                        .isPresent()));
  }
}
