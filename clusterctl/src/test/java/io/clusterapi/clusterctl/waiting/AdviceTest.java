package io.clusterapi.clusterctl.waiting;

import static io.clusterapi.clusterctl.waiting.DescribedCluster.CLUSTER;
import static io.clusterapi.clusterctl.waiting.DescribedCluster.DAY;
import static io.clusterapi.clusterctl.waiting.DescribedCluster.PLANE;
import static io.clusterapi.clusterctl.waiting.DescribedCluster.ago;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** States in which reassurance is false, or in which the obvious advice does harm. */
class AdviceTest {
  private static final String NO_ACTION = "No action is needed";
  private static final String RESTORE = "clusterctl snapshot restore";
  private static final String DELETE = "kubectl delete machine";

  private final DescribedCluster cluster = new DescribedCluster();

  @ParameterizedTest
  @CsvSource({"KubeadmControlPlane/cp, kubeadmcontrolplane cp", "AWSCluster/demo, awscluster demo"})
  void aPendingDeletionOfAFoundationIsAProblemThatCanBeCanceled(String key, String arguments) {
    cluster.set(key, "metadata: {deletionTimestamp: '%s'}".formatted(ago(1)));
    cluster.report(PLANE, "ScalingDown", "True", "ScalingDown", 1);
    assertThat(cluster.text()).startsWith("Problem:").doesNotContain("annotate", NO_ACTION);

    cluster.set(key, "metadata: {annotations: {operations.clusterapi.io/used-by: Cluster demo}}");
    assertThat(cluster.text())
        .startsWith("Problem:")
        .contains("kubectl annotate " + arguments + " -n team operations.clusterapi.io/used-by-");
  }

  @Test
  void theOnlyControlPlaneMachineIsNeverOfferedForDeletion() {
    cluster.set(CLUSTER, "status: {controlPlane: {replicas: 1, readyReplicas: 0}}");
    cluster.failMember("m", "NodeDeleted", DAY);
    assertThat(cluster.text()).contains("kubelet").doesNotContain(DELETE, RESTORE);

    cluster.set(CLUSTER, "status: {controlPlane: {replicas: 3, readyReplicas: 2}}");
    assertThat(cluster.text()).contains(DELETE);
  }

  @Test
  void aDeletionForWhichNoSuccessorCanJoinIsAProblem() {
    cluster.set(CLUSTER, "status: {controlPlane: {replicas: 1, readyReplicas: 0}}");
    cluster.set("Machine/m", "metadata: {deletionTimestamp: '%s'}".formatted(ago(1)));
    cluster.report("Machine/m", "Deleting", "True", "WaitingForReplacement", 1);
    assertThat(cluster.text()).startsWith("Waiting:");

    cluster.report("Machine/m", "NodeReady", "False", "NodeDeleted", 2);
    assertThat(cluster.text()).startsWith("Problem:").contains("kubelet").doesNotContain(NO_ACTION);
  }

  @Test
  void bootstrapDataThatLacksASecretIsAProblem() {
    cluster.set("Machine/m", "spec: {bootstrap: {configRef: {kind: KubeadmConfig, name: m}}}");
    cluster.report("Machine/m", "BootstrapConfigReady", "False", "NotReady", 1);
    cluster
        .report("KubeadmConfig/m", "FaultFree", "False", "BootstrapInputInvalid", 1)
        .put("message", "Secret mirror does not exist");

    assertThat(cluster.text()).startsWith("Problem:").contains("Secret mirror");
  }

  @Test
  void aSilentApiServerAloneIsNoReasonToRestore() {
    cluster.report(CLUSTER, "RemoteConnectionProbe", "False", "ProbeFailed", 600);

    assertThat(cluster.text()).contains("does not answer").doesNotContain(RESTORE);
  }

  @Test
  void aControlPlaneWithoutInstancesIsRestoredOnlyIfItsApiServerIsSilent() {
    cluster
        .report(PLANE, "Available", "False", "NotAvailable", 60)
        .putObject("cause")
        .put("code", "ControlPlaneLost")
        .put("subject", "etcd");
    assertThat(cluster.text()).contains("another management plane").doesNotContain(RESTORE);

    cluster.report(CLUSTER, "RemoteConnectionProbe", "False", "ProbeFailed", 60);
    assertThat(cluster.text()).contains(RESTORE);
  }

  @ParameterizedTest
  @CsvSource({"InstanceTerminated, true", "InstanceStopped, false"})
  void aLostQuorumIsRestoredOnlyIfItsMembersCannotReturn(String secondFailure, boolean restores) {
    cluster.set(CLUSTER, "status: {controlPlane: {replicas: 3, readyReplicas: 1}}");
    cluster.report(CLUSTER, "RemoteConnectionProbe", "False", "ProbeFailed", 60);
    cluster.failMember("a", "InstanceTerminated", 60);
    cluster.failMember("b", secondFailure, 60);

    assertThat(cluster.text()).doesNotContain(DELETE);
    assertThat(cluster.text().contains(RESTORE)).isEqualTo(restores);
  }

  @ParameterizedTest
  @ValueSource(strings = {"InstanceStopped", "NodeReadyUnknown", "UpdateOfDiskBroke"})
  void aMachineThatMayRecoverIsOfferedForDeletionOnlyAfterAWhile(String reason) {
    cluster.report("Machine/m", "FaultFree", "False", reason, 1);
    assertThat(cluster.text()).startsWith("Problem:").doesNotContain(DELETE);

    cluster.report("Machine/m", "FaultFree", "False", reason, 16);
    assertThat(cluster.json().findValuesAsText("effect")).containsExactly("Look", "Destroy");
    assertThat(cluster.text()).contains("This cannot be undone: " + DELETE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"True", "False"})
  void aClusterThatARestoreHoldsIsHeld(String reconciling) {
    cluster.report(CLUSTER, "Paused", "True", "HeldAfterRestore", 1);
    cluster.report(CLUSTER, "Reconciling", reconciling, "Paused", 1);

    assertThat(cluster.text()).startsWith("Held:").contains("clusterctl restore --status");
  }

  @Test
  void aClusterOnWhichNoControllerHasReportedMayBeHeld() {
    cluster.set(CLUSTER, "metadata: {creationTimestamp: '%s'}".formatted(ago(1))).remove("status");
    cluster.report(CLUSTER, "Reconciling", "True", "NotYetReported", 1);

    assertThat(cluster.text()).contains("clusterctl restore --status").doesNotContain(NO_ACTION);
  }

  @Test
  void nobodyIsToldToWaitForAWindowWhileCertificatesExpire() {
    cluster
        .set(CLUSTER, "{}")
        .withObject("/metadata/annotations")
        .put(
            "operations.clusterapi.io/rollout-state",
            """
            {"change": {"id": "c1", "machines": 1},
             "waiting": {"reason": "WaitingForWindow", "message": "waits"}}
            """);
    assertThat(cluster.text()).contains("Wait until then");
    cluster
        .report(PLANE, "CertificatesCurrent", "False", "CertificatesExpireSoon", 60)
        .put("message", "The certificates of Machine m expire at 2026-01-07T00:00:00Z");
    assertThat(cluster.text()).doesNotContain("Wait until then");

    cluster.set(
        "MaintenanceWindow/w",
        """
        spec:
          clusterSelector: {}
          exclusions: [{from: '2026-01-01T00:00:00Z', to: '2026-01-09T00:00:00Z'}]
        """);
    assertThat(cluster.text())
        .contains("expire at 2026-01-07", "kubectl edit maintenancewindow w")
        .doesNotContain("Wait until then");
  }

  @ParameterizedTest
  @CsvSource({
    "Cluster/demo, Reconciling, False, NewReason",
    "Cluster/demo, Reconciling, True, NewReason",
    "Cluster/demo, Reconciling, Unknown, NewReason",
    "Cluster/demo, TopologyReconciled, False, NewReason",
    "Cluster/demo, FaultFree, False, NewReason",
    "Cluster/demo, Reconciling, True, Reconciling"
  })
  void aStateThatNoRuleKnowsIsUnexplained(String key, String type, String status, String reason) {
    cluster.report(CLUSTER, "Reconciling", "True", "Reconciling", 1);
    cluster.report(key, type, status, reason, 1);

    assertThat(cluster.json().path("cause").asText()).isEqualTo("Unexplained");
    assertThat(cluster.text()).startsWith("Problem:").contains(reason);
  }

  @Test
  void anUnknownStageOfADeletionIsUnexplained() {
    cluster.set("Machine/m", "metadata: {deletionTimestamp: '%s'}".formatted(ago(1)));
    cluster.report("Machine/m", "Deleting", "True", "NewReason", 1);

    assertThat(cluster.json().path("cause").asText()).isEqualTo("Unexplained");
  }

  @ParameterizedTest
  @CsvSource({"InstanceNotReady, true", "Provisioning, true", "Odd, false", "Drifted, false"})
  void onlyARoutineStepOfAProviderNeedsNoAction(String reason, boolean reassures) {
    cluster.report("Machine/m", "BootstrapConfigReady", "True", "Ready", 1);
    cluster.report("Machine/m", "InfrastructureReady", "False", reason, 1);

    assertThat(cluster.text()).startsWith("Waiting:");
    assertThat(cluster.text().contains(NO_ACTION)).isEqualTo(reassures);
  }

  @ParameterizedTest
  @CsvSource({"RollingOut, true", "NewReason, false"})
  void onlyAnOrdinaryRolloutNeedsNoAction(String reason, boolean reassures) {
    cluster.report("MachineDeployment/md", "RollingOut", "True", reason, 1);

    assertThat(cluster.text().contains(NO_ACTION)).isEqualTo(reassures);
  }

  @ParameterizedTest
  @CsvSource({"InPlaceUpdating, true", "NewReason, false"})
  void onlyAnOrdinaryUpdateInPlaceNeedsNoAction(String reason, boolean reassures) {
    cluster.set("Machine/m", "status: {nodeRef: {name: n}}");
    cluster.report("Machine/m", "Ready", "False", "NotReady", 1);
    cluster.report("Machine/m", "Updating", "True", reason, 1);

    assertThat(cluster.text().contains(NO_ACTION)).isEqualTo(reassures);
  }

  @ParameterizedTest
  @CsvSource({"False, CloudAtWork", "True, Unexplained"})
  void anUnknownReasonOfAProviderIsAStepOnlyWhileTheClusterIsCreated(String ran, String cause) {
    cluster.report(CLUSTER, "ControlPlaneInitialized", ran, "", 1);
    cluster.report(CLUSTER, "InfrastructureReady", "False", "NotReady", 1);
    cluster.report("AWSCluster/demo", "Ready", "False", "ReasonOfAnotherProvider", 1);

    assertThat(cluster.json().path("cause").asText()).isEqualTo(cause);
    assertThat(cluster.text()).doesNotContain(NO_ACTION);
  }

  @ParameterizedTest
  @ValueSource(strings = {CLUSTER, PLANE, "MachineDeployment/md"})
  void aStatusThatIsOlderThanItsSpecProvesNothing(String key) {
    cluster.set(key, "{metadata: {generation: 2}, status: {observedGeneration: 2}}");
    assertThat(cluster.text()).startsWith("Waiting for nothing");

    cluster.set(key, "metadata: {generation: 3, managedFields: [{time: '%s'}]}".formatted(ago(1)));
    assertThat(cluster.text()).startsWith("Waiting: ").doesNotContain(NO_ACTION);

    cluster.set(key, "metadata: {managedFields: [{time: '%s'}]}".formatted(ago(20)));
    assertThat(cluster.text()).startsWith("Problem: ");
  }
}
