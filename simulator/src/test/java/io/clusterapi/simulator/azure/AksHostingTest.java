package io.clusterapi.simulator.azure;

import static io.clusterapi.embedded.test.Patience.await;
import static io.clusterapi.simulator.azure.ArmRest.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.workload.WorkloadClusters;
import io.clusterapi.simulator.workload.WorkloadSettings;
import io.clusterapi.simulator.workload.store.Json;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Kubernetes of the simulated AKS, as a client sees it. */
@Tag("ci")
class AksHostingTest extends OnAks {
  @Override
  Simulator.KubernetesFactory kubernetes() {
    return (vertx, data, endpoints, machines, ledger, clock) -> {
      WorkloadClusters clusters =
          new WorkloadClusters(
              vertx, data, endpoints, ledger, clock, WorkloadSettings.of(new Properties()));
      clusters.start(machines);
      return clusters;
    };
  }

  private String kubeconfig(String role) {
    String encoded =
        json(arm.post(CLUSTER + "/listCluster" + role + "Credential"))
            .at("/kubeconfigs/0/value")
            .asText();
    return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
  }

  private static KubernetesClient connect(String kubeconfig) {
    Config config = Config.fromKubeconfig(kubeconfig);
    config.setClientKeyAlgo("EC");
    config.setRequestRetryBackoffLimit(0);
    return new KubernetesClientBuilder().withConfig(config).build();
  }

  private KubernetesClient connectWith(String token) {
    ObjectNode config = Json.template(kubeconfig("User"));
    config.withObject("/users/0/user").removeAll().put("token", token);
    return connect(config.toString());
  }

  private static List<Node> nodes(KubernetesClient client, String pool) {
    return client.nodes().withLabel("kubernetes.azure.com/agentpool", pool).list().getItems();
  }

  private static void awaitReady(KubernetesClient client, String pool, String... versions) {
    await()
        .ignoreExceptions()
        .untilAsserted(() ->
            assertThat(nodes(client, pool))
                .allMatch(Readiness::isNodeReady)
                .extracting(node -> node.getStatus().getNodeInfo().getKubeletVersion())
                .containsExactly(versions));
  }

  @Test
  void nodesFollowTheirPoolThroughAnUpgradeAndARestart() {
    done(create(""));
    done(
        pool(
            "win",
            "count: 2, osType: Windows, nodeLabels: {a: b}, nodeTaints: ['k=v:NoSchedule']"));
    try (KubernetesClient client = connect(kubeconfig("Admin"))) {
      awaitReady(client, "win", "v1.32.3", "v1.32.3");
      Node first = nodes(client, "win").getFirst();
      assertThat(first.getMetadata().getLabels())
          .containsEntry("a", "b")
          .containsEntry("kubernetes.io/os", "windows");
      assertThat(first.getSpec().getTaints()).extracting(Taint::getKey).containsExactly("k");
      assertThat(first.getSpec().getProviderID())
          .endsWith(
              "/mc_g_c_westeurope/providers/Microsoft.Compute/virtualMachineScaleSets/akswin/virtualMachines/0");
      done(pool("win", "nodeLabels: {}, nodeTaints: []"));
      await()
          .until(() ->
              nodes(client, "win").stream()
                  .allMatch(node ->
                      node.getSpec().getTaints().isEmpty()
                          && !node.getMetadata().getLabels().containsKey("a")));

      done(cluster("kubernetesVersion: 1.33.0"));
      HttpResponse<String> upgrade = pool("win", "orchestratorVersion: 1.33.0");
      step();
      step();
      awaitReady(client, "win", "v1.33.0", "v1.32.3", "v1.33.0");
      stop();
      start();
      done(upgrade);
      awaitReady(client, "win", "v1.33.0", "v1.33.0");
      assertThat(client.getKubernetesVersion().getGitVersion()).isEqualTo("v1.33.0");

      done(arm.post(POOLS + "win/deleteMachines", "{\"machineNames\":[\"akswin000000\"]}"));
      awaitReady(client, "win", "v1.33.0");
      assertThat(nodes(client, "win").getFirst().getMetadata().getName()).isEqualTo("akswin000001");

      done(arm.post(CLUSTER + "/stop"));
      await()
          .untilAsserted(() ->
              assertThatThrownBy(() -> nodes(client, "win"))
                  .isInstanceOf(KubernetesClientException.class));
      done(arm.post(CLUSTER + "/start"));
      awaitReady(client, "win", "v1.33.0");
      done(arm.post(CLUSTER + "/rotateClusterCertificates"));
      await()
          .untilAsserted(() ->
              assertThatThrownBy(() -> nodes(client, "win"))
                  .isInstanceOf(KubernetesClientException.class));
    }
    try (KubernetesClient renewed = connect(kubeconfig("Admin"))) {
      awaitReady(renewed, "sys", "v1.32.3");
    }
  }

  @Test
  void aClusterWithoutLocalAccountsTakesOnlyTokensForAks() {
    done(create("disableLocalAccounts: true, aadProfile: {managed: true, enableAzureRBAC: true}"));
    refused(arm.post(CLUSTER + "/listClusterAdminCredential"), 400, "BadRequest");
    assertThat(kubeconfig("User")).contains("kubelogin").doesNotContain("client-key-data");
    String token =
        json(arm.login(
                ArmRest.TENANT, ArmRest.CLIENT, AzureInventory.PASSWORD, TokenEndpoint.AKS_SERVER))
            .path("access_token")
            .asText();

    try (KubernetesClient right = connectWith(token);
        KubernetesClient wrong = connectWith(arm.token)) {
      awaitReady(right, "sys", "v1.32.3");
      assertThatThrownBy(() -> nodes(wrong, "sys")).hasMessageContaining("Unauthorized");
    }
    assertThat(
            TokenEndpoint.isValidForAks(
                token, Clock.offset(Clock.systemUTC(), Duration.ofHours(1))))
        .isFalse();
    arm.token = token;
    assertThat(arm.get(CLUSTER).statusCode()).isEqualTo(401);
  }

  @Test
  void nodesWithoutANetworkPluginAreNotReady() {
    done(create("networkProfile: {networkPlugin: none}"));
    try (KubernetesClient client = connect(kubeconfig("Admin"))) {
      await()
          .ignoreExceptions()
          .untilAsserted(
              () -> assertThat(nodes(client, "sys").toString()).contains("NetworkPluginNotReady"));
    }
  }
}
