package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.generate.CompleteFlavor;
import io.clusterapi.clusterctl.template.EnvFile;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.EndpointAddresses;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.local.cluster.Recipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The flavor {@code complete-topology} on strict Nodes, which need its add-ons to become Ready. */
@Tag("ci")
@Simulated
class CompleteClassTest {
  private static Stack stack;

  @BeforeAll
  static void start() throws IOException {
    stack =
        Stack.start(
            Files.createTempDirectory(Path.of("target"), "complete-class-"),
            List.of("aws", "azure", "vsphere", "maas"),
            Map.of("capi.simulator.workload.strict-nodes", "true"));
  }

  @AfterAll
  static void stop() {
    if (stack != null) {
      stack.close();
    }
  }

  /** The long lane takes all clouds. In other runs, they take turns. */
  static List<Arguments> completeClasses() {
    List<Arguments> all =
        List.of(
            Arguments.of("aws", "cilium", 3),
            Arguments.of("azure", "calico", 3),
            Arguments.of("vsphere", "cilium", 3),
            Arguments.of("maas", "cilium", 1));
    return Settings.byLane(1, 1, all.size()) == all.size()
        ? all
        : List.of(all.get(Integer.getInteger("capi.test.turn", 0) % all.size()));
  }

  /** The second Cluster has only what the web UI's form sends, and outlives the first. */
  @ParameterizedTest
  @MethodSource("completeClasses")
  void theCompleteClassServesTwoClustersAndUpgrades(String cloud, String plugin, int charts)
      throws Exception {
    String namespace = "fleet-" + cloud;
    TestCluster first = new TestCluster(stack, namespace, "first-" + cloud);
    TestCluster second = new TestCluster(stack, namespace, "second-" + cloud);
    Map<String, String> values =
        new HashMap<>(EnvFile.read(Settings.root(), Path.of("examples", cloud + ".env")));
    values.putAll(
        Map.of(
            "NETWORK_PLUGIN",
            plugin,
            "MAAS_ZONES",
            "az2,az3",
            EndpointAddresses.VARIABLE,
            EndpointAddresses.next()));
    Bundle file =
        new Recipe(cloud, namespace, first.name(), values.get("KUBERNETES_VERSION"), 1, 0)
            .strictBundle(CompleteFlavor.TOPOLOGY, List.of(values));
    file.apply(stack.api(), _ -> {});
    first.awaitReady(1, 0);
    if (cloud.equals("vsphere")) {
      declareZone("zone-a", "cluster-1");
      declareZone("zone-b", "cluster-2");
    }

    stack.api().apply(describeSibling(second, values, cloud, first.name()));
    new ClassCluster(stack, second).awaitSettled(1, 2);
    first.delete();
    first.awaitGone();
    Commands.clusterctl(
        stack.local().kubeconfig(),
        0,
        "upgrade cluster %s -n %s --to v1.37.3 --yes".formatted(second.name(), namespace));

    new ClassCluster(stack, second).awaitSettled(1, 2);
    assertThat(second.machines())
        .extracting(machine -> machine.at("/status/nodeInfo/kubeletVersion").asText())
        .containsOnly("v1.37.3");
    assertThat(second.workerMachines())
        .extracting(machine -> machine.at("/spec/failureDomain").asText())
        .doesNotHaveDuplicates()
        .doesNotContain("");
    assertThat(new ClassCluster(stack, second).all("HelmReleaseProxy"))
        .extracting(release -> release.at("/status/status").asText())
        .hasSize(charts)
        .containsOnly("deployed");
    second.delete();
    second.awaitGone();
    file.delete(stack.api(), Settings.patience(), _ -> {});
    for (TestCluster cluster : List.of(first, second)) {
      assertThat(stack.ledger().history(cluster.name())).isNotEmpty();
      assertThat(stack.ledger().live(cluster.name())).isEmpty();
    }
  }

  /** A Cluster without labels and Service network, which uses the credentials of another. */
  private ObjectNode describeSibling(
      TestCluster cluster, Map<String, String> values, String cloud, String credentials) {
    Map<String, String> own = new HashMap<>(values);
    own.putAll(
        Map.of(
            "KUBERNETES_VERSION",
            "v1.36.3",
            "WORKER_MACHINE_COUNT",
            "2",
            EndpointAddresses.VARIABLE,
            EndpointAddresses.next()));
    String manifest =
        new ClassCluster(stack, cluster)
            .clusterctl(
                own,
                "",
                "generate",
                "cluster",
                cluster.name(),
                "-n=" + cluster.namespace(),
                "-i=" + cloud,
                "--flavor=" + CompleteFlavor.TOPOLOGY)
            .out();
    List<ObjectNode> objects = Bundle.read(manifest, _ -> Optional.empty()).objects();
    assertThat(objects)
        .extracting(object -> object.path("kind").asText())
        .isSubsetOf("Cluster", "Secret", "AzureClusterIdentity");
    ObjectNode sibling =
        objects.stream()
            .filter(object -> object.path("kind").asText().equals("Cluster"))
            .findFirst()
            .orElseThrow();
    sibling.withObject("/metadata").remove("labels");
    sibling.withObject("/spec/clusterNetwork").remove("services");
    sibling
        .at("/spec/topology/variables")
        .valueStream()
        .filter(variable -> variable.path("name").asText().matches("identity|credentials"))
        .forEach(variable -> ((ObjectNode) variable).put("value", credentials));
    return sibling;
  }

  private void declareZone(String zone, String computeCluster) {
    String manifest =
        """
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereFailureDomain
        metadata: {name: %1$s}
        spec:
          region: {name: region-1, type: Datacenter, tagCategory: k8s-region}
          zone: {name: %1$s, type: ComputeCluster, tagCategory: k8s-zone}
          topology: {datacenter: dc-1, computeCluster: %2$s}
        ---
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereDeploymentZone
        metadata: {name: %1$s}
        spec:
          server: vcenter.example.internal
          failureDomain: %1$s
          placementConstraint: {resourcePool: %1$s}
        """
            .formatted(zone, computeCluster);
    Bundle.read(manifest, _ -> Optional.empty()).apply(stack.api(), _ -> {});
  }
}
