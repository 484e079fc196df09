package io.clusterapi.clusterctl.validate;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.clusterctl.progress.StatusConditions;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a validation needs to know about a Pod.
 *
 * @param reason why it does not run; empty if its status does not say
 * @param message explains the reason, or is the container's termination message
 */
record PodStatus(
    String namespace,
    String name,
    String node,
    String address,
    String phase,
    boolean ready,
    String reason,
    String message) {
  static PodStatus of(JsonNode pod) {
    JsonNode status = pod.path("status");
    JsonNode state =
        Stream.concat(
                status.path("initContainerStatuses").valueStream(),
                status.path("containerStatuses").valueStream())
            .filter(container -> !container.path("ready").asBoolean())
            .flatMap(container -> container.path("state").valueStream())
            .findFirst()
            .orElse(status.has("reason") ? status : StatusConditions.find(pod, "PodScheduled"));
    return new PodStatus(
        pod.at("/metadata/namespace").asText(),
        pod.at("/metadata/name").asText(),
        pod.at("/spec/nodeName").asText(),
        status.path("podIP").asText(),
        status.path("phase").asText("Pending"),
        StatusConditions.isTrue(pod, "Ready"),
        state.path("reason").asText(),
        state.path("message").asText());
  }

  static boolean hasEnded(JsonNode pod) {
    return pod.at("/status/phase").asText().matches("Succeeded|Failed");
  }

  boolean succeeded() {
    return phase.equals("Succeeded");
  }

  /** Whether further waiting is pointless. A failed image pull may still succeed. */
  boolean isFinal() {
    return succeeded() || phase.equals("Failed") || reason.equals("InvalidImageName");
  }

  boolean lacksImage() {
    return reason.contains("Image");
  }

  String describe() {
    return "Pod %s/%s%s: %s%s"
        .formatted(
            namespace,
            name,
            node.isEmpty() ? "" : " on " + node,
            reason.isEmpty() ? phase + ", not Ready" : reason,
            message.isEmpty() ? "" : " (" + message.strip() + ")");
  }

  /** Empty if the problem is inside the container. */
  Optional<String> likelyCause() {
    if (lacksImage()) {
      return Optional.of(
          "The Node cannot pull the image. Check the image's name and the route to its registry.");
    }
    if (node.isEmpty() || reason.startsWith("OutOf") || reason.equals("Evicted")) {
      return Optional.of(
          "The Pod cannot be scheduled on any Node. Check the Nodes' capacity and taints.");
    }
    return phase.equals("Pending") && address.isEmpty()
        ? Optional.of(
            "The CNI plugin has not assigned the Pod an IP address, or a volume mount fails."
                + " Check the events and the CNI plugin's log.")
        : Optional.empty();
  }
}
