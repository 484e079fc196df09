package io.clusterapi.e2e.fault;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A planted planner waits forever, or a health check replaces Machines forever. Users learn of it,
 * and every simulated scenario would fail.
 */
@Tag("ci")
@Simulated
class EndlessWaitTest {
  private static final Rule NEVER_CREATES =
      new Rule(
          "a MachineSet never creates a Machine",
          "io.clusterapi.machine.planning.set.MachineSetController",
          "createMachines",
          "AT ENTRY",
          "true",
          "RETURN");

  private static final String HEALTH_CHECK =
      """
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineHealthCheck
      metadata: {name: workers, namespace: endless}
      spec:
        clusterName: demo
        selector: {matchLabels: {cluster.x-k8s.io/deployment-name: demo-md-0}}
        checks: {nodeStartupTimeoutSeconds: 600}
      """;

  @Test
  void aPlannerThatWaitsForeverBecomesOverdueAndBreaksTheInvariant() throws Exception {
    Stack stack =
        Stack.start(
            Files.createTempDirectory(Path.of("target"), "endless-"), List.of("aws"), Map.of());
    TestCluster cluster = new TestCluster(stack, "endless", "demo").apply(1, 1).awaitReady(1, 1);
    SimulatedRules rules = new SimulatedRules(stack.plane());
    try {
      rules.install(Component.MACHINE, List.of(NEVER_CREATES));
      cluster.scaleWorkers(2);

      Thread.sleep(Duration.ofMinutes(59).toMillis());
      assertThat(describe(stack)).startsWith("Waiting:").contains("Due:");
      assertThat(scrape(stack)).noneMatch(line -> line.startsWith("capi_cluster_overdue"));
      String version = cluster.cluster().orElseThrow().at("/metadata/resourceVersion").asText();

      Thread.sleep(Duration.ofMinutes(7).toMillis());
      assertThat(describe(stack))
          .startsWith("Problem: MachineDeployment demo-md-0 is scaling")
          .contains("Overdue:", "from machine-svc")
          .doesNotContain("No action is needed");
      assertThat(scrape(stack))
          .anyMatch(line -> line.matches("capi_cluster_overdue\\{.*Scaling.*demo.* 1.0"))
          .anyMatch(line -> line.matches("capi_cluster_waiting\\{.*Scaling.*\"Waiting\".* 1.0"));
      assertThat(cluster.cluster().orElseThrow().at("/metadata/resourceVersion").asText())
          .as("a deadline writes nothing")
          .isEqualTo(version);
    } finally {
      rules.removeAll();
    }

    assertThatThrownBy(stack::close)
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("is overdue, although no fault was injected", "Scaling");
  }

  @Test
  void aHealthCheckThatReplacesMachinesForeverMakesNoProgress() throws Exception {
    Stack stack =
        Stack.start(
            Files.createTempDirectory(Path.of("target"), "endless-"), List.of("aws"), Map.of());
    TestCluster cluster = new TestCluster(stack, "endless", "demo").apply(1, 0).awaitReady(1, 0);
    stack.api().apply(ClassCluster.yaml(HEALTH_CHECK));
    setCommands(stack, "['exit 0']");
    cluster.scaleWorkers(1);

    Thread.sleep(Duration.ofMinutes(15).toMillis());
    assertThat(describe(stack)).startsWith("Waiting:");
    Thread.sleep(Duration.ofMinutes(40).toMillis());
    assertThat(describe(stack)).startsWith("Problem:").contains("Overdue:");
    assertThat(scrape(stack))
        .anyMatch(line -> line.matches("capi_cluster_overdue\\{.*NodePending.*demo.* 1.0"));

    setCommands(stack, "null");
    Thread.sleep(Duration.ofMinutes(10).toMillis());
    cluster.awaitReady(1, 1);
    assertThat(stack.api().get(TestCluster.CORE, "MachineHealthCheck", "endless", "workers"))
        .hasValueSatisfying(check ->
            assertThat(check.findValuesAsText("reason")).doesNotContain("ReplacementFailed"));
    assertThatThrownBy(stack::close)
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("is overdue, although no fault was injected", "NodePending");
  }

  private static void setCommands(Stack stack, String commands) {
    stack
        .api()
        .patch(
            TestCluster.BOOTSTRAP,
            "KubeadmConfigTemplate",
            "endless",
            "demo-md-0",
            ClassCluster.yaml(
                "spec: {template: {spec: {preKubeadmCommands: %s}}}".formatted(commands)));
  }

  private static String describe(Stack stack) {
    return Commands.clusterctlAnyCode(
        stack.local().kubeconfig(), "describe cluster demo -n endless");
  }

  private static List<String> scrape(Stack stack) throws IOException {
    try (InputStream text =
        stack.local().address(Component.CLUSTER).resolve("/q/metrics").toURL().openStream()) {
      return new String(text.readAllBytes(), UTF_8).lines().toList();
    }
  }
}
