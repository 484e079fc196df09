package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.CloudLedger;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Invariants;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.embedded.JavaCommand;
import io.clusterapi.local.cluster.Recipe;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * {@code clusterctl upgrade cluster} by two minor versions while somebody uses the cluster. It has
 * a stack of its own, whose simulator runs Pods as processes.
 */
@Tag("ci")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Simulated
class UpgradeTest {
  private static final String SHOP =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop, namespace: default}
      spec:
        replicas: 2
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            containers:
            - name: shop
              image: shop
              args: [$(POD_IP)]
              env: [{name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]
              readinessProbe: {httpGet: {port: 8080}, periodSeconds: 1, timeoutSeconds: 5}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: shop, namespace: default}
      spec: {minAvailable: 1, selector: {matchLabels: {app: shop}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: shop, namespace: default}
      spec: {selector: {app: shop}, ports: [{port: 8080, targetPort: 8080}]}
      """;

  private static Stack stack;

  @BeforeAll
  static void start() throws IOException {
    Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "upgrade-");
    List<String> shop =
        List.of(
            JavaCommand.program(),
            "-Xint",
            "-Xmx32m",
            "-cp",
            folder.resolveSibling("test-classes").toString(),
            Shop.class.getName());
    Path images = folder.resolve("images.yaml");
    new ObjectMapper().writeValue(images.toFile(), Map.of("shop", Map.of("entrypoint", shop)));
    stack =
        Stack.start(
            folder,
            List.of("aws", "maas"),
            Map.of("capi.simulator.workload.images", images.toString()));
  }

  @AfterAll
  static void stop() {
    stack.close();
  }

  @Test
  void addOnsFollowAndPodsAndApiServerAnswerAllTheTime() throws InterruptedException {
    TestCluster cluster = create("aws", 3, 2);
    try (KubernetesClient client = WorkloadCluster.client(cluster);
        Caller pods = Caller.start(deployShop(client));
        Caller apiServer = Caller.start(cluster.kubeconfig())) {
      assertThat(coreDns(client)).isEqualTo("registry.k8s.io/coredns/coredns:v1.12.0");
      // Without patience it gives up in the middle.
      upgrade("aws --to v1.35.3 --via v1.34.2", 0, 1);
      assertThat(upgrade("aws --to v1.35.3 --via v1.34.2", Settings.patience().toSeconds(), 0))
          .endsWith("runs v1.35.3.\n")
          .doesNotContain("not checked");
      assertThat(runs(cluster.machines(), 5, "v1.35.3")).isTrue();
      assertThat(coreDns(client)).isEqualTo("registry.k8s.io/coredns/coredns:v1.13.1");
      assertThat(kubeProxy(client)).isEqualTo("registry.k8s.io/kube-proxy:v1.35.3");
      for (Caller caller : List.of(pods, apiServer)) {
        System.out.printf("%d calls, failed: [%s]%n", caller.calls(), caller.failures());
        assertThat(caller.calls()).as("calls").isGreaterThan(20);
        assertThat(caller.mostFailuresInARow()).as(caller.failures()).isLessThan(2);
      }
    }
    assertThat(stack.ledger().history("aws", "instance"))
        .filteredOn(CloudLedger.Entry::isCreate)
        .as("five machines for each of three versions")
        .hasSize(15);
    Invariants.etcdAlwaysHadItsQuorum(stack.ledger().history("aws"));
    cluster.delete();
    cluster.awaitGone();
  }

  @Test
  void imagesThatTemplatesNameFollowTheVersion() throws InterruptedException {
    TestCluster cluster = create("maas", 1, 1);
    upgrade("maas --to v1.34.2", Settings.patience().toSeconds(), 0);
    assertThat(runs(cluster.machines(), 2, "v1.34.2")).isTrue();
    assertThat(
            stack
                .api()
                .list("infrastructure.cluster.x-k8s.io/v1beta1", "MaasMachine", "default")
                .items())
        .extracting(machine -> machine.at("/spec/image").asText())
        .containsOnly("custom/ubuntu-2404-kube-v1.34.2");
  }

  private static TestCluster create(String cloud, int controlPlane, int workers)
      throws InterruptedException {
    new Recipe(cloud, "default", cloud, "v1.33.4", controlPlane, workers)
        .bundle(List.of())
        .apply(stack.api(), _ -> {});
    return new TestCluster(stack, "default", cloud).awaitReady(controlPlane, workers);
  }

  private static String upgrade(String arguments, long timeout, int exitCode) {
    return Commands.clusterctl(
        stack.local().kubeconfig(),
        exitCode,
        "upgrade cluster " + arguments + " --timeout " + timeout);
  }

  private static URI deployShop(KubernetesClient client) {
    client.resourceList(SHOP).create();
    URI page =
        URI.create(
            "http://"
                + await()
                    .atMost(Settings.patience())
                    .until(
                        () ->
                            client
                                .services()
                                .inNamespace("default")
                                .withName("shop")
                                .get()
                                .getSpec()
                                .getClusterIP(),
                        address -> address != null && address.startsWith("127."))
                + ":8080/");
    await()
        .atMost(Settings.patience())
        .ignoreExceptions()
        .untilAsserted(() -> page.toURL().openStream().close());
    return page;
  }

  private static boolean runs(List<ObjectNode> machines, int number, String version) {
    return machines.size() == number
        && machines.stream()
            .allMatch(machine ->
                machine.at("/status/nodeInfo/kubeletVersion").asText().equals(version)
                    && !machine.path("metadata").has("deletionTimestamp"));
  }

  private static String coreDns(KubernetesClient client) {
    return image(
        client
            .apps()
            .deployments()
            .inNamespace("kube-system")
            .withName("coredns")
            .get()
            .getSpec()
            .getTemplate()
            .getSpec());
  }

  private static String kubeProxy(KubernetesClient client) {
    return image(
        client
            .apps()
            .daemonSets()
            .inNamespace("kube-system")
            .withName("kube-proxy")
            .get()
            .getSpec()
            .getTemplate()
            .getSpec());
  }

  private static String image(PodSpec pod) {
    return pod.getContainers().getFirst().getImage();
  }
}
