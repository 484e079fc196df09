package io.clusterapi.e2e.gitops;

import static io.clusterapi.e2e.gitops.Health.FAILED;
import static io.clusterapi.e2e.gitops.Health.HELD;
import static io.clusterapi.e2e.gitops.Health.IN_PROGRESS;

import io.clusterapi.cluster.planning.addon.AddonReason;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.OperationKinds;
import io.clusterapi.rollout.RolloutWait;
import io.clusterapi.waiting.ReasonCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The source of deploy/kubernetes/gitops. The first row that matches wins; else an object is ready.
 */
final class HealthTable {
  /**
   * @param message a Lua expression; Flux shows none
   */
  record Row(Health health, String lua, String cel, String message) {}

  private static final String TOPOLOGY = "TopologyReconciled";

  static final Row DELETING =
      new Row(
          IN_PROGRESS,
          "obj.metadata.deletionTimestamp ~= nil",
          "has(metadata.deletionTimestamp)",
          "'Being deleted'");
  private static final Row UNOBSERVED =
      new Row(
          IN_PROGRESS,
          "status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil",
          "!has(status.observedGeneration) || !has(s.conditions)",
          "'Waiting for the controller'");

  /** A MachineDeployment's spec.paused stops only its rollouts, and sets no condition. */
  private static final Row PAUSED =
      new Row(
          HELD,
          "get('Available').status == 'True' and (get('Paused').status == 'True' or (obj.spec or {}).paused)",
          exists("Available", "c.status == 'True'")
              + " && ("
              + exists("Paused", "c.status == 'True'")
              + " || has(spec.paused) && spec.paused)",
          "'Paused'");

  private static final Row TOPOLOGY_UNOBSERVED =
      new Row(
          IN_PROGRESS,
          "(get('TopologyReconciled').observedGeneration or obj.metadata.generation) ~= obj.metadata.generation",
          exists(TOPOLOGY, "c.observedGeneration != metadata.generation"),
          "'Waiting for the topology'");

  /** For kinds that may report no observedGeneration. Flux compares the generations itself. */
  private static final Row OUTDATED =
      new Row(
          IN_PROGRESS,
          "(status.observedGeneration or obj.metadata.generation) ~= obj.metadata.generation",
          "",
          "'Waiting for the controller'");

  private static final Row UNREPORTED =
      new Row(
          IN_PROGRESS,
          "(status.v1beta2 or status).conditions == nil",
          "!has(s.conditions)",
          "'Waiting for the controller'");

  private static final Row MACHINES_UNHEALTHY =
      new Row(
          IN_PROGRESS,
          "(status.currentHealthy or 0) < (status.expectedMachines or 0)",
          "has(status.expectedMachines) && (has(status.currentHealthy) ? status.currentHealthy : 0) < status.expectedMachines",
          "'Waiting for healthy Machines'");

  /** The infrastructure kinds of the built-in flavors. */
  static final Set<String> INFRASTRUCTURE =
      Set.of(
          "AWSCluster",
          "AWSMachinePool",
          "AzureASOManagedCluster",
          "AzureASOManagedControlPlane",
          "AzureASOManagedMachinePool",
          "AzureCluster",
          "AzureMachinePool",
          "DevCluster",
          "MaasCluster",
          "VSphereCluster");

  private HealthTable() {}

  static List<Kind> kinds() {
    return Kinds.all().stream().filter(kind -> !rows(kind.kind()).isEmpty()).toList();
  }

  static List<Row> rows(String kind) {
    if (INFRASTRUCTURE.contains(kind)) {
      return List.of(DELETING, OUTDATED, UNREPORTED, await("True", "Ready"));
    }
    return switch (kind) {
      case "Cluster" ->
          List.of(
              DELETING,
              UNOBSERVED,
              PAUSED,
              TOPOLOGY_UNOBSERVED,
              onReason(FAILED, TOPOLOGY, "ReconcileFailed"),
              // KindNotServed passes when bridge-svc reports on a foreign provider.
              onReason(FAILED, "FaultFree", "MachineHasFault"),
              onStatus(FAILED, "Stalled", "True"),
              await("True", "Available"),
              await("False", "ScalingUp"),
              await("False", "ScalingDown"),
              await("False", "Remediating"),
              await("False", "RollingOut"),
              await("True", "ControlPlaneMachinesReady"),
              await("True", "WorkerMachinesReady"),
              onReason(HELD, "RollingOut", RolloutWait.CONDITION_REASON),
              onReason(
                  HELD,
                  TOPOLOGY,
                  "MachineDeploymentsUpgradeDeferred",
                  "MachinePoolsUpgradeDeferred"),
              onStatus(IN_PROGRESS, TOPOLOGY, "False"),
              await("True", "ControlPlaneMachinesUpToDate"),
              await("True", "WorkerMachinesUpToDate"),
              onStatus(IN_PROGRESS, "Reconciling", "True"));
      case "KubeadmControlPlane", "MachineDeployment", "MachinePool" ->
          List.of(
              DELETING,
              UNOBSERVED,
              PAUSED,
              onStatus(FAILED, "FaultFree", "False"),
              onStatus(FAILED, "Stalled", "True"),
              await("True", "Available"),
              await("False", "ScalingUp"),
              await("False", "ScalingDown"),
              await("False", "Remediating"),
              await("False", "RollingOut"),
              await("True", "MachinesReady"),
              onReason(HELD, "RollingOut", RolloutWait.CONDITION_REASON),
              await("True", "MachinesUpToDate"),
              onStatus(IN_PROGRESS, "Reconciling", "True"));
      case "KubeadmConfig" -> List.of(DELETING, UNOBSERVED, await("True", "Ready"));
      case "ClusterClass" ->
          List.of(
              DELETING,
              UNOBSERVED,
              onStatus(FAILED, "VariablesReady", "False"),
              await("True", "VariablesReady"));
      // New Machines count as unhealthy too, so only their owners can tell a failure.
      case "MachineHealthCheck" ->
          List.of(
              DELETING,
              UNOBSERVED,
              onStatus(HELD, "Paused", "True"),
              onStatus(IN_PROGRESS, "RemediationAllowed", "False"),
              MACHINES_UNHEALTHY);
      // A set has no status until it selects a Cluster, and no rule of Flux can test for that.
      case "ClusterResourceSet" ->
          List.of(DELETING, OUTDATED, onStatus(HELD, "ResourcesApplied", "False"));
      case "HelmChartProxy" ->
          List.of(
              DELETING,
              UNOBSERVED,
              onReason(
                  FAILED,
                  "Ready",
                  Stream.of(AddonReason.values())
                      .map(AddonReason::name)
                      .filter(reason -> ReasonCatalog.find(reason).orElseThrow().fault())
                      .toArray(String[]::new)),
              onReason(HELD, "Ready", RolloutWait.CONDITION_REASON, "UninstallHeld"),
              await("True", "Ready"));
      case "DeletionRequest" -> ofOperation(onReason(HELD, "Ready", "GracePeriod"));
      // A policy is applied before its Clusters, so its state must never keep their revert out.
      case "RolloutPolicy" ->
          List.of(
              DELETING,
              UNOBSERVED,
              onStatus(HELD, "Stalled", "True"),
              unless(HELD, "True", "Ready"));
      default -> OperationKinds.contains(kind) ? ofOperation() : List.of();
    };
  }

  private static List<Row> ofOperation(Row... held) {
    List<Row> rows =
        new ArrayList<>(List.of(DELETING, UNOBSERVED, onStatus(FAILED, "Stalled", "True")));
    rows.addAll(List.of(held));
    rows.add(await("True", "Ready"));
    return rows;
  }

  /** A missing or unknown condition counts as in progress too. */
  private static Row await(String status, String type) {
    return unless(IN_PROGRESS, status, type);
  }

  private static Row unless(Health health, String status, String type) {
    return new Row(
        health,
        "get('%s').status ~= '%s'".formatted(type, status),
        "!" + exists(type, "c.status == '" + status + "'"),
        explain(type));
  }

  private static Row onStatus(Health health, String type, String status) {
    return new Row(
        health,
        "get('%s').status == '%s'".formatted(type, status),
        exists(type, "c.status == '" + status + "'"),
        explain(type));
  }

  private static Row onReason(Health health, String type, String... reasons) {
    return new Row(
        health,
        Stream.of(reasons)
            .map(reason -> "get('%s').reason == '%s'".formatted(type, reason))
            .collect(Collectors.joining(" or ")),
        exists(type, "c.reason in ['" + String.join("', '", reasons) + "']"),
        explain(type));
  }

  private static String exists(String type, String test) {
    return "s.conditions.exists(c, c.type == '%s' && %s)".formatted(type, test);
  }

  private static String explain(String type) {
    return "explain('" + type + "')";
  }
}
