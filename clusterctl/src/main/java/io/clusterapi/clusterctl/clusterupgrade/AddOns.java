package io.clusterapi.clusterctl.clusterupgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.topology.upgrade.MachineGroup;
import io.clusterapi.topology.upgrade.RolloutState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Checks kube-proxy and CoreDNS, which the control plane updates after its last Machine. */
final class AddOns {
  private static final String PROXY = "kube-proxy";
  private static final String DNS = "coredns";

  /** Every Pod waits for these reasons for a moment. */
  private static final Set<String> STARTING = Set.of("ContainerCreating", "PodInitializing");

  private AddOns() {}

  /** Names an add-on that is not up to date in the workload cluster. A cluster may lack either. */
  static Optional<String> pending(ApiClient workload, JsonNode controlPlane, String version) {
    return read(workload, controlPlane, "DaemonSet", PROXY)
        .flatMap(proxy -> pendingProxy(workload, proxy, version))
        .or(() ->
            read(workload, controlPlane, "Deployment", DNS)
                .flatMap(dns ->
                    pendingPods(
                        workload,
                        dns,
                        dns.at("/spec/replicas").asInt(1),
                        "updatedReplicas",
                        "availableReplicas")));
  }

  private static Optional<String> pendingProxy(ApiClient workload, JsonNode proxy, String version) {
    String tag = ":" + version.replace('+', '_');
    return proxy.at("/spec/template/spec/containers").findValuesAsText("image").stream()
            .anyMatch(image -> image.endsWith(tag) || image.contains("@"))
        ? pendingPods(
            workload,
            proxy,
            proxy.at("/status/desiredNumberScheduled").asInt(),
            "updatedNumberScheduled",
            "numberAvailable")
        : Optional.of(PROXY + " still has its old image");
  }

  private static Optional<String> pendingPods(
      ApiClient workload, JsonNode addOn, int wanted, String updated, String available) {
    JsonNode status = addOn.path("status");
    boolean seen =
        status.path("observedGeneration").asLong() >= addOn.at("/metadata/generation").asLong();
    int ready = seen ? Math.min(status.path(updated).asInt(), status.path(available).asInt()) : 0;
    return ready >= wanted
        ? Optional.empty()
        : Optional.of(
            "%s has %d of %d updated Pods available"
                    .formatted(MachineGroup.nameOf(addOn), ready, wanted)
                + stuckPod(pods(workload, addOn)).map(problem -> "; " + problem).orElse(""));
  }

  private static List<ObjectNode> pods(ApiClient workload, JsonNode addOn) {
    String selector =
        addOn.at("/spec/selector/matchLabels").properties().stream()
            .map(label -> label.getKey() + "=" + label.getValue().asText())
            .collect(Collectors.joining(","));
    try {
      return selector.isEmpty()
          ? List.of()
          : workload.list("v1", "Pod", "kube-system", selector).items();
    } catch (Failure _) {
      // The Pods only explain the wait, so the upgrade goes on without them.
      return List.of();
    }
  }

  /** Names the first Pod that cannot start, with its reason. */
  static Optional<String> stuckPod(List<? extends JsonNode> pods) {
    return pods.stream()
        .flatMap(pod -> obstacles(pod).map(obstacle -> describe(pod, obstacle)))
        .findFirst();
  }

  /** The waiting containers and the failed scheduling of a Pod. Both have reason and message. */
  private static Stream<JsonNode> obstacles(JsonNode pod) {
    return Stream.concat(
        pod.path("status").findValues("waiting").stream()
            .filter(waiting -> !STARTING.contains(waiting.path("reason").asText())),
        StreamSupport.stream(pod.at("/status/conditions").spliterator(), false)
            .filter(condition -> condition.path("reason").asText().equals("Unschedulable")));
  }

  private static String describe(JsonNode pod, JsonNode obstacle) {
    String node = pod.at("/spec/nodeName").asText();
    String message = obstacle.path("message").asText();
    return "Pod "
        + pod.at("/metadata/name").asText()
        + (node.isEmpty() ? "" : " on Node " + node)
        + ": "
        + obstacle.path("reason").asText()
        + (message.isEmpty() ? "" : ": " + message);
  }

  private static Optional<ObjectNode> read(
      ApiClient workload, JsonNode controlPlane, String kind, String name) {
    return RolloutState.addOns(controlPlane).contains(name)
        ? workload.get("apps/v1", kind, "kube-system", name)
        : Optional.empty();
  }
}
