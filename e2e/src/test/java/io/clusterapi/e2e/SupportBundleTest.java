package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.GatheredBundle;
import io.clusterapi.e2e.stack.Leaks;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.support.Diagnostics;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A stranger names a cluster's faults from its bundle, and finds no secret and no other tenant. */
@Tag("ci")
@Simulated
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class SupportBundleTest {
  private static final String OPERATIONS = "operations.clusterapi.io/v1alpha1";
  private static final String ID = "[0-9a-f-]{36}";
  private static final String INLINE = "inline-5b1e9c7a3f";
  private static final String ACCESS_KEY = "access-8d2f6a4c0e";
  private static final String ENCRYPTION_KEY = "Qk" + "7".repeat(40) + "A=";

  /** The ID that each other cloud gives a call. Their clusters belong to another tenant. */
  private static final Map<String, String> CLOUDS =
      Map.of("azure", "x-ms-correlation-request-id", "vsphere", "opID", "maas", "MAAS-trace-id");

  private final Stack stack;
  private final TestCluster shop;
  private final SimulatedClouds clouds;
  private Path folder;
  private Path viewer;
  private Leaks leaks;

  SupportBundleTest(Stack stack) {
    this.stack = stack;
    this.shop = new TestCluster(stack, "retail", "shop");
    this.clouds = new SimulatedClouds(stack);
  }

  @BeforeAll
  void plantsFiveFaults(@TempDir Path temporary) throws IOException, InterruptedException {
    folder = temporary;
    viewer = registerViewer();
    shop.apply(1, 1).awaitReady(1, 1);
    Map<String, String> canaries = shop.keys();
    canaries.putAll(Map.of("inline", INLINE, "access", ACCESS_KEY, "encryption", ENCRYPTION_KEY));
    StateFolder state = stack.local().options().state();
    canaries.put("internal token", Files.readString(state.internalToken()).strip());
    canaries.put("database password", Files.readString(state.postgresPassword()).strip());
    leaks = new Leaks(canaries);
    clouds
        .rule("ec2:RunInstances", "error")
        .put("status", 403)
        .put("code", "UnauthorizedOperation");
    clouds.rule("s3:*", "error").put("status", 403).put("code", "AccessDenied");
    for (String action : List.of("resources:*", "vsphere:FindByInventoryPath", "maas:*")) {
      clouds.rule(action, "error");
    }
    clouds.begin();
    for (String cloud : CLOUDS.keySet().stream().sorted().toList()) {
      new Recipe(cloud, "finance", "ledger-" + cloud, Recipe.KUBERNETES, 1, 0)
          .bundle(List.of())
          .apply(stack.api(), _ -> {});
    }
    blockADrain();
    shop.scaleWorkers(2);
    awaitText(TestCluster.AWS, "AWSMachine", "UnauthorizedOperation");
    declareBrokenObjects();
    awaitText(OPERATIONS, "SnapshotStore", "AccessDenied");
    stack
        .api()
        .patch(
            TestCluster.CONTROL_PLANE,
            "KubeadmControlPlane",
            "retail",
            "shop-control-plane",
            ClassCluster.yaml(
                "{spec: {version: v1.36.1, kubeadmConfigSpec: {files: [{path: /etc/login, content: %s}]}}}"
                    .formatted(INLINE)));
    awaitText(TestCluster.CORE, "Cluster", "new-year");
  }

  @Test
  @Order(1)
  void fiveFaultsAreNamedInTheSummary() throws IOException {
    GatheredBundle bundle = gather("shop -n retail");
    assertThat(bundle.summary())
        .contains("feature level")
        .containsPattern("403, UnauthorizedOperation, request-id " + ID + ".*RunInstances")
        .contains(
            "MachineDeployment shop-gpu refers to AWSMachineTemplate absent, which does not exist")
        .containsPattern("Machine shop-md-0-\\S+ DrainingNode.*guarded.*disruption budget")
        .containsPattern("(?s)Held:.*new-year")
        .containsPattern("SnapshotStore main: .*403 AccessDenied")
        .containsPattern("AccessDenied, .*x-amz-request-id " + ID)
        .doesNotContain(
            "does not respond", "does not answer", "not healthy", "Not gathered", "finance");
    assertThat(bundle.summary().lines()).hasSizeLessThan(50);
    assertThat(bundle.text("operations.yaml")).contains("reason: Unauthorized");
    assertThat(bundle.text("clusters/retail/shop/history.txt")).contains("v1.36.1");
    assertThat(bundle.text("clusters/retail/shop/objects.yaml"))
        .contains("/etc/login", "kind: AWSMachineTemplate", "2027-02-01T00:00:00Z")
        .doesNotContain("\nkind: Secret");
    assertThat(bundle.yaml("settings.yaml").at("/provider-aws/capi.aws.endpoint").asText())
        .startsWith("http://127.0.0.1");
    assertThat(bundle.find(leaks)).isEmpty();
  }

  @Test
  @Order(2)
  void thePlanesBundleHasTheRequestIdsOfEachCloudAndNoConditionHas() throws IOException {
    GatheredBundle bundle = gather("");
    CLOUDS.forEach((cloud, name) ->
        assertThat(bundle.yaml("failed-calls.yaml"))
            .as(cloud)
            .filteredOn(call -> call.path("cluster").asText().equals("ledger-" + cloud))
            .map(call -> call.path("requestIDs").path(name).asText())
            .anyMatch(id -> id.length() > 16));
    for (JsonNode call : bundle.yaml("failed-calls.yaml")) {
      for (JsonNode id : call.path("requestIDs")) {
        assertThat(bundle.files().keySet())
            .filteredOn(file -> bundle.text(file).contains(id.asText()))
            .isSubsetOf("failed-calls.yaml", "SUMMARY.txt");
      }
    }
    assertThat(bundle.text("clusters.txt")).contains("shop", "ledger-maas");
    assertThat(bundle.text("clusters/retail/shop/objects.yaml")).contains("/etc/login");
    assertThat(bundle.find(leaks)).isEmpty();
    assertThat(gather("--max-clusters 1").summary()).contains("history of 3 more clusters");
  }

  @Test
  @Order(3)
  void aReaderOfOneNamespaceGetsNothingElse() throws IOException {
    for (String arguments : List.of("shop", "")) {
      GatheredBundle bundle = GatheredBundle.of(viewer, folder, arguments);
      assertThat(bundle.summary())
          .contains("UnauthorizedOperation, request-id", "Settings, consumer lag");
      assertThat(bundle.files().keySet()).doesNotContain("settings.yaml", "consumer-lag.yaml");
      assertThat(bundle.files().toString())
          .doesNotContain("finance", "ledger-", "capi.aws.endpoint", "capi.relay.lag");
    }
    Path file = folder.resolve("refused.zip");
    assertThat(Commands.clusterctl(viewer, 1, "support-bundle ledger-maas -n finance -o " + file))
        .contains("cannot get resource \"clusters\"");
    assertThat(file).doesNotExist();
    for (String path : List.of("diagnostics", "namespaces/finance/diagnostics/ledger-maas")) {
      assertThatThrownBy(() ->
              ApiClient.of(viewer).read("/apis/" + Diagnostics.API_VERSION + "/" + path, "read"))
          .hasMessageContaining("cannot list resource \"diagnostics\"");
    }
  }

  @Test
  @Order(4)
  void noFileIsReplacedAndNoneIsLeftBehind() throws IOException {
    Path own = Files.createDirectory(folder.resolve("own"));
    Path file = Files.writeString(own.resolve("old.zip"), "old");
    Path kubeconfig = stack.local().kubeconfig();
    assertThat(Commands.clusterctl(kubeconfig, 1, "support-bundle -o " + file))
        .contains("already exists");
    assertThat(file).hasContent("old");
    assertThat(
            Commands.clusterctl(kubeconfig, 1, "support-bundle shpo -o " + own.resolve("new.zip")))
        .contains("There is no cluster shpo");
    assertThat(own.toFile().list()).containsExactly("old.zip");
  }

  @Test
  @Order(5)
  void aPartOfThePlaneThatIsDownIsAFinding() throws IOException, InterruptedException {
    stack.local().kill(Component.MACHINE);
    ObjectNode pause = ClassCluster.yaml("{spec: {paused: true}}");
    stack.api().patch(TestCluster.CORE, "Cluster", "retail", "shop", pause);
    awaitText(TestCluster.CONTROL_PLANE, "KubeadmControlPlane", "\"reason\":\"Paused\"");
    assertThat(gather("shop -n retail").summary())
        .contains(
            "machine-svc does not respond.", "The objects of machine-svc", "UnauthorizedOperation")
        .containsPattern("machine-svc lags behind Kafka by \\d+ record")
        .doesNotContain("which does not exist");
    stack.plane().log().setUp(false);
    stack.local().kill(Component.CLUSTER);
    GatheredBundle bundle = gather("shop -n retail");
    assertThat(bundle.summary()).contains("Kafka did not answer", "cluster-svc does not respond.");
    assertThat(bundle.text("clusters/retail/shop/objects.yaml")).contains("kind: AWSMachine\n");
    stack.local().kill(Component.GATEWAY);
    assertThat(gather("").summary()).contains("The gateway does not respond");
  }

  private GatheredBundle gather(String arguments) throws IOException {
    return GatheredBundle.of(stack.local().kubeconfig(), folder, arguments);
  }

  private Path registerViewer() throws IOException {
    LocalStack local = stack.local();
    Files.writeString(
        local.options().state().apiTokens(),
        "token-of-a-viewer,vera,vera,retail-viewers\n",
        StandardOpenOption.APPEND);
    local.kill(Component.GATEWAY);
    local.startService(Component.GATEWAY);
    JsonNode kubeconfig = Manifests.value(Files.readString(local.kubeconfig()), Limits.DEFAULT);
    kubeconfig.withObject("/users/0").putObject("user").put("token", "token-of-a-viewer");
    kubeconfig.withObject("/contexts/0/context").put("namespace", "retail");
    await().atMost(Settings.patience()).until(stack.api()::ready);
    return Files.writeString(folder.resolve("viewer.kubeconfig"), kubeconfig.toString());
  }

  private void blockADrain() {
    ObjectNode worker = shop.workerMachines().getFirst();
    try (KubernetesClient workload = WorkloadCluster.client(shop)) {
      workload
          .resourceList(
              """
              apiVersion: v1
              kind: Pod
              metadata: {name: guarded, namespace: default, labels: {app: guarded}}
              spec: {nodeName: %s, containers: [{name: c, image: "example.org/app:1"}]}
              ---
              apiVersion: policy/v1
              kind: PodDisruptionBudget
              metadata: {name: guarded, namespace: default}
              spec: {minAvailable: 1, selector: {matchLabels: {app: guarded}}}
              """
                  .formatted(worker.at("/status/nodeRef/name").asText()))
          .create();
      workload
          .pods()
          .inNamespace("default")
          .withName("guarded")
          .waitUntilReady(Settings.patience().toSeconds(), TimeUnit.SECONDS);
    }
    stack.api().delete(TestCluster.CORE, "Machine", "retail", worker.at("/metadata/name").asText());
    awaitText(TestCluster.CORE, "Machine", "disruption budget");
  }

  /** A missing template, a store that refuses, and a freeze. */
  private void declareBrokenObjects() {
    String manifest =
        """
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: MachineDeployment
        metadata: {name: shop-gpu, namespace: retail}
        spec:
          clusterName: shop
          replicas: 1
          selector: {matchLabels: {pool: gpu}}
          template:
            metadata: {labels: {pool: gpu}}
            spec:
              clusterName: shop
              version: %s
              bootstrap: {dataSecretName: keys}
              infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: absent}
        ---
        apiVersion: v1
        kind: Secret
        metadata: {name: keys, namespace: retail}
        stringData: {keys: '%s', accessKeyID: test, secretAccessKey: %s}
        ---
        apiVersion: operations.clusterapi.io/v1alpha1
        kind: SnapshotStore
        metadata: {name: main, namespace: retail}
        spec:
          s3: {endpoint: "%s", bucket: etcd, secretName: keys, pathStyle: true}
          encryption: {secretName: keys}
        ---
        apiVersion: operations.clusterapi.io/v1alpha1
        kind: MaintenanceWindow
        metadata: {name: new-year, namespace: retail}
        spec:
          clusterSelector: {}
          exclusions: [{from: "2027-01-01T00:00:00Z", to: "2027-02-01T00:00:00Z"}]
        """
            .formatted(
                Recipe.KUBERNETES,
                ENCRYPTION_KEY,
                ACCESS_KEY,
                "http://127.0.0.1:" + stack.local().port(Component.SIMULATOR));
    Bundle.read(manifest, _ -> Optional.empty()).apply(stack.api(), _ -> {});
  }

  private void awaitText(String apiVersion, String kind, String text) {
    await()
        .atMost(Settings.patience())
        .untilAsserted(() ->
            assertThat(stack.api().list(apiVersion, kind, "retail").items().toString())
                .contains(text));
  }
}
