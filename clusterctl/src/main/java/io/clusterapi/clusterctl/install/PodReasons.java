package io.clusterapi.clusterctl.install;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import java.util.Comparator;
import java.util.Optional;

/** Finds out why a Pod of the installation is not ready. */
record PodReasons(Host host) {
  private static final int LOG_LINES = 3;

  /** The reason of the first Pod with these labels that should be ready and is not. */
  Optional<String> findFirst(String selector) {
    return host.pods(selector).stream()
        .filter(pod ->
            !Readiness.has(pod, "Ready") && !pod.at("/status/phase").asText().equals("Succeeded"))
        .findFirst()
        .map(this::explain);
  }

  String explain(ObjectNode pod) {
    String why = Readiness.why(pod);
    try {
      return why + (Readiness.runs(pod) ? readLog(pod) : readWarning(pod));
    } catch (Failure _) {
      return why;
    }
  }

  /** A process that waits for a server gives the reason only in its log. */
  private String readLog(ObjectNode pod) {
    String log = host.api().log(Release.NAMESPACE, ObjectId.of(pod).name(), LOG_LINES);
    return log.isBlank() ? "" : "\nits log ends with:\n" + log.strip();
  }

  /** The kubelet names a missing Secret or socket only in an Event. */
  private String readWarning(ObjectNode pod) {
    return host.list("v1", "Event", Release.NAMESPACE).stream()
        .filter(event -> event.path("type").asText().equals("Warning"))
        .filter(event -> event.at("/involvedObject/uid").equals(pod.at("/metadata/uid")))
        .max(Comparator.comparing(event -> event.path("lastTimestamp").asText("")))
        .map(event -> event.path("message").asText())
        .filter(message -> !Readiness.why(pod).contains(message))
        .map(message -> "\nits last warning: " + message)
        .orElse("");
  }
}
