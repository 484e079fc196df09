package io.clusterapi.clusterctl.validate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.clusterctl.progress.Interruptions;
import io.clusterapi.clusterctl.progress.StatusConditions;
import io.clusterapi.clusterctl.progress.Waiter;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.topology.upgrade.MachineGroup;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One validation of one cluster. After an interruption, it cleans up and reports what it has. */
public final class Validation {
  private static final String SIMULATED = "Simulated Nodes run no containers";

  private final ApiClient management;
  private final ClusterObjects cluster;
  private final String namespace;
  private final String name;
  private final ValidationRequest request;
  private final Consumer<String> progress;
  private final Map<Aspect, TestResult> results = new EnumMap<>(Aspect.class);
  private boolean simulated;
  private String lastWait = "";

  public Validation(
      ApiClient management,
      ClusterObjects cluster,
      ValidationRequest request,
      Consumer<String> progress) {
    this.management = management;
    this.cluster = cluster;
    this.namespace = cluster.cluster().at("/metadata/namespace").asText();
    this.name = MachineGroup.nameOf(cluster.cluster());
    this.request = request;
    this.progress = progress;
    this.simulated = cluster.machines().stream().anyMatch(NodeHealth::isSimulated);
  }

  public ValidationReport run() {
    add(Aspect.CLEANUP.skipped("Nothing was created"));
    if (!request.volume()) {
      add(Aspect.VOLUME.skipped("--skip-volume is set"));
    }
    if (!request.loadBalancer()) {
      add(
          Aspect.LOAD_BALANCER.skipped(
              "This test creates a load balancer, which costs money. To run the test, add --load-balancer"));
    }
    Optional<ApiClient> workload = connect();
    try {
      workload.ifPresentOrElse(
          this::test, () -> leaveUntested("This test needs a connection to the API server"));
    } catch (Failure failure) {
      if (Thread.currentThread().isInterrupted()) {
        leaveUntested("Interrupted");
      } else {
        untested().findFirst().ifPresent(test -> add(explain(test, failure)));
        leaveUntested("This test did not run, because an earlier test could not finish");
      }
    }
    return new ValidationReport(
        namespace,
        name,
        Verdict.worst(results.values().stream().map(TestResult::result)),
        simulated,
        List.copyOf(results.values()));
  }

  private static TestResult explain(Aspect test, Failure failure) {
    return failure instanceof ApiFailure rejection && rejection.code() < 500
        ? test.notTested("The cluster rejected the test: " + describe(failure))
        : test.failed(
            describe(failure),
            "The API server or an admission webhook is unstable, or something deletes the test objects. Run the command again.");
  }

  private Optional<ApiClient> connect() {
    String advice = " Run clusterctl describe cluster %s -n %s.".formatted(name, namespace);
    Optional<ObjectNode> secret = management.get("v1", "Secret", namespace, name + "-kubeconfig");
    if (secret.isEmpty()) {
      add(
          Aspect.API_SERVER.failed(
              "The cluster has no kubeconfig",
              "The cluster's control plane is still being created." + advice));
      return Optional.empty();
    }
    ApiClient api = ApiClient.of(Kubeconfig.ofSecret(secret.get()), _ -> {});
    try {
      add(
          Aspect.API_SERVER.passed(
              "Kubernetes %s responds at %s".formatted(api.serverVersion(), api.server())));
      return Optional.of(api);
    } catch (Failure failure) {
      add(
          StatusConditions.isTrue(cluster.cluster(), "RemoteConnectionProbe")
              ? Aspect.API_SERVER.notTested(
                  describe(failure)
                      + " The management plane can connect to the cluster, so check this computer's DNS and its"
                      + " route to the cluster")
              : Aspect.API_SERVER.failed(
                  describe(failure), "The control plane or its load balancer is down." + advice));
      return Optional.empty();
    }
  }

  private void test(ApiClient api) {
    boolean kubeadm =
        cluster.cluster().at("/spec/controlPlaneRef/kind").asText().equals("KubeadmControlPlane");
    Waiter waiter = new Waiter(request.timeout(), Duration.ofSeconds(5));
    waiter.until(
        () -> {
          NodeHealth health = readNodes(api);
          return List.of(
              health.judgeNodes(
                  MachineGroup.of(
                      ClusterObjects.fetch(management, namespace, name).orElse(cluster))),
              health.judgeSystemPods(
                  scan(api, "pods", NodeHealth::isSystemPod, PodStatus::of), kubeadm));
        },
        this::recordHealth);
    NodeHealth health = waiter.retry(() -> readNodes(api));
    simulated |= health.nodes().stream().anyMatch(NodeHealth::isSimulated);
    List<JsonNode> nodes = health.sample(request.maxNodes());
    if (simulated || nodes.isEmpty()) {
      leaveUntested(
          simulated ? SIMULATED : "No Ready Linux Node is available to run the test Pods");
      return;
    }
    Sandbox sandbox = new Sandbox(api, request);
    try {
      runPods(api, sandbox, nodes);
    } finally {
      progress.accept("Deleting the namespace " + sandbox.name());
      add(Interruptions.finish(sandbox::remove));
    }
  }

  /** Returns whether all have passed. */
  private boolean recordHealth(List<TestResult> health) {
    health.forEach(this::add);
    String problem =
        health.stream().filter(one -> !one.passed()).map(TestResult::found).findFirst().orElse("");
    if (!problem.isEmpty() && !problem.equals(lastWait)) {
      progress.accept("Waiting: " + problem);
    }
    lastWait = problem;
    return problem.isEmpty();
  }

  private void runPods(ApiClient api, Sandbox sandbox, List<JsonNode> nodes) {
    progress.accept("Testing the network with Pods in the namespace " + sandbox.name());
    sandbox.open();
    new NetworkProbe(api, sandbox)
        .run(nodes.stream().map(MachineGroup::nameOf).toList())
        .forEach(this::add);
    if (!results.get(Aspect.POD_START).passed()) {
      leaveUntested("This test did not run, because the test Pods did not start");
      return;
    }
    if (request.volume()) {
      progress.accept("Testing a volume");
      add(
          new VolumeProbe(api, sandbox)
              .run(
                  request.storageClass(),
                  nodes.stream().noneMatch(node -> node.at("/spec/taints").isEmpty())));
    }
    if (request.loadBalancer()) {
      progress.accept("Testing a load balancer");
      add(new LoadBalancerProbe(sandbox).run());
    }
  }

  private static NodeHealth readNodes(ApiClient api) {
    return new NodeHealth(
        scan(
            api,
            "nodes",
            _ -> true,
            node -> {
              node.withObject("/metadata").retain("name", "labels");
              node.withObject("/status").retain("conditions", "nodeInfo");
              return node;
            }));
  }

  /** Reads a core resource page by page, because a large cluster's objects exceed the heap. */
  static <T> List<T> scan(
      ApiClient api, String resource, Predicate<JsonNode> wanted, Function<JsonNode, T> summary) {
    List<T> found = new ArrayList<>();
    String next = "";
    do {
      JsonNode page =
          api.read(
              "/api/v1/"
                  + resource
                  + "?limit=100"
                  + (next.isEmpty()
                      ? ""
                      : "&continue=" + URLEncoder.encode(next, StandardCharsets.UTF_8)),
              "list " + resource);
      page.path("items").valueStream().filter(wanted).map(summary).forEach(found::add);
      next = page.at("/metadata/continue").asText("");
    } while (!next.isEmpty());
    return found;
  }

  /** The client words its failures for the management API. */
  static String describe(Failure failure) {
    return failure.getMessage().replace("management API", "API server");
  }

  private void add(TestResult result) {
    results.put(result.test(), result);
  }

  private Stream<Aspect> untested() {
    return Stream.of(Aspect.values()).filter(test -> !results.containsKey(test));
  }

  private void leaveUntested(String why) {
    untested().forEach(test -> add(test.notTested(why)));
  }
}
