package io.clusterapi.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.model.Kind;
import io.clusterapi.topology.plan.CurrentTopology;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** States that {@link GitOpsHealthTest} does not pass through, or only by chance. */
@Tag("ci")
class HealthRulesTest {
  private static final String AT_REST =
      "Ready=True Available=True MachinesReady=True MachinesUpToDate=True ControlPlaneMachinesReady=True"
          + " WorkerMachinesReady=True ControlPlaneMachinesUpToDate=True WorkerMachinesUpToDate=True"
          + " RollingOut=False ScalingUp=False ScalingDown=False Remediating=False VariablesReady=True ";

  private static Judge judge;

  @BeforeAll
  static void start() throws IOException {
    judge = new Judge();
  }

  @AfterAll
  static void stop() {
    judge.close();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          Cluster, TopologyReconciled=False/ReconcileFailed Available=False, FAILED
          Cluster, TopologyReconciled=False/ClusterUpgrading, IN_PROGRESS
          Cluster, TopologyReconciled=False/MachineDeploymentsUpgradeDeferred, HELD
          Cluster, FaultFree=False/KindNotServed Available=False, IN_PROGRESS
          Cluster, RollingOut=Unknown, IN_PROGRESS
          Cluster, RollingOut=False/RolloutHeld Available=False, IN_PROGRESS
          Cluster, RollingOut=False/RolloutHeld FaultFree=False/MachineHasFault, FAILED
          Cluster, Paused=True Available=False, IN_PROGRESS
          MachineDeployment, RollingOut=False/RolloutHeld ScalingUp=True, IN_PROGRESS
          KubeadmControlPlane, RollingOut=True Stalled=True/DowngradeHeld, FAILED
          KubeadmControlPlane, Remediating=True, IN_PROGRESS
          MachinePool, FaultFree=False/KindNotServed, FAILED
          Cluster, Reconciling=True, IN_PROGRESS
          MachineHealthCheck, RemediationAllowed=False/TooManyUnhealthy, IN_PROGRESS
          HelmChartProxy, Ready=False/ChartUnavailable, FAILED
          HelmChartProxy, Ready=False/HelmReleasePending, IN_PROGRESS
          HelmChartProxy, Ready=False/UninstallHeld, HELD
          ClusterClass, VariablesReady=False, FAILED
          ClusterResourceSet, ResourcesApplied=False, HELD
          VSphereCluster, Ready=False, IN_PROGRESS
          EtcdRestore, Ready=False Reconciling=True, IN_PROGRESS
          UpgradeCheck, Ready=False Stalled=True, FAILED
          DeletionRequest, Ready=False/GracePeriod, HELD
          """)
  void theConditionsDecide(String kind, String conditions, Health health) {
    assertThat(judge.judge(object(CurrentTopology.kind(kind), conditions)).health())
        .isEqualTo(health);
  }

  /** Argo CD ends a wave only at Healthy, and Flux applies a dependant only after Current. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          RolloutPolicy, Ready=False/Halted Stalled=True, Stalled
          RolloutPolicy, Ready=False/AwaitingApproval, AwaitingApproval
          RolloutPolicy, Ready=False/Rolling Reconciling=True, Rolling
          Cluster, RollingOut=False/RolloutHeld ControlPlaneMachinesUpToDate=False, RolloutHeld
          Cluster, Paused=True, Paused
          KubeadmControlPlane, RollingOut=False/RolloutHeld MachinesUpToDate=False, RolloutHeld
          DeletionRequest, Ready=False/GracePeriod, GracePeriod
          """)
  void aWaitDoesNotBlockTheCommitThatEndsIt(String kind, String conditions, String words) {
    Judge.Verdict verdict = judge.judge(object(CurrentTopology.kind(kind), conditions));

    assertThat(verdict.health().argo).isEqualTo("Healthy");
    assertThat(verdict.health().flux).isEqualTo("Current");
    assertThat(verdict.message()).contains(words);
  }

  @Test
  void noKindIsReadyWithoutACurrentStatus() {
    List<Consumer<ObjectNode>> flaws =
        List.of(
            object -> object.remove("status"),
            object -> object.putObject("status"),
            object -> object.withObject("/status").remove("conditions"),
            object -> object.withObject("/status").remove("observedGeneration"),
            object -> object.withObject("/metadata").put("generation", 3),
            object ->
                object.withObject("/metadata").put("deletionTimestamp", "2026-01-01T00:00:00Z"));
    for (Kind kind : HealthTable.kinds()) {
      assertThat(judge.judge(object(kind, "")).health()).isEqualTo(Health.READY);
      for (Consumer<ObjectNode> flaw : flaws) {
        ObjectNode object = object(kind, "");
        flaw.accept(object);
        assertThat(judge.judge(object).health())
            .as("%s", object)
            .isEqualTo(isUsual(object) ? Health.READY : Health.IN_PROGRESS);
      }
    }
  }

  /** A resource set may have no status, and an infrastructure object no observedGeneration. */
  private static boolean isUsual(ObjectNode object) {
    String kind = object.path("kind").asText();
    JsonNode status = object.path("status");
    return !status.has("observedGeneration")
        ? kind.equals("ClusterResourceSet")
            || (HealthTable.INFRASTRUCTURE.contains(kind) && status.has("conditions"))
        : kind.equals("ClusterResourceSet") && !status.has("conditions");
  }

  @Test
  void aHealthCheckWithNewMachinesIsInProgress() {
    ObjectNode check = object(CurrentTopology.kind("MachineHealthCheck"), "");
    check.withObject("/status").put("expectedMachines", 2).put("currentHealthy", 1);

    assertThat(judge.judge(check).health()).isEqualTo(Health.IN_PROGRESS);
  }

  @Test
  void aDeploymentWithPausedRolloutsIsHeld() {
    ObjectNode deployment = object(CurrentTopology.kind("MachineDeployment"), "RollingOut=True");
    deployment.withObject("/spec").put("paused", true);

    assertThat(judge.judge(deployment).health()).isEqualTo(Health.HELD);
  }

  private static ObjectNode object(Kind kind, String differences) {
    ObjectNode object =
        ClassCluster.yaml(
            "{metadata: {name: a, generation: 2}, spec: {clusterName: a}, status: {observedGeneration: 2}}");
    Map<String, ObjectNode> conditions = new TreeMap<>();
    for (String condition : (AT_REST + differences).strip().split(" ", -1)) {
      String[] parts = (condition + "/Other").split("[=/]", -1);
      conditions.put(
          parts[0],
          object
              .objectNode()
              .put("type", parts[0])
              .put("status", parts[1])
              .put("reason", parts[2])
              .put("observedGeneration", 2));
    }
    object.withArray("/status/conditions").addAll(conditions.values());
    return object.put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
  }
}
