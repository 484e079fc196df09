package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.gateway.http.GatewayClient.Reply;
import io.clusterapi.model.Owner;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NamespacesTest {
  private static final String NAMESPACES = "/api/v1/namespaces";

  @TempDir private Path folder;
  private GatewayServer gateway;
  private GatewayClient client;

  @BeforeEach
  void start() {
    gateway = new GatewayServer(folder, List.of(Owner.CLUSTER, Owner.CONTROLPLANE));
    client = new GatewayClient(gateway);
  }

  @AfterEach
  void stop() {
    client.close();
    gateway.close();
  }

  @Test
  void aNamespaceKeepsItsLabelsAndIsWatched() {
    gateway.namespaces.start();
    List<JsonNode> lines = client.watch(NAMESPACES + "?watch=1");
    Reply made =
        client.post(
            NAMESPACES,
            """
            {"apiVersion":"v1","kind":"Namespace",
             "metadata":{"name":"team-a","labels":{"team":"a"},"annotations":{"note":"x"}}}
            """);

    assertThat(made.code()).as(made.message()).isEqualTo(201);
    assertThat(made.body().at("/metadata/labels/team").asText()).isEqualTo("a");
    assertThat(made.body().at("/metadata/labels/kubernetes.io~1metadata.name").asText())
        .isEqualTo("team-a");
    assertThat(made.body().at("/status/phase").asText()).isEqualTo("Active");
    assertThat(client.get(NAMESPACES + "?labelSelector=team%3Da").body().path("items")).hasSize(1);
    assertThat(client.get(NAMESPACES + "/nobodys").code()).isEqualTo(404);
    await()
        .untilAsserted(() ->
            assertThat(lines)
                .extracting(line -> line.at("/object/metadata/name").asText())
                .contains("default", "team-a"));
  }

  @Test
  void theFirstObjectMakesItsNamespace() {
    assertThat(client.post(NAMESPACES + "/unmade/configmaps", configMap("a")).code())
        .isEqualTo(201);

    assertThat(client.get(NAMESPACES + "/unmade").code()).isEqualTo(200);
  }

  @Test
  void whatIsRefusedOrOnlyTriedMakesNone() {
    client.post(NAMESPACES + "/tried/configmaps?dryRun=All", configMap("a"));
    client.post(NAMESPACES + "/refused/configmaps", configMap("_"));

    assertThat(client.get(NAMESPACES + "/tried").code()).isEqualTo(404);
    assertThat(client.get(NAMESPACES + "/refused").code()).isEqualTo(404);
  }

  @Test
  void namespacesInUseFromBeforeGetTheirObjects() {
    client.post(NAMESPACES + "/old/configmaps", configMap("a"));
    String uid = client.get(NAMESPACES + "/old").body().at("/metadata/uid").asText();
    client.send(
        "PUT",
        NAMESPACES + "/old/finalize",
        GatewayClient.ADMIN,
        "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"old\",\"uid\":\""
            + uid
            + "\"}}");
    client.send("DELETE", NAMESPACES + "/old", GatewayClient.ADMIN, null);
    assertThat(client.get(NAMESPACES + "/old").code()).isEqualTo(404);

    gateway.namespaces.start();

    await().untilAsserted(() -> assertThat(client.get(NAMESPACES + "/old").code()).isEqualTo(200));
  }

  @Test
  void aNamespaceGoesAfterEverythingInItAndItsClustersFirst() {
    gateway.namespaces.start();
    String clusters = "/apis/cluster.x-k8s.io/v1beta2/namespaces/team/clusters";
    assertThat(client.post(clusters, CLUSTER).code()).isEqualTo(201);
    client.post(NAMESPACES + "/team/configmaps", configMap("a"));

    Reply asked = client.send("DELETE", NAMESPACES + "/team", GatewayClient.ADMIN, null);

    assertThat(asked.code()).isEqualTo(200);
    assertThat(asked.body().at("/status/phase").asText()).isEqualTo("Terminating");
    await()
        .untilAsserted(() ->
            assertThat(client.get(NAMESPACES + "/team").body().at("/status/conditions/0/message"))
                .asString()
                .contains("waiting for 1 clusters.cluster.x-k8s.io", "demo"));
    assertThat(client.get(NAMESPACES + "/team/configmaps/a").code()).isEqualTo(200);
    Reply late = client.post(NAMESPACES + "/team/configmaps", configMap("late"));
    assertThat(late.code()).isEqualTo(403);
    assertThat(late.message()).contains("because it is being terminated");

    letGo(clusters + "/demo");

    await().untilAsserted(() -> assertThat(client.get(NAMESPACES + "/team").code()).isEqualTo(404));
    assertThat(client.get(NAMESPACES + "/team/configmaps").body().path("items")).isEmpty();
  }

  @Test
  void aWriteDoesNotTakeTheFinalizerOff() {
    client.post(
        NAMESPACES,
        "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"kept\"}}");

    Reply replaced =
        client.send(
            "PUT",
            NAMESPACES + "/kept",
            GatewayClient.ADMIN,
            "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"kept\",\"labels\":{\"a\":\"b\"}},\"spec\":{}}");

    assertThat(replaced.code()).as(replaced.message()).isEqualTo(200);
    assertThat(replaced.body().at("/metadata/finalizers/0").asText()).isEqualTo("kubernetes");
    assertThat(replaced.body().at("/spec/finalizers/0").asText()).isEqualTo("kubernetes");
    assertThat(replaced.body().at("/metadata/labels/a").asText()).isEqualTo("b");
  }

  @Test
  void theDefaultNamespaceStays() {
    gateway.namespaces.start();
    await()
        .untilAsserted(() -> assertThat(client.get(NAMESPACES + "/default").code()).isEqualTo(200));

    Reply refused = client.send("DELETE", NAMESPACES + "/default", GatewayClient.ADMIN, null);

    assertThat(refused.code()).isEqualTo(403);
    assertThat(client.send("DELETE", NAMESPACES, GatewayClient.ADMIN, null).code()).isEqualTo(405);
  }

  /** As cluster-svc does once nothing of the Cluster is left. */
  private void letGo(String cluster) {
    Reply patched =
        client.send(
            "PATCH",
            cluster,
            GatewayClient.ADMIN,
            "{\"metadata\":{\"finalizers\":null}}",
            "Content-Type",
            "application/merge-patch+json");
    assertThat(patched.code()).as(patched.message()).isEqualTo(200);
  }

  private static String configMap(String name) {
    return "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"%s\"}}"
        .formatted(name);
  }

  private static final String CLUSTER =
      """
      {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster",
       "metadata":{"name":"demo","finalizers":["cluster.cluster.x-k8s.io"]},
       "spec":{"infrastructureRef":
         {"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSCluster","name":"demo"}}}
      """;
}
