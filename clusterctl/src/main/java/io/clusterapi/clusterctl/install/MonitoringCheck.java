package io.clusterapi.clusterctl.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns when no Prometheus of the host selects the installation's PodMonitors and alerts. */
final class MonitoringCheck {
  /** The kinds that a Prometheus selects, with the prefix of its two selectors for each. */
  static final Map<String, String> KINDS =
      Map.of("PodMonitor", "podMonitor", "PrometheusRule", "rule");

  private MonitoringCheck() {}

  static void warn(Host host, Release release) {
    if (!release.choices().monitoring()) {
      return;
    }
    try {
      ObjectNode namespace = host.require(new ObjectId("v1", "Namespace", "", Release.NAMESPACE));
      List<ObjectNode> ours =
          release.ids().stream()
              .filter(id -> KINDS.containsKey(id.kind()))
              .map(host::require)
              .toList();
      host.list("monitoring.coreos.com/v1", "Prometheus", "").stream()
          .map(prometheus -> compare(prometheus, ours, namespace))
          .min(Comparator.comparingInt(List::size))
          .orElse(
              List.of(
                  "Warning: the cluster has no Prometheus object, so the alerts may never fire."))
          .forEach(host::say);
    } catch (Failure failure) {
      host.say(
          "Warning: cannot tell whether a Prometheus loads the alerts: " + failure.getMessage());
    }
  }

  /** The lines of the warning; none if this Prometheus selects all objects. */
  private static List<String> compare(
      ObjectNode prometheus, List<ObjectNode> ours, ObjectNode namespace) {
    List<String> remedies =
        ours.stream()
            .flatMap(object -> findRemedies(prometheus, object, namespace))
            .distinct()
            .toList();
    ObjectId id = ObjectId.of(prometheus);
    String warning =
        "Warning: Prometheus %s/%s ignores the PodMonitors or the alerts of capi-system."
            .formatted(id.namespace(), id.name());
    return remedies.isEmpty()
        ? remedies
        : Stream.concat(Stream.of(warning), remedies.stream()).toList();
  }

  private static Stream<String> findRemedies(
      ObjectNode prometheus, ObjectNode object, ObjectNode namespace) {
    String prefix = KINDS.get(ObjectId.of(object).kind());
    Stream.Builder<String> remedies = Stream.builder();
    JsonNode namespaces = prometheus.path("spec").path(prefix + "NamespaceSelector");
    // Without this selector, a Prometheus looks only into its own namespace.
    if (!(namespaces.isObject()
        ? selects(namespaces, namespace)
        : ObjectId.of(prometheus).namespace().equals(Release.NAMESPACE))) {
      remedies.add(
          "  Change its spec.%sNamespaceSelector to select capi-system.".formatted(prefix));
    }
    JsonNode selector = prometheus.path("spec").path(prefix + "Selector");
    if (!selector.isObject()) {
      remedies.add("  Set its spec.%sSelector.".formatted(prefix));
    } else if (!selects(selector, object)) {
      remedies.add(
          selector.path("matchExpressions").isEmpty()
              ? selector.path("matchLabels").properties().stream()
                  .map(label ->
                      " --monitoring-label " + label.getKey() + "=" + label.getValue().asText())
                  .collect(Collectors.joining("", "  Run clusterctl init", ""))
              : "  Its spec.%sSelector requires %s. Add such labels with --monitoring-label."
                  .formatted(
                      prefix, LabelSelectors.format(Mapper.value(selector, LabelSelector.class))));
    }
    return remedies.build();
  }

  private static boolean selects(JsonNode selector, ObjectNode object) {
    return LabelSelectors.selects(Mapper.value(selector, LabelSelector.class), object);
  }
}
