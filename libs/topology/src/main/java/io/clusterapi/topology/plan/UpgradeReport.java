package io.clusterapi.topology.plan;

import io.clusterapi.topology.plan.UpgradeSteps.ControlPlaneState;
import io.clusterapi.topology.plan.UpgradeSteps.ControlPlaneStep;
import io.clusterapi.topology.plan.UpgradeSteps.Step;
import io.clusterapi.topology.plan.UpgradeSteps.WorkersState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The reason and message of the condition TopologyReconciled in an upgrade, in upstream's words.
 */
record UpgradeReport(
    String target,
    String controlPlaneKind,
    ControlPlaneStep controlPlane,
    List<WorkersFacts> workers,
    Map<String, Step> steps,
    UpgradePlans plans) {
  private static final int MAX_NAMES = 3;

  /** Empty if no upgrade is under way. */
  String reason() {
    if (controlPlane.state() == ControlPlaneState.UP_TO_DATE
        && steps.values().stream().allMatch(step -> step.state() == WorkersState.UP_TO_DATE)) {
      return "";
    }
    boolean onlyDeferred =
        !names(WorkersState.DEFERRED).isEmpty()
            && !controlPlane.state().isMoving()
            && upgrading().isEmpty()
            && names(WorkersState.PENDING).isEmpty();
    return onlyDeferred ? "MachineDeploymentsUpgradeDeferred" : "ClusterUpgrading";
  }

  /** Empty if no upgrade is under way. */
  String message() {
    if (reason().isEmpty()) {
      return "";
    }
    String version = controlPlane.version();
    List<String> lines = new ArrayList<>(List.of("Cluster is upgrading to " + target));
    if (controlPlane.state().isMoving()) {
      lines.add(
          controlPlaneKind
              + " upgrading to version "
              + version
              + laterVersions(plans.controlPlane()));
    } else if (!plans.controlPlane().isEmpty()) {
      lines.add(
          controlPlaneKind
              + " pending upgrade to version "
              + String.join(", ", plans.controlPlane()));
    }
    addLine(lines, upgrading(), "upgrading to version " + version + laterVersions(plans.workers()));
    addLine(
        lines,
        names(WorkersState.PENDING),
        "pending upgrade to version " + String.join(", ", plans.workers()));
    addLine(
        lines,
        names(WorkersState.DEFERRED),
        "upgrade to version "
            + version
            + " deferred using defer-upgrade or hold-upgrade-sequence annotations");
    addLine(
        lines,
        names(WorkersState.CREATION_DEFERRED),
        "creation deferred while control plane upgrade is in progress");
    return String.join("\n  * ", lines);
  }

  /** A deferred MachineDeployment may still be finishing an earlier step. */
  private List<String> upgrading() {
    return names(entry -> entry.upgrading() || stateOf(entry) == WorkersState.STARTING_STEP);
  }

  private List<String> names(WorkersState state) {
    return names(entry -> stateOf(entry) == state);
  }

  private List<String> names(Predicate<WorkersFacts> filter) {
    return workers.stream()
        .filter(filter)
        .map(entry -> entry.exists() ? entry.name() : entry.topologyName())
        .sorted()
        .toList();
  }

  private WorkersState stateOf(WorkersFacts entry) {
    return steps.get(entry.topologyName()).state();
  }

  private String laterVersions(List<String> plan) {
    List<String> later =
        plan.stream().filter(version -> !version.equals(controlPlane.version())).toList();
    return later.isEmpty() ? "" : " (" + String.join(", ", later) + " pending)";
  }

  private static void addLine(List<String> lines, List<String> names, String predicate) {
    if (!names.isEmpty()) {
      lines.add(
          (names.size() == 1 ? "MachineDeployment " : "MachineDeployments ")
              + String.join(", ", names.subList(0, Math.min(MAX_NAMES, names.size())))
              + (names.size() > MAX_NAMES
                  ? ", ... (" + (names.size() - MAX_NAMES) + " more) "
                  : " ")
              + predicate);
    }
  }
}
