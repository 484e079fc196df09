package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.model.Owner;
import io.clusterapi.model.usage.Need;
import io.clusterapi.model.usage.ObjectUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Secrets, ConfigMaps and Namespaces of the host cluster, as the services see them. */
class HostSourcesTest {
  private static final List<String> OF_A_NEW_CLUSTER = List.of("Reconciling");
  private static final String SECRETS = "/api/v1/namespaces/team/secrets";
  private static final String CLUSTERS = "/apis/cluster.x-k8s.io/v1beta2/namespaces/team/clusters";
  private static final String SETS =
      "/apis/addons.cluster.x-k8s.io/v1beta2/namespaces/team/clusterresourcesets";

  private static final String KUBECONFIG =
      """
      {"apiVersion": "v1", "kind": "Secret", "type": "cluster.x-k8s.io/secret",
       "metadata": {"name": "demo-kubeconfig", "labels": {"cluster.x-k8s.io/cluster-name": "demo"},
         "ownerReferences": [{"apiVersion": "controlplane.cluster.x-k8s.io/v1beta2",
           "kind": "KubeadmControlPlane", "name": "demo-cp", "uid": "17", "controller": true}]},
       "data": {"value": "YQ=="}}
      """;

  private static final String USER_KUBECONFIG =
      KUBECONFIG
          .replace("demo-kubeconfig", "demo-user-kubeconfig")
          .replace("KubeadmControlPlane", "AWSManagedControlPlane");

  @TempDir Path folder;
  private HostServer host;
  private GatewayServer gateway;
  private GatewayClient client;

  @BeforeEach
  void start() throws IOException {
    TestCertificates authority = new TestCertificates(folder);
    host = new HostServer(folder);
    host.trusts(HostServer.trust(authority.ca(), authority.ca()));
    host.send("POST", "/api/v1/namespaces", named("Namespace", "team", ""));
    gateway = gateway("gateway");
    client = new GatewayClient(gateway);
  }

  private GatewayServer gateway(String name) throws IOException {
    GatewayServer server =
        new GatewayServer(
            Files.createDirectories(folder.resolve(name)),
            List.of(Owner.CLUSTER, Owner.MACHINE, Owner.CONTROLPLANE),
            Optional.empty(),
            Optional.of(host.settings()));
    server.namespaces.start();
    server.awaitHost();
    return server;
  }

  @AfterEach
  void stop() {
    client.close();
    gateway.close();
    host.close();
  }

  private static String named(String kind, String name, String more) {
    return "{\"apiVersion\": \"v1\", \"kind\": \"%s\", \"metadata\": {\"name\": \"%s\"}%s}"
        .formatted(kind, name, more);
  }

  private static String secret(String name, String value) {
    return named("Secret", name, ", \"stringData\": {\"key\": \"%s\"}".formatted(value));
  }

  private static String cluster(String name) {
    return """
    {"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster", "metadata": {"name": "%s"},
     "spec": {"infrastructureRef":
       {"apiGroup": "infrastructure.cluster.x-k8s.io", "kind": "AWSCluster", "name": "x"}}}
    """
        .formatted(name);
  }

  private static String set(String secret) {
    return """
    {"apiVersion": "addons.cluster.x-k8s.io/v1beta2", "kind": "ClusterResourceSet",
     "metadata": {"name": "addons"},
     "spec": {"clusterSelector": {"matchLabels": {"a": "b"}},
              "resources": [{"kind": "Secret", "name": "%s"}]}}
    """
        .formatted(secret);
  }

  /** What controlplane-svc has. */
  private JsonNode stored(String name) {
    return client.get(SECRETS + "/" + name).body();
  }

  @Test
  void aSecretIsKnownToTheServicesWhileAnObjectNamesIt() {
    host.send("POST", SECRETS, secret("csi", "one"));
    host.send("POST", SECRETS, secret("of-another-program", "private"));

    assertThat(client.post(SETS, set("csi")).code()).isEqualTo(201);
    await().until(() -> stored("csi").at("/data/key").asText().equals("b25l"));

    host.send("PUT", SECRETS + "/csi", secret("csi", "two"));
    await().until(() -> stored("csi").at("/data/key").asText().equals("dHdv"));
    assertThat(stored("of-another-program").path("code").asInt()).isEqualTo(404);

    client.send("DELETE", SETS + "/addons", GatewayClient.ADMIN, null);
    await().until(() -> stored("csi").path("code").asInt() == 404);
    assertThat(host.send("GET", SECRETS + "/csi", null).code()).isEqualTo(200);
  }

  @Test
  void theCertificatesOfAUserAreKnownBeforeTheCluster() {
    host.send("POST", SECRETS, secret("demo-ca", "mine"));

    assertThat(client.post(CLUSTERS, cluster("demo")).code()).isEqualTo(201);

    assertThat(stored("demo-ca").at("/data/key").asText())
        .as("at once: a missing one would be generated")
        .isEqualTo("bWluZQ==");
  }

  @Test
  void theKubeconfigOfAClusterIsWrittenToTheHost() {
    client.post(CLUSTERS, cluster("demo"));

    Answer made = gateway.store("POST", SECRETS, KUBECONFIG);
    assertThat(made.code()).as(made.body().toString()).isEqualTo(201);
    gateway.store("POST", SECRETS, KUBECONFIG.replace("demo-kubeconfig", "demo-ca"));

    await().until(() -> host.send("GET", SECRETS + "/demo-kubeconfig", null).code() == 200);
    JsonNode published = host.send("GET", SECRETS + "/demo-kubeconfig", null).body();
    assertThat(published.path("type").asText()).isEqualTo("cluster.x-k8s.io/secret");
    assertThat(published.at("/metadata/labels/cluster.x-k8s.io~1cluster-name").asText())
        .isEqualTo("demo");
    assertThat(published.at("/metadata/ownerReferences/0/name").asText()).isEqualTo("demo-cp");
    assertThat(published.at("/data/value").asText()).isEqualTo("YQ==");

    host.send("DELETE", SECRETS + "/demo-kubeconfig", null);
    await("it was deleted by mistake")
        .until(() -> host.send("GET", SECRETS + "/demo-kubeconfig", null).code() == 200);

    gateway.store("DELETE", SECRETS + "/demo-kubeconfig", null);
    await().until(() -> host.send("GET", SECRETS + "/demo-kubeconfig", null).code() == 404);
    assertThat(host.send("GET", SECRETS + "/demo-ca", null).code())
        .as("keys of authorities stay")
        .isEqualTo(404);
  }

  @Test
  void theUserKubeconfigOfEksIsWrittenToTheHostButNoBootstrapDataOfSuchAName() {
    String bootstrapData =
        KUBECONFIG
            .replace("controlplane.cluster", "bootstrap.cluster")
            .replace("KubeadmControlPlane", "KubeadmConfig")
            .replace("demo", "other");
    gateway.store("POST", SECRETS, bootstrapData);
    gateway.store("POST", SECRETS, bootstrapData.replace("-kubeconfig", "-user-kubeconfig"));
    gateway.store("POST", SECRETS, KUBECONFIG.replace("demo-kubeconfig", "mislabelled-kubeconfig"));

    gateway.store("POST", SECRETS, USER_KUBECONFIG);

    await().until(() -> host.send("GET", SECRETS + "/demo-user-kubeconfig", null).code() == 200);
    assertThat(host.send("GET", SECRETS, null).body().path("items"))
        .extracting(secret -> secret.at("/metadata/name").asText())
        .containsExactly("demo-user-kubeconfig");
  }

  @Test
  void aRefusedUserKubeconfigShowsOnTheClusterOfItsLabel() {
    client.post(CLUSTERS, cluster("demo"));
    client.post(CLUSTERS, cluster("demo-user"));
    host.refusal = "exceeded quota: secrets";
    gateway.store("POST", SECRETS, USER_KUBECONFIG);

    await().until(() -> !conditions("demo").equals(OF_A_NEW_CLUSTER));
    assertThat(conditions("demo")).containsExactly("Reconciling", "UserKubeconfigPublished");
    assertThat(conditions("demo-user")).isEqualTo(OF_A_NEW_CLUSTER);

    gateway.store("DELETE", SECRETS + "/demo-user-kubeconfig", null);
    await().until(() -> conditions("demo").equals(OF_A_NEW_CLUSTER));
  }

  private List<String> conditions(String cluster) {
    return client
        .get(CLUSTERS + "/" + cluster)
        .body()
        .at("/status/conditions")
        .findValuesAsText("type");
  }

  @Test
  void theHostsSecretReplacesAStoredOneUnlessThatIsAClustersOwn() {
    client.post(CLUSTERS, cluster("demo"));
    for (String name : List.of("demo-ca", "registry-ca")) {
      gateway.store("POST", SECRETS, secret(name, "one"));
    }
    client.post(SETS, set("registry-ca"));
    for (String name : List.of("demo-ca", "registry-ca")) {
      host.send("POST", SECRETS, secret(name, "two"));
    }

    await().until(() -> stored("registry-ca").at("/data/key").asText().equals("dHdv"));
    assertThat(stored("demo-ca").at("/data/key").asText()).isEqualTo("b25l");
  }

  @Test
  void aRefusedKubeconfigShowsOnItsClusterAndIsWrittenLater() {
    client.post(CLUSTERS, cluster("demo"));
    host.refusal = "exceeded quota: secrets";
    gateway.store("POST", SECRETS, KUBECONFIG);

    await()
        .untilAsserted(() ->
            assertThat(client.get(CLUSTERS + "/demo").body().at("/status/conditions").toString())
                .contains(
                    "KubeconfigPublished", "rejected Secret team/demo-kubeconfig: exceeded quota"));

    host.refusal = "";
    await().until(() -> host.send("GET", SECRETS + "/demo-kubeconfig", null).code() == 200);
    await().until(() -> conditions("demo").equals(OF_A_NEW_CLUSTER));
  }

  @Test
  void theHostSendsTheContentsOfNamedSecretsOnly() {
    await().until(() -> host.accepted.containsKey("watch /api/v1/secrets"));

    assertThat(host.accepted.get("list /api/v1/secrets")).contains("as=PartialObjectMetadataList;");
    assertThat(host.accepted.get("watch /api/v1/secrets")).contains("as=PartialObjectMetadata;");
  }

  @Test
  void aStoppedServiceHoldsUpOnlyTheNamespacesThatHadItsObjects() {
    String machines = "/apis/cluster.x-k8s.io/v1beta2/namespaces/%s/machinedrainrules";
    host.send("POST", "/api/v1/namespaces", named("Namespace", "unused", ""));
    host.send("POST", "/api/v1/namespaces", named("Namespace", "used", ""));
    client.post(SETS, set("csi"));
    assertThat(
            client
                .post(
                    machines.formatted("used"),
                    "---\n{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDrainRule, metadata: {name: r}, spec: {drain: {behavior: Skip}}}")
                .code())
        .isEqualTo(201);
    await()
        .until(() ->
            client
                .get("/api/v1/namespaces/used")
                .body()
                .at("/metadata/annotations")
                .has("used-by.capi.clusterapi.io/machine"));
    gateway.service(Owner.MACHINE).close();
    assertThat(client.get(machines.formatted("unused")).code())
        .as("no false empty list while the namespace lives")
        .isEqualTo(503);

    List.of("used", "team", "unused")
        .forEach(name -> host.send("DELETE", "/api/v1/namespaces/" + name, null));

    await().until(() -> client.get(machines.formatted("unused")).code() == 200);
    assertThat(
            client
                .get(
                    machines.formatted("unused"),
                    "Accept",
                    "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1")
                .body()
                .path("kind")
                .asText())
        .isEqualTo("PartialObjectMetadataList");
    await("the stages pass the stopped service")
        .until(() ->
            client
                    .send(
                        "DELETE",
                        "/apis/bootstrap.cluster.x-k8s.io/v1beta2/namespaces/team/kubeadmconfigtemplates",
                        GatewayClient.ADMIN,
                        null)
                    .code()
                == 200);
    assertThat(client.send("DELETE", machines.formatted("team"), GatewayClient.ADMIN, null).code())
        .isEqualTo(200);
    assertThat(client.get(SETS + "/addons").code()).isEqualTo(404);
    assertThat(client.get(machines.formatted("used")).code()).isEqualTo(503);
  }

  @Test
  void objectsAreMadeInNamespacesOfTheHostOnly() {
    GatewayClient.Reply refused =
        client.post(CLUSTERS.replace("/team/", "/taem/"), cluster("demo"));
    assertThat(refused.code()).isEqualTo(404);
    assertThat(refused.message()).contains("namespaces \"taem\" not found");

    assertThat(client.post(SECRETS, secret("a", "b")).message())
        .contains("secrets are managed by the host cluster");
  }

  @Test
  void aNamespaceHasTheLabelsThatItHasInTheHost() {
    String path = "/api/v1/namespaces/team";
    String labelled =
        """
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team", "labels": {"%s": "a"}}}
        """;
    host.send("PUT", path, labelled.formatted("first"));
    client.post(CLUSTERS, cluster("demo"));
    await().until(() -> client.get(path).body().at("/metadata/labels").has("first"));

    host.send("PUT", path, labelled.formatted("second"));

    await().until(() -> client.get(path).body().at("/metadata/labels").has("second"));
    assertThat(client.get(path).body().at("/metadata/labels").has("first")).isFalse();
  }

  @Test
  void aNamespaceTheHostDeletesIsEmptiedClustersFirst() {
    host.send("POST", SECRETS, secret("csi", "one"));
    client.post(SETS, set("csi"));
    await().until(() -> stored("csi").has("data"));
    client.post(
        CLUSTERS,
        cluster("demo")
            .replace("\"name\": \"demo\"", "\"name\": \"demo\", \"finalizers\": [\"a/b\"]"));
    await().until(() -> client.get("/api/v1/namespaces/team").code() == 200);

    host.send("DELETE", "/api/v1/namespaces/team", null);
    host.send("DELETE", SECRETS + "/csi", null);

    await()
        .until(
            () -> client.get(CLUSTERS + "/demo").body().at("/metadata").has("deletionTimestamp"));
    GatewayClient.Reply early = client.send("DELETE", SETS, GatewayClient.ADMIN, null);
    assertThat(early.code()).isEqualTo(409);
    assertThat(early.message()).contains("after the namespace's clusters have been deleted");
    assertThat(stored("csi").has("data")).as("a cluster may need it to its end").isTrue();

    client.send(
        "PATCH",
        CLUSTERS + "/demo",
        GatewayClient.ADMIN,
        "{\"metadata\": {\"finalizers\": null}}",
        "Content-Type",
        "application/merge-patch+json");
    await().until(() -> client.get(SETS + "/addons").code() == 404);
    await().until(() -> client.get("/api/v1/namespaces/team").code() == 404);
    assertThat(stored("csi").path("code").asInt()).isEqualTo(404);
  }

  @Test
  void theCopyOfCredentialsInUseOutlivesItsOriginalAndYieldsToANewOne() {
    gateway
        .service(Owner.CONTROLPLANE)
        .useCredentials(
            new ObjectUser(
                "", "AzureCluster", "team", "shop", "shop", Need.CREDENTIALS, false, true));
    host.send("POST", SECRETS, secret("azure", "one").replace("key", "clientSecret"));
    client.post(SETS, set("azure"));
    await().until(() -> stored("azure").has("data"));

    host.send("DELETE", SECRETS + "/azure", null);
    await().until(() -> stored("azure").path("metadata").has("deletionTimestamp"));

    host.send("POST", SECRETS, secret("azure", "two").replace("key", "clientSecret"));
    await().until(() -> stored("azure").at("/data/clientSecret").asText().equals("dHdv"));
    assertThat(stored("azure").path("metadata").has("deletionTimestamp")).isFalse();
  }
}
