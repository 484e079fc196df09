package io.clusterapi.simulator.workload.controllers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.PodLife;
import io.clusterapi.simulator.workload.store.PodSummary;
import io.clusterapi.simulator.workload.store.Selectors;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which nodes a pod may run on. Resources and preferences are not weighed. */
final class Placement {
  private static final List<String> DAEMON_TOLERATED =
      List.of(
          "node.kubernetes.io/not-ready",
          "node.kubernetes.io/unreachable",
          "node.kubernetes.io/disk-pressure",
          "node.kubernetes.io/memory-pressure",
          "node.kubernetes.io/pid-pressure",
          "node.kubernetes.io/unschedulable");

  private Placement() {}

  /** Whether the pod specification selects the node by its labels. */
  static boolean selects(JsonNode podSpec, JsonNode node) {
    JsonNode labels = node.at("/metadata/labels");
    for (var wanted : podSpec.path("nodeSelector").properties()) {
      if (!labels.path(wanted.getKey()).asText().equals(wanted.getValue().asText())) {
        return false;
      }
    }
    JsonNode terms =
        podSpec.at(
            "/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution"
                + "/nodeSelectorTerms");
    return terms.isEmpty()
        || Json.stream(terms)
            .anyMatch(term ->
                Selectors.matchesExpressions(term.path("matchExpressions"), labels)
                    && matchesName(term.path("matchFields"), node));
  }

  private static boolean matchesName(JsonNode fields, JsonNode node) {
    String name = node.at("/metadata/name").asText();
    return Json.stream(fields)
        .allMatch(field ->
            field.path("operator").asText().equals("In")
                && Json.stream(field.path("values")).anyMatch(v -> v.asText().equals(name)));
  }

  /** Whether no taint keeps the pod away. */
  static boolean tolerates(JsonNode podSpec, JsonNode node, boolean daemon) {
    return Json.stream(node.at("/spec/taints"))
        .filter(taint -> !taint.path("effect").asText().equals("PreferNoSchedule"))
        .allMatch(taint ->
            daemon && DAEMON_TOLERATED.contains(taint.path("key").asText())
                || Json.stream(podSpec.path("tolerations"))
                    .anyMatch(toleration -> tolerates(toleration, taint)));
  }

  private static boolean tolerates(JsonNode toleration, JsonNode taint) {
    String effect = toleration.path("effect").asText();
    String key = toleration.path("key").asText();
    boolean exists = toleration.path("operator").asText().equals("Exists");
    if (!effect.isEmpty() && !effect.equals(taint.path("effect").asText())) {
      return false;
    }
    if (key.isEmpty()) {
      return exists;
    }
    return key.equals(taint.path("key").asText())
        && (exists || toleration.path("value").asText().equals(taint.path("value").asText()));
  }

  /**
   * The nodes that required anti-affinity forbids: by the pod's own terms, or by those of a placed
   * pod. A pod that is being deleted counts until it has ended.
   */
  static Predicate<JsonNode> repelledFrom(
      JsonNode pod, List<ObjectNode> pods, Function<String, Optional<ObjectNode>> nodes) {
    Set<Map.Entry<String, JsonNode>> domains = new HashSet<>();
    for (JsonNode other : pods) {
      List<String> keys =
          Stream.concat(topologyKeys(pod, other), topologyKeys(other, pod)).toList();
      if (!keys.isEmpty() && !PodLife.ended(other)) {
        nodes
            .apply(other.at("/spec/nodeName").asText())
            .map(node -> node.at("/metadata/labels"))
            .ifPresent(labels ->
                keys.stream()
                    .filter(labels::has)
                    .forEach(key -> domains.add(Map.entry(key, labels.get(key)))));
      }
    }
    return node -> node.at("/metadata/labels").properties().stream().anyMatch(domains::contains);
  }

  /** The topology keys of the pod's anti-affinity terms that select the other pod. */
  private static Stream<String> topologyKeys(JsonNode pod, JsonNode other) {
    JsonNode namespace = other.at("/metadata/namespace");
    return Json.stream(pod.at(PodSummary.ANTI_AFFINITY))
        .filter(term ->
            term.path("namespaces").isEmpty()
                ? namespace.equals(pod.at("/metadata/namespace"))
                : Json.stream(term.path("namespaces")).anyMatch(namespace::equals))
        .filter(term -> term.hasNonNull("labelSelector"))
        .filter(term -> Selectors.matches(term.path("labelSelector"), other.at("/metadata/labels")))
        .map(term -> term.path("topologyKey").asText());
  }

  static boolean ready(JsonNode node) {
    return Json.stream(node.at("/status/conditions"))
        .anyMatch(condition ->
            condition.path("type").asText().equals("Ready")
                && condition.path("status").asText().equals("True"));
  }

  static boolean lacksNetwork(JsonNode node) {
    return Json.stream(node.at("/status/conditions"))
        .anyMatch(condition -> condition.path("message").asText().equals(NetworkPlugins.MISSING));
  }

  /** Whether the node's kubelet works. It needs no network plug-in for that. */
  static boolean answers(JsonNode node) {
    return ready(node) || lacksNetwork(node);
  }

  /** Whether the scheduler would place the pod there. */
  static boolean schedulable(JsonNode podSpec, JsonNode node) {
    return !node.at("/spec/unschedulable").asBoolean()
        && answers(node)
        && selects(podSpec, node)
        && tolerates(podSpec, node, false);
  }
}
