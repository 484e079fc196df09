package io.clusterapi.simulator.workload.api;

import io.clusterapi.simulator.workload.store.ResourceType;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** The metrics about requests. All API servers of a simulated cluster share them. */
final class RequestMetrics {
  /** The release that removes each deprecated version that is served. */
  private static final Map<String, String> REMOVALS =
      Map.of("flowcontrol.apiserver.k8s.io/v1beta3", "1.32");

  private final Instant startedAt;
  private final Map<ResourceType, Long> requests = new ConcurrentHashMap<>();

  private final Map<String, Long> calls = new ConcurrentSkipListMap<>();

  RequestMetrics(Instant startedAt) {
    this.startedAt = startedAt;
  }

  void count(ResourceType type) {
    if (REMOVALS.containsKey(type.apiVersion())) {
      requests.merge(type, 1L, Long::sum);
    }
  }

  /**
   * @param resource its plural, or empty for the path {@code /}
   */
  void countCall(String verb, String resource) {
    calls.merge("resource=\"%s\",verb=\"%s\"".formatted(resource, verb), 1L, Long::sum);
  }

  /** Prometheus' text format. */
  String text() {
    StringBuilder text = new StringBuilder();
    requests.forEach((type, count) -> {
      String labels =
          "group=\"%s\",resource=\"%s\",subresource=\"\",version=\"%s\""
              .formatted(type.group(), type.plural(), type.version());
      text.append("apiserver_request_total{%s} %d\n".formatted(labels, count));
      text.append(
          "apiserver_requested_deprecated_apis{%s,removed_release=\"%s\"} 1\n"
              .formatted(labels, REMOVALS.get(type.apiVersion())));
    });
    calls.forEach((labels, count) ->
        text.append("apiserver_request_duration_seconds_count{%s} %d\n".formatted(labels, count)));
    return text + "process_start_time_seconds " + startedAt.getEpochSecond() + "\n";
  }
}
