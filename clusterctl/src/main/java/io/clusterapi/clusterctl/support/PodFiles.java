package io.clusterapi.clusterctl.support;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.TextTable;
import io.clusterapi.clusterctl.install.Release;
import io.clusterapi.model.redaction.TextRedaction;
import java.util.Comparator;
import java.util.List;

/**
 * The states of the installation's Pods, and the logs of its services. The logs of Kafka and
 * PostgreSQL stay out, since they may quote stored values.
 */
record PodFiles(ApiClient api, Gaps gaps, BundleArchive archive) {
  private static final int MOST_PODS_WITH_LOGS = 40;
  private static final int LOG_LINES = 2_000;
  private static final int LOG_BYTES = 1 << 20;
  private static final String CONTAINER = "/status/containerStatuses/0";

  /** Returns a sentence for each Pod in trouble. An API without Pods gives no files. */
  List<String> gather() {
    List<ObjectNode> pods = gaps.read("Pods and their logs", this::list).orElse(List.of());
    if (pods.isEmpty()) {
      return List.of();
    }
    TextTable table =
        new TextTable("NAME", "READY", "RESTARTS", "CREATED", "NODE", "IMAGE", "STATE");
    for (ObjectNode pod : pods) {
      table.add(
          nameOf(pod),
          String.valueOf(isReady(pod)),
          String.valueOf(countRestarts(pod)),
          pod.at("/metadata/creationTimestamp").asText(),
          pod.at("/spec/nodeName").asText(),
          pod.at("/spec/containers/0/image").asText(),
          describe(pod));
    }
    archive.addLines(table.lines(), "pods.txt");
    addLogs(pods);
    return pods.stream()
        .filter(pod -> !pod.at("/status/phase").asText().equals("Succeeded"))
        .filter(pod -> !isReady(pod) || countRestarts(pod) > 0)
        .map(pod ->
            nameOf(pod) + (isReady(pod) ? " has restarted: " : " is not ready: ") + describe(pod))
        .toList();
  }

  private List<ObjectNode> list() {
    return api.type("v1", "Pod").isPresent()
        ? api.list("v1", "Pod", Release.NAMESPACE).items()
        : List.of();
  }

  private void addLogs(List<ObjectNode> pods) {
    List<ObjectNode> services =
        pods.stream()
            .filter(pod ->
                pod.at("/metadata/labels/app.kubernetes.io~1component").asText().equals("service"))
            .sorted(Comparator.comparing(PodFiles::isReady))
            .toList();
    if (services.size() > MOST_PODS_WITH_LOGS) {
      gaps.add(
          "Some logs", "a bundle includes the logs of at most " + MOST_PODS_WITH_LOGS + " Pods");
    }
    for (ObjectNode pod : services.stream().limit(MOST_PODS_WITH_LOGS).toList()) {
      addLog(nameOf(pod), false);
      if (countRestarts(pod) > 0) {
        addLog(nameOf(pod), true);
      }
    }
  }

  private void addLog(String pod, boolean previous) {
    String file = pod + (previous ? ".previous.txt" : ".txt");
    gaps.read("logs/" + file, () -> api.log(Release.NAMESPACE, pod, LOG_LINES, LOG_BYTES, previous))
        .map(log -> TextRedaction.withoutPemBlocks(log.lines().toList()))
        .ifPresent(lines -> archive.addLines(lines, "logs", file));
  }

  private static String describe(ObjectNode pod) {
    JsonNode container = pod.at(CONTAINER);
    StringBuilder state =
        new StringBuilder(
            container.path("state").findPath("reason").asText(pod.at("/status/phase").asText()));
    pod.at("/status/conditions").findValuesAsText("message").stream()
        .distinct()
        .forEach(message -> state.append("; ").append(message));
    JsonNode end = container.at("/lastState/terminated");
    if (end.isObject()) {
      state.append(
          "; its last run ended at %s with exit code %d (%s)"
              .formatted(
                  end.path("finishedAt").asText(),
                  end.path("exitCode").asInt(),
                  end.path("reason").asText()));
    }
    return state.toString();
  }

  private static String nameOf(ObjectNode pod) {
    return pod.at("/metadata/name").asText();
  }

  private static boolean isReady(ObjectNode pod) {
    return pod.at(CONTAINER + "/ready").asBoolean();
  }

  private static int countRestarts(ObjectNode pod) {
    return pod.at(CONTAINER + "/restartCount").asInt();
  }
}
