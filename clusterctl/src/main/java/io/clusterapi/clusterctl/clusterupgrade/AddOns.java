package io.clusterapi.clusterctl.clusterupgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.progress.MachineGroup;
import io.clusterapi.clusterctl.progress.StatusConditions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks kube-proxy and CoreDNS, which the control plane updates after its last Machine. */
final class AddOns {
  private static final String PROXY = "kube-proxy";
  private static final String DNS = "coredns";

  private AddOns() {}

  static String names(JsonNode controlPlane) {
    List<String> names =
        Stream.of(PROXY, DNS).filter(name -> isManaged(controlPlane, name)).toList();
    return names.isEmpty() ? "none" : String.join(", ", names);
  }

  /** Why the control plane could not update them. */
  static Optional<String> problem(JsonNode controlPlane) {
    return StatusConditions.problem(controlPlane, "AddOnsUpToDate");
  }

  /** What is missing in the workload cluster. A cluster need not have either add-on. */
  static Optional<String> pending(ApiClient workload, JsonNode controlPlane, String version) {
    return read(workload, controlPlane, "DaemonSet", PROXY)
        .flatMap(proxy -> pendingProxy(proxy, version))
        .or(
            () ->
                read(workload, controlPlane, "Deployment", DNS)
                    .flatMap(
                        dns ->
                            pendingPods(
                                dns,
                                dns.at("/spec/replicas").asInt(1),
                                "updatedReplicas",
                                "availableReplicas")));
  }

  private static Optional<String> pendingProxy(JsonNode proxy, String version) {
    String tag = ":" + version.replace('+', '_');
    return proxy.at("/spec/template/spec/containers").findValuesAsText("image").stream()
            .anyMatch(image -> image.endsWith(tag) || image.contains("@"))
        ? pendingPods(
            proxy,
            proxy.at("/status/desiredNumberScheduled").asInt(),
            "updatedNumberScheduled",
            "numberAvailable")
        : Optional.of(PROXY + " has its old image");
  }

  private static Optional<String> pendingPods(
      JsonNode addOn, int wanted, String updated, String available) {
    JsonNode status = addOn.path("status");
    boolean seen =
        status.path("observedGeneration").asLong() >= addOn.at("/metadata/generation").asLong();
    int ready = seen ? Math.min(status.path(updated).asInt(), status.path(available).asInt()) : 0;
    return ready >= wanted
        ? Optional.empty()
        : Optional.of(
            "%s has %d of %d new Pods".formatted(MachineGroup.nameOf(addOn), ready, wanted));
  }

  private static Optional<ObjectNode> read(
      ApiClient workload, JsonNode controlPlane, String kind, String name) {
    return isManaged(controlPlane, name)
        ? workload.get("apps/v1", kind, "kube-system", name)
        : Optional.empty();
  }

  private static boolean isManaged(JsonNode controlPlane, String name) {
    return !controlPlane
        .at("/metadata/annotations")
        .has("controlplane.cluster.x-k8s.io/skip-" + name);
  }
}
