package io.clusterapi.e2e.waiting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.EndpointAddresses;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The built-in template of each cloud on strict Nodes, with the files of docs/guide/network.md. */
@Tag("ci")
@Simulated
class NetworkPluginTest {
  private static final List<String> CLOUDS = List.of("aws", "azure", "vsphere", "maas");
  private static final String NAMESPACE = "strict";
  private static final String NEW = "v1.36.1";

  private static Stack stack;

  @BeforeAll
  static void start() throws IOException {
    stack =
        Stack.start(
            Files.createTempDirectory(Path.of("target"), "network-"),
            CLOUDS,
            Map.of("capi.simulator.workload.strict-nodes", "true"));
  }

  @AfterAll
  static void stop() {
    if (stack != null) {
      stack.close();
    }
  }

  @Test
  void aClusterWaitsForItsPluginAndThenUpgradesAndLeavesNothing() throws Exception {
    List<TestCluster> clusters = CLOUDS.stream().map(NetworkPluginTest::create).toList();
    clusters.forEach(cluster -> awaitAnswer(cluster, "is waiting for a CNI plugin on its Node"));
    for (TestCluster cluster : clusters) {
      awaitAnswer(cluster, "Problem: No CNI plugin is running in the cluster");
      assertThat(describe(cluster))
          .contains("cni plugin not initialized", "apply -f network-plugin.yaml");
      assertThat(cluster.cluster().orElseThrow().at("/status/conditions"))
          .filteredOn(condition -> condition.path("type").asText().equals("Available"))
          .extracting(condition -> condition.path("status").asText())
          .containsExactly("False");
    }

    declarePlugin();
    for (TestCluster cluster : clusters) {
      stack
          .api()
          .patch(
              TestCluster.CORE,
              "Cluster",
              NAMESPACE,
              cluster.name(),
              yaml("metadata: {labels: {network-plugin: default}}"));
      cluster.awaitReady(1, 1);

      String upgrade =
          "upgrade cluster %s -n %s --yes --to %s".formatted(cluster.name(), NAMESPACE, NEW);
      assertThat(Commands.clusterctl(stack.local().kubeconfig(), 0, upgrade))
          .doesNotContain("No CNI plugin");
      assertThat(cluster.awaitReady(1, 1).machines())
          .extracting(machine -> machine.at("/status/nodeInfo/kubeletVersion").asText())
          .containsExactly(NEW, NEW);
      cluster.delete();
    }

    for (TestCluster cluster : clusters) {
      cluster.awaitGone();
      assertThat(stack.ledger().history(cluster.name())).isNotEmpty();
    }
    assertThat(stack.ledger().live()).isEmpty();
  }

  private static TestCluster create(String cloud) {
    String name = "on-" + cloud;
    new Recipe(cloud, NAMESPACE, name, Recipe.KUBERNETES, 1, 1)
        .bundle(List.of(Map.of(EndpointAddresses.VARIABLE, EndpointAddresses.next())))
        .apply(stack.api(), _ -> {});
    return new TestCluster(stack, NAMESPACE, name);
  }

  private static void declarePlugin() throws IOException {
    Path examples = Settings.root().resolve("examples");
    ObjectNode map = yaml("{apiVersion: v1, kind: ConfigMap, metadata: {name: network-plugin}}");
    map.putObject("data")
        .put(
            "network-plugin.yaml",
            Files.readString(examples.resolve("simulated-network-plugin.yaml")));
    ObjectNode set = yaml(Files.readString(examples.resolve("network-plugin-set.yaml")));
    for (ObjectNode object : List.of(map, set)) {
      object.withObject("/metadata").put("namespace", NAMESPACE);
      stack.api().apply(object);
    }
  }

  private static void awaitAnswer(TestCluster cluster, String words) {
    await()
        .atMost(Settings.patience().plusMinutes(3))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(20))
        .untilAsserted(() -> assertThat(describe(cluster)).contains(words));
  }

  private static String describe(TestCluster cluster) {
    String line = "describe cluster " + cluster.name() + " -n " + NAMESPACE;
    return Commands.clusterctlAnyCode(stack.local().kubeconfig(), line).replaceAll("\\s+", " ");
  }

  private static ObjectNode yaml(String text) {
    return (ObjectNode) Manifests.value(text, Limits.DEFAULT);
  }
}
