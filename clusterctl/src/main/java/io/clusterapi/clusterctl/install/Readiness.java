package io.clusterapi.clusterctl.install;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.stream.Stream;

/** Reads from the status of Kubernetes objects whether they are ready, and why not. */
final class Readiness {
  private static final String NOT_PRELOADED = "ErrImageNeverPull";
  private static final Set<String> CANNOT_START =
      Set.of("ImagePullBackOff", "InvalidImageName", NOT_PRELOADED);
  private static final String PUSH_IMAGES =
      "\nPush the images with ./capi images --push REGISTRY, and add --image-repository REGISTRY."
          + " Without that flag, every node must already have the images.";

  private Readiness() {}

  /** Whether all Pods of a Deployment or StatefulSet are of its current template, and ready. */
  static boolean rolledOut(JsonNode workload) {
    JsonNode status = workload.path("status");
    int wanted = workload.at("/spec/replicas").asInt(1);
    return status.path("observedGeneration").asLong()
            >= workload.at("/metadata/generation").asLong()
        && Stream.of("replicas", "updatedReplicas", "readyReplicas")
            .allMatch(count -> status.path(count).asInt() == wanted);
  }

  static boolean has(JsonNode object, String condition) {
    return object
        .at("/status/conditions")
        .valueStream()
        .anyMatch(one ->
            one.path("type").asText().equals(condition)
                && one.path("status").asText().equals("True"));
  }

  static boolean ended(JsonNode pod) {
    return Set.of("Failed", "Succeeded").contains(pod.at("/status/phase").asText());
  }

  static boolean failed(JsonNode pod) {
    return ended(pod)
        || CANNOT_START.contains(
            pod.at("/status/containerStatuses/0/state/waiting/reason").asText());
  }

  static boolean runs(JsonNode pod) {
    return pod.at("/status/containerStatuses/0/state").has("running");
  }

  /** Why a Pod or another object with conditions is not ready, and how a Pod's last run ended. */
  static String why(JsonNode object) {
    JsonNode container = object.at("/status/containerStatuses/0");
    JsonNode end = container.at("/state/terminated");
    if (end.isObject()) {
      return describeEnd(end);
    }
    JsonNode lastEnd = container.at("/lastState/terminated");
    return whyWaiting(object, container)
        + (lastEnd.isObject() ? "\nits last run terminated with " + describeEnd(lastEnd) : "");
  }

  private static String describeEnd(JsonNode end) {
    String memory = end.path("reason").asText().equals("OOMKilled") ? " (out of memory)" : "";
    return ("exit code "
            + end.path("exitCode").asInt()
            + memory
            + "\n"
            + end.path("message").asText())
        .strip();
  }

  private static String whyWaiting(JsonNode object, JsonNode container) {
    JsonNode waiting = container.at("/state/waiting");
    if (waiting.isObject()) {
      String reason = waiting.path("reason").asText();
      return "%s (%s)%s"
          .formatted(
              reason,
              waiting.path("message").asText(container.path("image").asText()),
              reason.equals(NOT_PRELOADED) ? PUSH_IMAGES : "");
    }
    return object
        .at("/status/conditions")
        .valueStream()
        .filter(condition -> !condition.path("status").asText().equals("True"))
        .map(condition -> condition.path("message").asText())
        .filter(message -> !message.isEmpty())
        .findFirst()
        .orElse("not ready");
  }
}
