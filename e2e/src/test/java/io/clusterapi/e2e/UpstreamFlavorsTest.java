package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.CloudLedger;
import io.clusterapi.e2e.stack.EndpointAddresses;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.local.cluster.ClusterProgress;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Each of upstream's flavors has the outcome that {@code upstream-flavors.txt} states. A flavor is
 * a file {@code flavors/PROVIDER/NAME.yaml} among upstream's manifests, with its class if it has
 * one. A flavor that becomes ready is also scaled and perhaps upgraded, and each is deleted with
 * nothing left. The test prints one line for each. The property {@code capi.e2e.flavors} chooses
 * some by a regular expression.
 */
@Tag("ci")
@Simulated
class UpstreamFlavorsTest {
  private static final Pattern REFUSAL =
      Pattern.compile("(spec|Configuration)\\.\\w+.*(not supported|only .* supported)");

  /** The flavor node-ipam names a pool, and leaves it to the user to create it. */
  private static final String POOL =
      """

      ---
      apiVersion: ipam.cluster.x-k8s.io/v1alpha2
      kind: InClusterIPPool
      metadata: {name: pool, namespace: %s}
      spec: {addresses: [10.9.0.10-10.9.0.12], prefix: 24, gateway: 10.9.0.1}
      """;

  /** The flavor eks-clusterclass is a class, and leaves it to the user to write a Cluster of it. */
  private static final String CLUSTER =
      """
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata: {name: %s, namespace: %s}
      spec:
        topology:
          classRef: {name: %s}
          version: %s
          workers: {machineDeployments: [{class: default-worker, name: md-0, replicas: 1}]}
      """;

  /** The flavors of AKS name a Secret with credentials, and leave it to the user to create it. */
  private static final String CREDENTIALS =
      """
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: aks-login, namespace: %s}
      stringData:
        AZURE_SUBSCRIPTION_ID: 00000000-0000-0000-0000-000000000001
        AZURE_TENANT_ID: 00000000-0000-0000-0000-000000000002
        AZURE_CLIENT_ID: 00000000-0000-0000-0000-000000000003
        AZURE_CLIENT_SECRET: simulated-password
      """;

  /** The variables that the default flavors lack. */
  private static final Map<String, String> VARIABLES =
      Map.of(
          "APISERVER_LB_DNS_SUFFIX",
          "one",
          "ASO_CREDENTIAL_SECRET_NAME",
          "aks-login",
          "AZURE_ASO_CREDENTIAL_SECRET_NAME",
          "own-login",
          "AZURE_CLIENT_ID",
          "00000000-0000-0000-0000-000000000003",
          "AZURE_CLIENT_SECRET",
          "simulated-password",
          "AZURE_SSH_PUBLIC_KEY",
          "ssh-ed25519 AAAA",
          "CLUSTER_CLASS_NAME",
          "upstream");

  private static final String BEFORE_UPGRADE = "v1.34.3";

  /**
   * How a flavor ends: {@code ready}, {@code upgrades}, {@code api} or {@code condition}, and the
   * refusal.
   */
  private record Outcome(String end, String refusal) {}

  private final Stack stack;

  UpstreamFlavorsTest(Stack stack) {
    this.stack = stack;
  }

  @TestFactory
  Stream<DynamicTest> eachHasItsExpectedOutcome() throws IOException {
    Optional<Path> flavors =
        Settings.upstreamManifests().map(all -> all.resolve("flavors")).filter(Files::isDirectory);
    Assumptions.assumeTrue(flavors.isPresent(), "needs upstream's flavors");
    try (Stream<Path> files = Files.walk(flavors.get())) {
      String chosen = System.getProperty("capi.e2e.flavors", ".*");
      return files.filter(Files::isRegularFile).sorted().toList().stream()
          .filter(file -> name(file).matches(chosen))
          .map(file -> DynamicTest.dynamicTest(name(file), () -> tryOut(file)));
    }
  }

  private void tryOut(Path file) throws Exception {
    TestCluster cluster = new TestCluster(stack, name(file), name(file));
    List<String> before = stack.ledger().live().stream().map(CloudLedger.Entry::id).toList();
    List<ObjectNode> stored = new ArrayList<>();
    List<String> refusals = new ArrayList<>();
    Outcome expected = expectedOutcome(name(file));
    boolean upgrades = expected.end().equals("upgrades");
    List<ObjectNode> objects =
        generate(file, cluster, upgrades ? BEFORE_UPGRADE : Recipe.KUBERNETES);
    // The Cluster goes last, so that a refused flavor makes nothing in the cloud.
    for (boolean clusters : List.of(false, true)) {
      for (ObjectNode object : objects) {
        if (refusals.isEmpty() && object.path("kind").asText().equals("Cluster") == clusters) {
          try {
            stack.api().apply(object);
            stored.add(object);
          } catch (Failure refused) {
            refusals.add(refused.getMessage());
          }
        }
      }
    }
    try {
      Outcome outcome =
          refusals.isEmpty() ? awaitOutcome(cluster) : new Outcome("api", refusals.getFirst());
      System.out.printf(
          "flavor %s %s %s%n", name(file), outcome.end(), outcome.refusal().replace('\n', ' '));
      assertThat(outcome.end())
          .as(outcome.refusal())
          .isEqualTo(upgrades ? "ready" : expected.end());
      assertThat(outcome.refusal()).contains(expected.refusal());
      if (upgrades) {
        upgrade(file, cluster);
      }
      if (outcome.end().equals("ready")) {
        addWorker(cluster);
      }
    } finally {
      cluster.deleteAndAwaitGone(new Bundle(stored));
    }
    assertThat(stack.ledger().live()).filteredOn(entry -> !before.contains(entry.id())).isEmpty();
  }

  /** Applies the same file with the next minor version. */
  private void upgrade(Path file, TestCluster cluster) throws InterruptedException {
    List<String> old = kubeletVersions(cluster);
    assertThat(old).containsOnly(BEFORE_UPGRADE);
    generate(file, cluster, Recipe.KUBERNETES).stream()
        .filter(object -> !object.path("kind").asText().matches("ClusterClass|.*Template"))
        .forEach(stack.api()::apply);
    List<String> wanted = Collections.nCopies(old.size(), Recipe.KUBERNETES);
    cluster.await("its upgrade", () -> kubeletVersions(cluster).equals(wanted) && isReady(cluster));
  }

  private static List<String> kubeletVersions(TestCluster cluster) {
    return cluster.machines().stream()
        .map(machine -> machine.at("/status/nodeInfo/kubeletVersion").asText())
        .toList();
  }

  private static Outcome expectedOutcome(String flavor) throws IOException {
    try (InputStream table =
        UpstreamFlavorsTest.class.getResourceAsStream("/upstream-flavors.txt")) {
      return new String(table.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .map(line -> (line + " ").split(" +", 3))
          .filter(words -> words[0].equals(flavor))
          .map(words -> new Outcome(words[1], words[2].strip()))
          .findFirst()
          .orElseThrow(() -> new AssertionError("upstream-flavors.txt has no line for " + flavor));
    }
  }

  private Outcome awaitOutcome(TestCluster cluster) throws Exception {
    cluster.await(
        "a control plane or a refusal",
        () -> cluster.isInitialized() || refusal(cluster).isPresent());
    if (cluster.isInitialized() && cluster.name().matches("azure-(?!aks).*")) {
      WorkloadCluster.installAzureControllers(cluster);
    }
    cluster.await("it ready or a refusal", () -> isReady(cluster) || refusal(cluster).isPresent());
    return refusal(cluster)
        .map(text -> new Outcome("condition", text))
        .orElse(new Outcome("ready", ""));
  }

  /** A control plane that a cloud manages has no Machines to count. */
  private boolean isReady(TestCluster cluster) {
    ObjectNode object = cluster.cluster().orElseThrow();
    ClusterProgress progress = ClusterProgress.of(object);
    List<ObjectNode> groups = workerGroups(cluster);
    return progress.available()
        && progress.controlPlane() >= progress.controlPlaneWanted()
        && (!groups.isEmpty() || !object.at("/spec/topology").has("workers"))
        && progress.workers() == groups.stream().mapToInt(UpstreamFlavorsTest::replicas).sum();
  }

  private List<ObjectNode> workerGroups(TestCluster cluster) {
    return Stream.of("MachineDeployment", "MachinePool")
        .flatMap(kind ->
            stack.api().list(TestCluster.CORE, kind, cluster.namespace(), "").items().stream())
        .toList();
  }

  private static int replicas(JsonNode group) {
    return group.at("/spec/replicas").asInt();
  }

  /**
   * Scales one group of workers up by one. Fargate and a cloud's autoscaler leave nothing to scale.
   */
  private void addWorker(TestCluster cluster) throws InterruptedException {
    List<ObjectNode> groups =
        workerGroups(cluster).stream()
            .filter(group ->
                !group.at("/metadata/annotations").has("cluster.x-k8s.io/replicas-managed-by"))
            .toList();
    if (groups.isEmpty()) {
      return;
    }
    ObjectNode object = cluster.cluster().orElseThrow();
    int wanted = ClusterProgress.of(object).workers() + 1;
    if (object.path("spec").has("topology")) {
      new ClassCluster(stack, cluster)
          .edit(topology -> {
            ObjectNode group = (ObjectNode) topology.get("workers").findParent("class");
            group.put("replicas", group.path("replicas").asInt() + 1);
          });
    } else {
      ObjectNode group = groups.getFirst();
      cluster.scale(
          TestCluster.CORE,
          group.path("kind").asText(),
          group.at("/metadata/name").asText(),
          replicas(group) + 1);
    }
    cluster.await(
        wanted + " ready workers",
        () ->
            isReady(cluster)
                && ClusterProgress.of(cluster.cluster().orElseThrow()).workers() == wanted);
  }

  private Optional<String> refusal(TestCluster cluster) {
    ClusterObjects all =
        ClusterObjects.fetch(stack.api(), cluster.namespace(), cluster.name()).orElseThrow();
    return Stream.concat(Stream.of(all.cluster()), all.machines().stream())
        .flatMap(object -> object.at("/status/conditions").findValues("message").stream())
        .flatMap(message -> message.asText().lines())
        .filter(REFUSAL.asPredicate())
        .findFirst();
  }

  private List<ObjectNode> generate(Path file, TestCluster cluster, String version) {
    Path values = Settings.upstreamManifests().orElseThrow().resolve(provider(file) + ".env");
    // The simulator has a load balancer at 127.76, for the flavor that expects one of the user's.
    String address = EndpointAddresses.next();
    if (cluster.name().contains("external-loadbalancer")) {
      address = address.replace("127.77.", "127.76.");
    }
    Map<String, String> variables = new HashMap<>(VARIABLES);
    variables.put(EndpointAddresses.VARIABLE, address);
    var printed =
        new ClassCluster(stack, cluster)
            .clusterctl(
                variables,
                "",
                "generate",
                "cluster",
                cluster.name(),
                "--target-namespace=" + cluster.namespace(),
                "--from=" + file,
                "--env=" + values,
                "--kubernetes-version=" + version,
                "--control-plane-machine-count=1",
                "--worker-machine-count=1");
    assertThat(printed.code()).as(printed.err()).isZero();
    String pool = cluster.name().endsWith("node-ipam") ? POOL.formatted(cluster.namespace()) : "";
    String login =
        printed.out().contains("aks-login") ? CREDENTIALS.formatted(cluster.namespace()) : "";
    List<ObjectNode> objects = new ArrayList<>();
    Manifests.read(printed.out() + pool + login, Limits.DEFAULT)
        .forEach(object -> objects.add(object.tree()));
    if (cluster.name().endsWith("eks-clusterclass")) {
      objects.add(
          ClassCluster.yaml(
              CLUSTER.formatted(
                  cluster.name(),
                  cluster.namespace(),
                  objects.getFirst().at("/metadata/name").asText(),
                  Recipe.KUBERNETES)));
    }
    return objects;
  }

  private static String provider(Path file) {
    return file.getParent().getFileName().toString();
  }

  private static String name(Path file) {
    return provider(file) + "-" + file.getFileName().toString().replace(".yaml", "");
  }
}
