package io.clusterapi.clusterctl.validate;

import static io.clusterapi.topology.upgrade.MachineGroup.nameOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.clusterctl.progress.StatusConditions;
import io.clusterapi.topology.upgrade.MachineGroup;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Judges the Nodes and the system Pods, and selects the Nodes for the test Pods. Pure. */
record NodeHealth(List<JsonNode> nodes) {
  static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane";
  static final List<String> TOLERATED = List.of(CONTROL_PLANE, "CriticalAddonsOnly");

  private static final String UNINITIALIZED = "node.cloudprovider.kubernetes.io/uninitialized";
  private static final List<String> STATIC_PODS =
      List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler");

  /** Accepts a Node or a Machine. */
  static boolean isSimulated(JsonNode object) {
    return object.at("/status/nodeInfo/osImage").asText().endsWith("(simulated)");
  }

  static boolean isControlPlane(JsonNode node) {
    return node.at("/metadata/labels").has(CONTROL_PLANE);
  }

  static boolean isSystemPod(JsonNode pod) {
    return (pod.at("/metadata/namespace").asText().equals("kube-system")
            || pod.at("/spec/priorityClassName").asText().startsWith("system-"))
        && !pod.path("metadata").has("deletionTimestamp")
        && !PodStatus.hasEnded(pod);
  }

  TestResult judgeNodes(List<MachineGroup> groups) {
    List<TestResult> problems = new ArrayList<>();
    nodes.forEach(node -> findProblem(node).ifPresent(problems::add));
    Set<String> names = nodes.stream().map(MachineGroup::nameOf).collect(Collectors.toSet());
    for (MachineGroup group : groups) {
      long joined =
          Stream.concat(
                  group.machines().stream().map(machine -> machine.at("/status/nodeRef")),
                  group.object().at("/status/nodeRefs").valueStream())
              .map(reference -> reference.path("name").asText())
              .distinct()
              .filter(names::contains)
              .count();
      if (joined < group.replicas()) {
        problems.add(
            Aspect.NODES.failed(
                "%s has %d of %d Nodes".formatted(group.id(), joined, group.replicas()),
                "A Machine has not joined the cluster as a Node."
                    + " To see what the Machine is waiting for, run clusterctl describe cluster."));
      }
    }
    if (!problems.isEmpty()) {
      return Aspect.NODES.failed(
          Aspect.examples(problems.stream().map(TestResult::found).toList()),
          problems.getFirst().likelyCause());
    }
    return nodes.isEmpty()
        ? Aspect.NODES.failed(
            "The cluster has no Nodes", "The cluster's spec declares no workers. Add at least one.")
        : Aspect.NODES.passed("%d of %<d Nodes are Ready".formatted(nodes.size()));
  }

  private static Optional<TestResult> findProblem(JsonNode node) {
    if (!StatusConditions.isTrue(node, "Ready")) {
      String message = StatusConditions.find(node, "Ready").path("message").asText();
      return problem(
          node,
          "is not Ready: " + message,
          message.contains("NetworkPluginNotReady")
              ? "No CNI plugin runs on the Node. Install one, or check the Pods of the installed plugin."
              : "The instance or its kubelet is down, or cannot reach the API server. Check the kubelet's log.");
    }
    if (node.at("/spec/taints").findValuesAsText("key").contains(UNINITIALIZED)) {
      return problem(
          node,
          "has the taint " + UNINITIALIZED,
          "The cloud controller manager is missing or lacks permissions. Install it, or check its log.");
    }
    if (StatusConditions.isTrue(node, "NetworkUnavailable")) {
      return problem(
          node,
          "reports NetworkUnavailable",
          "The CNI plugin or the cloud controller manager has not set up the Node's routes. Check their logs.");
    }
    return Stream.of("MemoryPressure", "DiskPressure", "PIDPressure")
        .filter(type -> StatusConditions.isTrue(node, type))
        .findFirst()
        .flatMap(type ->
            problem(
                node, "reports " + type, "The Node is overloaded. Use a larger instance or disk."));
  }

  private static Optional<TestResult> problem(JsonNode node, String found, String cause) {
    return Optional.of(Aspect.NODES.failed("Node " + nameOf(node) + " " + found, cause));
  }

  /**
   * @param kubeadm whether each control plane Node must have kubeadm's static Pods
   */
  TestResult judgeSystemPods(List<PodStatus> pods, boolean kubeadm) {
    List<PodStatus> unready = pods.stream().filter(pod -> !pod.ready()).toList();
    if (!unready.isEmpty()) {
      return Aspect.SYSTEM_PODS.failed(
          Aspect.examples(unready.stream().map(PodStatus::describe).toList()),
          unready
              .getFirst()
              .likelyCause()
              .orElse(
                  "The Pod crashes or fails its readiness probe. Check it with kubectl describe pod and kubectl logs."));
    }
    List<String> missing =
        nodes.stream()
            .filter(node -> kubeadm && isControlPlane(node))
            .flatMap(node -> STATIC_PODS.stream().map(component -> component + "-" + nameOf(node)))
            .filter(name -> pods.stream().noneMatch(pod -> pod.name().equals(name)))
            .toList();
    return missing.isEmpty()
        ? Aspect.SYSTEM_PODS.passed("%d of %<d system Pods are Ready".formatted(pods.size()))
        : Aspect.SYSTEM_PODS.failed(
            "Missing Pods: " + Aspect.examples(missing),
            "A static Pod's manifest is missing or invalid. Check /etc/kubernetes/manifests on the Node.");
  }

  /** Takes Nodes in turn from each role and zone, because firewall rules differ between these. */
  List<JsonNode> sample(int limit) {
    Collection<List<JsonNode>> groups =
        nodes.stream()
            .filter(NodeHealth::acceptsTestPods)
            .collect(
                Collectors.groupingBy(
                    node ->
                        node.at("/metadata/labels/topology.kubernetes.io~1zone").asText()
                            + isControlPlane(node),
                    TreeMap::new,
                    Collectors.toList()))
            .values();
    return IntStream.range(0, limit)
        .boxed()
        .flatMap(round ->
            groups.stream().filter(group -> round < group.size()).map(group -> group.get(round)))
        .limit(limit)
        .toList();
  }

  private static boolean acceptsTestPods(JsonNode node) {
    return StatusConditions.isTrue(node, "Ready")
        && !node.at("/status/nodeInfo/operatingSystem").asText().equals("windows")
        && node.at("/spec/taints")
            .valueStream()
            .allMatch(taint ->
                taint.path("effect").asText().equals("PreferNoSchedule")
                    || TOLERATED.contains(taint.path("key").asText()));
  }
}
