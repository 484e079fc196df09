package io.clusterapi.e2e.real;

import static io.clusterapi.e2e.real.RealCluster.CONTROL_PLANE;
import static io.clusterapi.e2e.real.RealCluster.CORE;
import static io.clusterapi.e2e.real.RealCluster.NAMESPACE;
import static io.clusterapi.e2e.real.RestoreDrill.OPERATIONS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.e2e.stack.LostKeys;
import io.clusterapi.model.operations.Protection;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On real nodes, restores and imports do nothing that their user has not asked for. */
@Tag("long")
@Tag("real")
class RealGuardsTest {
  private static final String OLD = "v1.33.4";
  private static final String NEW = "v1.34.3";
  private static final String INFRASTRUCTURE = "infrastructure.cluster.x-k8s.io/v1beta2";
  private static final String PLANE = "demo-control-plane";
  private static final String RESTORE = "snapshot restore demo --yes --timeout 600 --snapshot ";
  private static final String POLICY =
      """
      apiVersion: operations.clusterapi.io/v1alpha1
      kind: RolloutPolicy
      metadata: {name: fleet, namespace: default}
      spec: {stages: [{name: all, clusterSelector: {}, approval: Manual}]}
      """;

  private RealCluster cluster;
  private String snapshot;

  @Test
  void noOperationLosesTheClusterOrBringsBackMoreThanItsData(
      @TempDir Path folder, @TempDir Path exports) throws Exception {
    cluster = new RealCluster("real-guards-");
    try (RealCluster running = cluster) {
      running.quickstart("--kubernetes-version", OLD);
      running.awaitReady(1, 1);
      running.addFolderStore(folder);
      running.write("saved");
      running.clusterctl(0, "snapshot take demo");
      snapshot = running.api().names(OPERATIONS, "EtcdSnapshot", NAMESPACE).getFirst();

      restoreWithoutTemplateOrUnderProtection();
      importACancelledDeletion(exports);
      restoreWhileAnUpgradeIsHeld();
      restoreARetiredAuthority();
    } finally {
      cluster.removeContainers();
    }
  }

  private void restoreWithoutTemplateOrUnderProtection() throws IOException {
    List<String> hosts = listHosts();
    ObjectNode template =
        cluster.api().get(INFRASTRUCTURE, "DevMachineTemplate", NAMESPACE, PLANE).orElseThrow();
    Config config = Config.fromKubeconfig(Files.readString(cluster.adminKubeconfig()));
    config.setClientKeyAlgo("EC");
    try (KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build()) {
      // Only a forced deletion takes a template from its users.
      client
          .genericKubernetesResources(INFRASTRUCTURE, "DevMachineTemplate")
          .inNamespace(NAMESPACE)
          .withName(PLANE)
          .withGracePeriod(0)
          .delete();
    }
    assertThat(restore(1, "")).contains("DevMachineTemplate " + PLANE);

    template.putObject("metadata").put("name", PLANE).put("namespace", NAMESPACE);
    assertThat(cluster.api().create(template)).isTrue();
    protect("'true'");
    assertThat(restore(1, "")).contains(Protection.ANNOTATION);
    protect("null");

    cluster.awaitReady(1, 1);
    assertThat(listHosts()).isEqualTo(hosts);
  }

  private void importACancelledDeletion(Path exports) {
    List<String> hosts = listHosts();
    cluster.clusterctl(0, "delete cluster demo --after 60s");
    cluster.clusterctl(0, "move --to-directory " + exports.resolve("backup"));
    cluster.clusterctl(0, "delete cluster demo --cancel");
    cluster.clusterctl(0, "move --remove-from-source --to-directory " + exports.resolve("lost"));

    assertThat(cluster.clusterctl(0, "move --from-directory " + exports.resolve("backup")))
        .contains("DeletionRequest default/demo-", "will be held in the target");

    Instant overdue = Instant.parse(readRequest().at("/status/deleteAt").asText()).plusSeconds(30);
    cluster.until("the request is overdue", () -> Instant.now().isAfter(overdue));
    assertThat(OperationObjects.describe(readRequest())).startsWith("Held");
    cluster.awaitReady(1, 1);
    assertThat(listHosts()).isEqualTo(hosts);
    cluster.clusterctl(0, "delete cluster demo --cancel");
  }

  private void restoreWhileAnUpgradeIsHeld() {
    RealCluster.apply(cluster.api(), POLICY);
    cluster.until(
        "the policy guards the cluster",
        () ->
            RealCluster.is(
                cluster.api().get(OPERATIONS, "RolloutPolicy", NAMESPACE, "fleet").orElseThrow(),
                "Ready"));
    cluster.patch(CONTROL_PLANE, "KubeadmControlPlane", PLANE, "spec: {version: " + NEW + "}");
    cluster.until("the upgrade is held", this::isHeld);
    cluster.controlPlane().forEach(cluster::destroy);

    assertThat(restore(0, "")).contains("Restored", OLD);

    cluster.awaitReady(1, 1);
    cluster.fetchKubeconfig();
    assertThat(cluster.readVersions()).containsExactly(OLD);
    assertThat(isHeld()).isTrue();
    cluster.clusterctl(5, "rollout status fleet");
    cluster.patch(CONTROL_PLANE, "KubeadmControlPlane", PLANE, "spec: {version: " + OLD + "}");
    cluster.until("nothing is held", () -> !isHeld());
    cluster.api().delete(OPERATIONS, "RolloutPolicy", NAMESPACE, "fleet");
  }

  private void restoreARetiredAuthority() {
    cluster.clusterctl(0, "rotate cluster demo --targets ClusterCA --to retire --timeout 1800");
    cluster.fetchKubeconfig();
    cluster.awaitReady(1, 1);
    LostKeys.delete(cluster.api(), NAMESPACE, "demo-ca");
    cluster.controlPlane().forEach(cluster::destroy);

    assertThat(restore(1, " --again")).contains("RetiredKey", "--allow-retired-keys");
    assertThat(cluster.api().names("v1", "Secret", NAMESPACE)).doesNotContain("demo-ca");

    assertThat(restore(0, " --allow-retired-keys")).contains("Restored");
    cluster.fetchKubeconfig();
    assertThat(cluster.listConfigMaps()).contains("saved");
  }

  /** The command names each restore after its second. */
  private String restore(int exitCode, String options) {
    long second = Instant.now().getEpochSecond();
    cluster.until("a second has passed", () -> Instant.now().getEpochSecond() > second);
    return cluster.clusterctl(exitCode, RESTORE + snapshot + options);
  }

  private void protect(String value) {
    String patch = "metadata: {annotations: {%s: %s}}".formatted(Protection.ANNOTATION, value);
    cluster.patch(CORE, "Cluster", "demo", patch);
  }

  private boolean isHeld() {
    JsonNode object = cluster.api().get(CORE, "Cluster", NAMESPACE, "demo").orElseThrow();
    return RealCluster.condition(object, "RollingOut")
        .path("reason")
        .asText()
        .equals("RolloutHeld");
  }

  private ObjectNode readRequest() {
    return cluster.api().list(OPERATIONS, "DeletionRequest", NAMESPACE).items().getFirst();
  }

  private List<String> listHosts() {
    return cluster.machines("").stream().map(one -> one.at("/spec/providerID").asText()).toList();
  }
}
