package io.clusterapi.e2e.daytwo;

import static io.clusterapi.e2e.stack.TestCluster.AWS;
import static io.clusterapi.e2e.stack.TestCluster.CONTROL_PLANE;
import static io.clusterapi.e2e.stack.TestCluster.CORE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The files that people's reports of company networks, add-ons and autoscaling were reduced to.
 * Each goes through the steps of its header to its right outcome. They lie beside the project, in
 * {@code capi.e2e.networks}. The test takes the steps of the two scripts itself.
 */
@Tag("ci")
@Simulated
class ReportedNetworkFilesTest {
  private static final Path INPUTS = Settings.reportedInputs("networks");
  private static final String AZURE = "infrastructure.cluster.x-k8s.io/v1beta1";

  /** Holds the port of a proxy that does not listen. */
  private static Socket deadProxy;

  private static Stack stack;

  private Operator user;
  private String text;

  static List<String> files() throws IOException {
    try (Stream<Path> files = Files.list(INPUTS)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @BeforeAll
  static void start(@TempDir Path state) throws IOException {
    deadProxy = new Socket();
    deadProxy.bind(new InetSocketAddress("127.0.0.1", 0));
    stack =
        Stack.start(
            state,
            List.of("aws", "azure"),
            Map.of(),
            options ->
                options.withServiceSettings(Map.of("capi.workload.allowed-proxies", proxyUrl())));
  }

  @AfterAll
  static void stop() throws IOException {
    if (deadProxy != null) {
      deadProxy.close();
    }
    if (stack != null) {
      stack.close();
    }
  }

  @AfterEach
  void deletionLeavesNothing() throws InterruptedException {
    user.deleteClusters();
  }

  @ParameterizedTest
  @MethodSource("files")
  void eachFileHasItsRightOutcome(String file, @TempDir Path home) throws Exception {
    text = Files.readString(INPUTS.resolve(file));
    user =
        new Operator(
            stack, text.contains("namespace: default") ? "default" : file.replace('.', '-'), home);
    switch (file) {
      case "addon-json-array.yaml" -> checkAddon("network", "router");
      case "addon-key-twice.yaml" -> checkAddon("storage", "provisioner");
      case "azure-existing-ranges.yaml" -> checkAzureRanges();
      case "coredns-of-your-own.yaml" -> checkOwnCoreDns();
      case "kubeconfig-proxy.sh" -> checkProxy();
      case "make-vpc.sh" ->
          assertThat(text).contains(new CompanyNetworks(stack).makeVpc().keySet());
      case "no-break-space.yaml" ->
          assertThatThrownBy(() -> user.tryOut(text))
              .hasMessageContainingAll("no-break space", "line 7");
      case "scale-from-zero-name.yaml" -> checkCapacity();
      case "subnet-added-later.yaml" -> checkAddedSubnet();
      case "subnet-against-zone.yaml" -> checkSubnetAgainstZone();
      case "vpc-of-another-cluster.yaml" -> checkGuest();
      default -> throw new AssertionError("state the right outcome of " + file);
    }
  }

  private void checkAddon(String namespace, String account) throws InterruptedException {
    user.createSmall();
    user.patch("Cluster", "small", "metadata: {labels: {addons: odd}}");
    user.apply(text);

    try (KubernetesClient client = WorkloadCluster.client(cluster("small"))) {
      user.await(
          "the add-on",
          () -> client.serviceAccounts().inNamespace(namespace).withName(account).get() != null);
    }
  }

  private void checkAzureRanges() throws Exception {
    new CompanyNetworks(stack).makeAzureNetwork();
    // The header has shell variables, which kubectl would not read.
    user.apply(text.replaceAll("(?m)^#.*", ""));
    user.awaitStatus(AZURE, "AzureCluster", "tenant", "\"ready\":true");
    JsonNode network =
        user.find(AZURE, "AzureCluster", "tenant").orElseThrow().at("/spec/networkSpec");
    assertThat(network.findValues("cidrBlocks"))
        .extracting(ranges -> ranges.path(0).asText())
        .containsExactlyInAnyOrder("172.20.0.0/22", "172.20.0.0/24", "172.20.1.0/24");

    network
        .withArrayProperty("subnets")
        .add(
            Manifests.value("{name: s2, role: node, cidrBlocks: [172.20.2.0/24]}", Limits.DEFAULT));
    user.patch(AZURE, "AzureCluster", "tenant", "spec: {networkSpec: %s}".formatted(network));
  }

  private void checkOwnCoreDns() throws InterruptedException {
    user.apply(text);
    TestCluster cluster = cluster("owndns").awaitReady(1, 0);

    user.patch(CONTROL_PLANE, "KubeadmControlPlane", "owndns", "spec: {version: v1.34.4}");
    user.await(
        "the rollout's end",
        () ->
            cluster.machines().stream()
                .allMatch(machine -> machine.at("/spec/version").asText().equals("v1.34.4")));
    cluster.awaitReady(1, 0);

    try (KubernetesClient client = WorkloadCluster.client(cluster)) {
      var proxy = client.apps().daemonSets().inNamespace("kube-system").withName("kube-proxy");
      user.await("the upgrade of the add-ons", () -> image(proxy.get()).endsWith("v1.34.4"));
      assertThat(
              image(
                  client.apps().deployments().inNamespace("kube-system").withName("coredns").get()))
          .isEqualTo("coredns/coredns:1.12.0");
    }
  }

  private static String image(Object workload) {
    return Mapper.valueToTree(workload).at("/spec/template/spec/containers/0/image").asText();
  }

  private void checkProxy() throws InterruptedException {
    user.createSmall();
    JsonNode direct = Manifests.value(cluster("small").kubeconfig(), Limits.DEFAULT);
    JsonNode proxied = direct.deepCopy();
    proxied.withObject("/clusters/0/cluster").put("proxy-url", proxyUrl());

    storeKubeconfig(proxied);
    user.patch("MachineDeployment", "small-workers", "spec: {replicas: 2}");
    user.awaitStatus(CORE, "Cluster", "small", "the proxy " + proxyUrl() + " cannot be reached");

    storeKubeconfig(direct);
    cluster("small").awaitReady(1, 2);
  }

  private void storeKubeconfig(JsonNode kubeconfig) {
    user.patch(
        "v1",
        "Secret",
        "small-kubeconfig",
        "{metadata: {ownerReferences: null}, stringData: {value: '%s'}}".formatted(kubeconfig));
  }

  private static String proxyUrl() {
    return "http://127.0.0.1:" + deadProxy.getLocalPort();
  }

  private void checkCapacity() throws InterruptedException {
    user.createSmall();
    user.apply(text);

    user.awaitStatus(AWS, "AWSMachineTemplate", "batch-v1", "\"cpu\":\"4\"");
    assertThat(user.workers()).hasSize(1);
  }

  private void checkAddedSubnet() throws Exception {
    Map<String, String> ids = new CompanyNetworks(stack).makeVpc();
    user.apply(text, ids);
    cluster("grow").awaitReady(1, 0);
    JsonNode network = network("grow");
    network.withArrayProperty("subnets").addObject().put("id", ids.get("SUBNET_C"));

    user.patch(AWS, "AWSCluster", "grow", "spec: {network: %s}".formatted(network));

    user.awaitStatus(CORE, "Cluster", "grow", "eu-central-1c");
    assertThat(network("grow").path("subnets").findValuesAsText("id"))
        .containsExactly(ids.get("SUBNET_A"), ids.get("SUBNET_B"), ids.get("SUBNET_C"));
  }

  /** Afterwards the user follows the message's remedy. */
  private void checkSubnetAgainstZone() throws Exception {
    Map<String, String> ids = new CompanyNetworks(stack).makeVpc();
    user.apply(text, ids);
    TestCluster cluster = cluster("onezone");
    cluster.awaitReady(3, 0);
    assertThat(cluster.machines())
        .extracting(machine -> machine.at("/status/failureDomain").asText())
        .containsOnly("eu-central-1a");
    String name =
        outsideFirstZone(cluster)
            .findAny()
            .orElseThrow()
            .at("/spec/infrastructureRef/name")
            .asText();
    user.awaitStatus(
        AWS,
        "AWSMachine",
        name,
        "spec.subnet.id places every control plane instance in zone eu-central-1a");

    user.apply(
        "{apiVersion: %s, kind: AWSMachineTemplate, metadata: {name: spread}, spec: {template: {spec: {instanceType: m5.large, iamInstanceProfile: control-plane.cluster-api-provider-aws.sigs.k8s.io}}}}"
            .formatted(AWS));
    user.patch(
        CONTROL_PLANE,
        "KubeadmControlPlane",
        "onezone",
        "spec: {machineTemplate: {spec: {infrastructureRef: {name: spread}}}}");
    user.await(
        "a host in each zone",
        () ->
            cluster.machines().stream()
                    .filter(
                        machine -> machine.at("/spec/providerID").asText().contains(zone(machine)))
                    .map(ReportedNetworkFilesTest::zone)
                    .distinct()
                    .count()
                == 3);
  }

  private static Stream<ObjectNode> outsideFirstZone(TestCluster cluster) {
    return cluster.machines().stream().filter(machine -> !zone(machine).equals("eu-central-1a"));
  }

  private static String zone(JsonNode machine) {
    return machine.at("/spec/failureDomain").asText();
  }

  private void checkGuest() throws InterruptedException {
    user.createSmall();
    JsonNode network = network("small");
    JsonNode subnet =
        network
            .path("subnets")
            .valueStream()
            .filter(one -> !one.path("isPublic").asBoolean())
            .findFirst()
            .orElseThrow();
    user.apply(
        text,
        Map.of(
            "VPC", network.at("/vpc/id").asText(), "SUBNET", subnet.path("resourceID").asText()));
    cluster("guest").awaitReady(1, 0);

    cluster("small").delete();

    user.awaitStatus(CORE, "Cluster", "small", "still used by Cluster guest");
    assertThat(stack.ledger().live("small", "natgateway")).hasSize(3);
    cluster("guest").awaitReady(1, 0).delete();
  }

  private JsonNode network(String name) {
    return user.find(AWS, "AWSCluster", name).orElseThrow().at("/spec/network");
  }

  private TestCluster cluster(String name) {
    return new TestCluster(stack, user.namespace(), name);
  }
}
