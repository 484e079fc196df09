package io.clusterapi.clusterctl.waiting;

import static io.clusterapi.clusterctl.waiting.DescribedCluster.CLUSTER;
import static io.clusterapi.clusterctl.waiting.DescribedCluster.DAY;
import static io.clusterapi.clusterctl.waiting.DescribedCluster.ago;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A deadline counts from the latest progress, or from the end of a hold. */
class DeadlinesTest {
  private static final String WORKERS = "MachineDeployment/md";

  private final DescribedCluster cluster = new DescribedCluster();

  @Test
  void aNodeThatDoesNotJoinBecomesAProblemOfItsKubelet() {
    boot("m", 29);
    JsonNode promised = cluster.json();
    assertThat(promised.path("need").asText()).isEqualTo("Time");
    assertThat(promised.path("deadline").asText()).isEqualTo(ago(-1));
    assertThat(promised.has("overdue")).isFalse();
    assertThat(cluster.text()).contains("No action is needed", "due by " + ago(-1));

    boot("m", 31);
    JsonNode overdue = cluster.json();
    assertThat(overdue.path("cause")).isEqualTo(promised.path("cause"));
    assertThat(overdue.path("need").asText()).isEqualTo("Repair");
    assertThat(overdue.path("overdue").asBoolean()).isTrue();
    assertThat(cluster.text())
        .startsWith("Problem: Machine m is waiting for its Node to join")
        .contains("Overdue:", "kubelet", "boot log", "was due by " + ago(1))
        .doesNotContain("No action is needed");
  }

  @Test
  void aRolloutOfThousandsOfMachinesIsOnTimeWhileAnyOfThemMakesProgress() {
    cluster.report(WORKERS, "RollingOut", "True", "RollingOut", DAY);
    for (int i = 0; i < 3_000; i++) {
      cluster.report("Machine/m" + i, "Ready", "True", "Ready", 600);
    }
    assertThat(isOverdue()).isTrue();

    cluster.report("Machine/m2999", "Ready", "True", "Ready", 5);
    assertThat(isOverdue()).isFalse();
  }

  @Test
  void aQueuedMachineCountsTheProgressOfItsBatchButNotOfLaterMachines() {
    cluster.report("Machine/m", "BootstrapConfigReady", "True", "Ready", DAY);
    cluster.set("Machine/later", "metadata: {creationTimestamp: '%s'}".formatted(ago(10)));
    cluster.report("Machine/later", "Ready", "True", "Ready", 5);
    assertThat(isOverdue()).isTrue();

    cluster.report("Machine/peer", "Ready", "True", "Ready", 5);
    assertThat(isOverdue()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {CLUSTER, "Machine/m"})
  void theEndOfAPauseRestartsTheDeadline(String paused) {
    boot("m", 600);
    cluster.report(paused, "Paused", "False", "NotPaused", 5);

    assertThat(isOverdue()).isFalse();
  }

  @Test
  void theOpeningOfAWindowRestartsTheDeadline() {
    cluster.report(WORKERS, "RollingOut", "True", "RollingOut", DAY);
    cluster
        .set(CLUSTER, "{}")
        .withObject("/metadata/annotations")
        .put("operations.clusterapi.io/rollout-state", "{\"change\": {\"id\": \"c1\"}}");
    String freeze = "spec: {clusterSelector: {}, exclusions: [{from: '%s', to: '%s'}]}";
    cluster.set("MaintenanceWindow/w", freeze.formatted(ago(DAY), ago(5)));
    assertThat(cluster.json().path("deadline").asText()).isEqualTo(ago(5 - 60));

    cluster.set("MaintenanceWindow/w", freeze.formatted(ago(DAY), ago(61)));
    assertThat(isOverdue()).isTrue();
  }

  @Test
  void aDelayThatTheSpecDeclaresIsNotOverdue() {
    cluster.report(WORKERS, "RollingOut", "True", "RollingOut", DAY);
    cluster.report("Machine/m", "Ready", "True", "Ready", 120);
    assertThat(isOverdue()).isTrue();

    cluster.set("Machine/m", "spec: {minReadySeconds: 7200}");
    assertThat(isOverdue()).isFalse();
  }

  @Test
  void onlyAnOverdueDrainMayBeSkipped() {
    cluster.set("Machine/m", "metadata: {deletionTimestamp: '%s'}".formatted(ago(90)));
    cluster.report("Machine/m", "Deleting", "True", "DrainingNode", 90);
    assertThat(cluster.json().findValuesAsText("effect")).endsWith("Destroy");

    cluster.set("Machine/m", "spec: {deletion: {nodeDrainTimeoutSeconds: 7200}}");
    assertThat(isOverdue()).isFalse();
    assertThat(cluster.json().findValuesAsText("effect")).containsOnly("Look");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2999-01-01T00:00:00Z", "tomorrow", "2026-01-05T11:99:00Z", ""})
  void aTimeThatCannotBeTrueExtendsNoDeadline(String time) {
    boot("m", 600);
    cluster.report("Machine/m", "Other", "True", "Other", 0).put("lastTransitionTime", time);

    assertThat(isOverdue()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "Cluster/demo, RemoteConnectionProbe",
    "Machine/m, NodeHealthy",
    "AWSMachine/m, InstanceReady"
  })
  void aFlappingConditionDoesNotHideAStuckMachine(String key, String type) {
    cluster.set("Machine/m", "spec: {infrastructureRef: {kind: AWSMachine, name: m}}");
    boot("m", 200);
    cluster.report(key, type, key.equals("Machine/m") ? "Unknown" : "True", "", 1);
    assertThat(isOverdue()).isFalse();

    boot("m", 300);
    assertThat(isOverdue()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "Cluster/demo, RemoteConnectionProbe",
    "KubeadmControlPlane/cp, EtcdClusterHealthy",
    "MachineDeployment/md, Available",
    "Machine/old, Ready"
  })
  void aFlappingConditionDoesNotHideAStuckRollout(String key, String type) {
    cluster.set("Machine/old", "metadata: {creationTimestamp: '%s'}".formatted(ago(9 * DAY)));
    cluster.set("Machine/old", "status: {nodeRef: {name: old}}");
    cluster.report("Machine/old", "Ready", "True", "Ready", 9 * DAY);
    cluster.report(key, type, "True", "", 1);
    cluster.report(WORKERS, "RollingOut", "True", "RollingOut", 200);
    assertThat(isOverdue()).isFalse();

    cluster.report(WORKERS, "RollingOut", "True", "RollingOut", 360);
    assertThat(isOverdue()).isTrue();

    cluster.report("Machine/old", "UpToDate", "True", "UpToDate", 5);
    assertThat(isOverdue()).as("an update in place is progress").isFalse();
  }

  @Test
  void aCloudResourceThatIsCreatedAfterALongFailureIsProgress() {
    cluster.report(CLUSTER, "InfrastructureReady", "False", "NotReady", DAY);
    cluster.report("AWSCluster/demo", "Ready", "False", "NotReady", DAY);
    assertThat(isOverdue()).isTrue();

    cluster.report("AWSCluster/demo", "VpcReady", "True", "", 1);
    assertThat(isOverdue()).isFalse();
  }

  @Test
  void aMachineThatReplacesFailedReplacementsGetsNoNewDeadline() {
    cluster.set("Machine/m", "metadata: {creationTimestamp: '%s'}".formatted(ago(2)));
    boot("m", 1);
    String check = "MachineHealthCheck/workers";
    cluster.set(check, "status: {targets: [m]}");
    cluster.report(check, "ReplacementsHealthy", "False", "ReplacementFailed", 29);
    assertThat(cluster.json().path("deadline").asText()).isEqualTo(ago(-1));
    assertThat(cluster.text()).doesNotContain("No action is needed");

    cluster.report(check, "ReplacementsHealthy", "False", "ReplacementFailed", 31);
    assertThat(isOverdue()).isTrue();
    assertThat(cluster.text()).contains("kubectl describe machinehealthcheck workers");

    cluster.set(check, "status: {targets: [other]}");
    assertThat(isOverdue()).isFalse();
  }

  @Test
  void anIdleClusterHasNoDeadlineAndItsMachinesAreNotRead() {
    cluster.report(CLUSTER, "ControlPlaneMachinesReady", "True", "Ready", DAY);
    cluster.report(CLUSTER, "WorkerMachinesReady", "True", "Ready", DAY);
    cluster.set(
        "MachinePool/mp",
        "spec: {template: {spec: {bootstrap: {configRef: {kind: KubeadmConfig, name: mp}}}}}");
    cluster.report("MachinePool/mp", "Reconciling", "False", "AsDeclared", DAY);

    assertThat(cluster.json().has("deadline")).isFalse();
    assertThat(cluster.listReads())
        .containsExactlyInAnyOrder(
            "AWSCluster",
            "CredentialRotation",
            "EtcdRestore",
            "KubeadmControlPlane",
            "MachineDeployment",
            "MachinePool");
  }

  private void boot(String name, int minutesAgo) {
    cluster.report("Machine/" + name, "BootstrapConfigReady", "True", "Ready", DAY);
    cluster.report("Machine/" + name, "InfrastructureReady", "True", "Ready", minutesAgo);
  }

  private boolean isOverdue() {
    JsonNode summary = cluster.json();
    assertThat(summary.has("deadline")).as(summary.toString()).isTrue();
    return summary.path("overdue").asBoolean();
  }
}
