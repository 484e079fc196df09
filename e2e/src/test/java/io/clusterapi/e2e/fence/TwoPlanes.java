package io.clusterapi.e2e.fence;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.embedded.Ports;
import io.clusterapi.local.Component;
import io.clusterapi.model.conditions.Conditions;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A simulated management plane and its successor, in the same clouds. */
final class TwoPlanes implements AutoCloseable {
  static final String NAMESPACE = "default";
  static final String NEW_URL = "https://new.example.com";

  private static final Pattern CLOUD_READ =
      Pattern.compile("(?i).*(describe|get|list|token|assumerole).*");
  private static final Pattern API_CALLS =
      Pattern.compile("_count\\{resource=\"(\\w*)\",verb=\"(\\w+)\"} (\\d+)");

  final Stack old;
  final Stack successor;
  final SimulatedClouds clouds;
  private final Path folder;

  TwoPlanes(Path folder, String... providers) {
    this.folder = folder;
    this.old = Stack.start(folder.resolve("old"), List.of(providers), Map.of());
    // Without the second setting, nodes would download snapshots from the first.
    this.successor =
        old.secondPlane(
            Map.of(
                "capi.external-url",
                NEW_URL,
                "capi.restore.url",
                "http://127.0.0.1:" + Ports.free()));
    this.clouds = new SimulatedClouds(old);
  }

  Path backup() {
    return folder.resolve("plane.capi");
  }

  static TestCluster cluster(Stack plane, String name) {
    return new TestCluster(plane, NAMESPACE, name);
  }

  static String clusterctl(Stack plane, int exitCode, String line) {
    return Commands.clusterctl(plane.local().kubeconfig(), exitCode, line);
  }

  static String describe(Stack plane, String name) {
    return Commands.clusterctlAnyCode(plane.local().kubeconfig(), "describe cluster " + name);
  }

  static String pausedReason(TestCluster cluster) {
    return Conditions.reason(Conditions.read(cluster.cluster().orElseThrow()), "Paused");
  }

  /** The clouds keep running. */
  static void powerOff(Stack plane) {
    components(plane)
        .sorted(Comparator.comparing(TwoPlanes::isServer))
        .forEach(plane.local()::kill);
  }

  /** cluster-svc starts last, so the other services first have nobody to ask. */
  static void boot(Stack plane) throws InterruptedException {
    components(plane)
        .filter(one -> one != Component.CLUSTER)
        .sorted(Comparator.comparing(one -> !isServer(one)))
        .forEach(plane.local()::startService);
    pass(Duration.ofSeconds(20));
    plane.local().startService(Component.CLUSTER);
  }

  /** Workload clusters have loopback addresses of their own. */
  void setPartitioned(boolean partitioned) throws IOException {
    int simulator = old.local().port(Component.SIMULATOR);
    Predicate<InetSocketAddress> outside =
        to -> to.getPort() == simulator || !to.getAddress().getHostAddress().equals("127.0.0.1");
    for (Component service : components(old).filter(one -> !isServer(one)).toList()) {
      old.plane().process(service).cutOff(partitioned ? outside : _ -> false);
    }
  }

  private static Stream<Component> components(Stack plane) {
    return plane.local().options().components().stream().filter(one -> one != Component.SIMULATOR);
  }

  private static boolean isServer(Component component) {
    return component == Component.KAFKA || component == Component.POSTGRES;
  }

  static void pass(Duration time) throws InterruptedException {
    Thread.sleep(time.toMillis());
  }

  static void until(String fact, Callable<Boolean> holds) {
    Awaitility.await(fact)
        .atMost(Settings.patience())
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptions()
        .until(holds);
  }

  ApiClient workload(TestCluster cluster) throws IOException {
    return ApiClient.of(Files.writeString(folder.resolve(cluster.name()), cluster.kubeconfig()));
  }

  static Optional<JsonNode> findMarker(ApiClient workload) {
    return workload
        .get("v1", "ConfigMap", "kube-system", "capi-manager")
        .map(map -> map.get("data"));
  }

  /** Replaces the only control-plane Machine, whose instance the old plane then finds gone. */
  static void replaceControlPlane(Stack plane, String name) throws InterruptedException {
    TestCluster cluster = cluster(plane, name);
    List<String> before = names(cluster.controlPlaneMachines());
    plane.api().delete(TestCluster.CORE, "Machine", NAMESPACE, before.getFirst());
    cluster.await(
        "another control-plane Machine",
        () -> !names(cluster.controlPlaneMachines()).contains(before.getFirst()));
  }

  static List<String> names(List<ObjectNode> objects) {
    return objects.stream().map(one -> one.at("/metadata/name").asText()).toList();
  }

  /** The counts of the calls that change something, in the clouds and in these clusters. */
  Map<String, Integer> countWrites(List<KubernetesClient> workloads)
      throws IOException, InterruptedException {
    Map<String, Integer> writes = countCloudCalls();
    writes.keySet().removeIf(CLOUD_READ.asMatchPredicate());
    for (KubernetesClient workload : workloads) {
      Map<String, Integer> calls = countApiCalls(workload);
      calls.keySet().removeIf(call -> call.matches("(get|list|watch) .*"));
      calls.forEach((call, count) -> writes.put(workloads.indexOf(workload) + " " + call, count));
    }
    assertThat(writes).isNotEmpty();
    return writes;
  }

  Map<String, Integer> countCloudCalls() throws IOException, InterruptedException {
    Map<String, Integer> counts = new TreeMap<>();
    for (String call : clouds.calls()) {
      counts.put(call, clouds.count(call));
    }
    return counts;
  }

  /** By verb and resource, such as {@code get configmaps}. */
  static Map<String, Integer> countApiCalls(KubernetesClient workload) {
    Map<String, Integer> counts = new TreeMap<>();
    API_CALLS
        .matcher(workload.raw("/metrics"))
        .results()
        .forEach(
            one -> counts.put(one.group(2) + " " + one.group(1), Integer.valueOf(one.group(3))));
    return counts;
  }

  static KubernetesClient client(TestCluster cluster) {
    return WorkloadCluster.resolvingClient(cluster);
  }

  List<Path> listSnapshotFiles() throws IOException {
    try (Stream<Path> files = Files.walk(old.local().options().state().snapshots())) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  @Override
  public void close() {
    try (old) {
      successor.close();
    }
  }
}
