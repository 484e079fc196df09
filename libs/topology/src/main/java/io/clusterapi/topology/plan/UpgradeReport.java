package io.clusterapi.topology.plan;

import io.clusterapi.model.core.WorkerKind;
import io.clusterapi.topology.plan.UpgradeSteps.ControlPlaneState;
import io.clusterapi.topology.plan.UpgradeSteps.ControlPlaneStep;
import io.clusterapi.topology.plan.UpgradeSteps.Step;
import io.clusterapi.topology.plan.UpgradeSteps.WorkersState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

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
        !entries(WorkersState.DEFERRED).isEmpty()
            && !controlPlane.state().isMoving()
            && upgrading().isEmpty()
            && entries(WorkersState.PENDING).isEmpty();
    return onlyDeferred
        ? entries(WorkersState.DEFERRED).getFirst().kind().kind() + "sUpgradeDeferred"
        : "ClusterUpgrading";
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
    addLines(
        lines, upgrading(), "upgrading to version " + version + laterVersions(plans.workers()));
    addLines(
        lines,
        entries(WorkersState.PENDING),
        "pending upgrade to version " + String.join(", ", plans.workers()));
    addLines(
        lines,
        entries(WorkersState.DEFERRED),
        "upgrade to version "
            + version
            + " deferred using defer-upgrade or hold-upgrade-sequence annotations");
    addLines(
        lines,
        entries(WorkersState.CREATION_DEFERRED),
        "creation deferred while control plane upgrade is in progress");
    return String.join("\n  * ", lines);
  }

  /** A deferred entry may still be finishing an earlier step. */
  private List<WorkersFacts> upgrading() {
    return workers.stream()
        .filter(entry -> entry.upgrading() || stateOf(entry) == WorkersState.STARTING_STEP)
        .toList();
  }

  private List<WorkersFacts> entries(WorkersState state) {
    return workers.stream().filter(entry -> stateOf(entry) == state).toList();
  }

  private WorkersState stateOf(WorkersFacts entry) {
    return steps.get(entry.key()).state();
  }

  private String laterVersions(List<String> plan) {
    List<String> later =
        plan.stream().filter(version -> !version.equals(controlPlane.version())).toList();
    return later.isEmpty() ? "" : " (" + String.join(", ", later) + " pending)";
  }

  private static void addLines(List<String> lines, List<WorkersFacts> entries, String predicate) {
    for (WorkerKind kind : WorkerKind.values()) {
      List<String> names =
          entries.stream()
              .filter(entry -> entry.kind() == kind)
              .map(entry -> entry.exists() ? entry.name() : entry.topologyName())
              .sorted()
              .toList();
      addLine(lines, kind.kind(), names, predicate);
    }
  }

  private static void addLine(
      List<String> lines, String kind, List<String> names, String predicate) {
    if (!names.isEmpty()) {
      lines.add(
          kind
              + (names.size() == 1 ? " " : "s ")
              + String.join(", ", names.subList(0, Math.min(MAX_NAMES, names.size())))
              + (names.size() > MAX_NAMES
                  ? ", ... (" + (names.size() - MAX_NAMES) + " more) "
                  : " ")
              + predicate);
    }
  }
}
