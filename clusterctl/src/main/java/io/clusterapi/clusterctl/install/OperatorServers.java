package io.clusterapi.clusterctl.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Waits for the servers that Strimzi and CloudNativePG run, and says why they are not ready. */
record OperatorServers(Host host, Release release) {
  /**
   * @param podLabel has the object's name on its Pods; empty for an object without Pods
   * @param unseen the advice while no operator has written a status
   */
  private record Operated(String podLabel, String unseen) {}

  private static final Map<String, Operated> KINDS =
      Map.of(
          "Kafka",
              new Operated(
                  "strimzi.io/cluster",
                  "Check that the Strimzi operator is running and watches the namespace capi-system."
                      + " To make it watch that namespace, set watchAnyNamespace or watchNamespaces in its Helm chart."),
          "KafkaUser",
              new Operated("", "Strimzi creates the Kafka user when the Kafka cluster is ready."),
          "Cluster",
              new Operated(
                  "cnpg.io/cluster",
                  "Check that the CloudNativePG operator is running and watches the namespace capi-system."));

  List<ObjectId> ids() {
    return release.ids().stream().filter(id -> KINDS.containsKey(id.kind())).toList();
  }

  void await() {
    host.await(
        ids(),
        () -> findUnready().map(server -> ObjectId.of(server).toString()).toList(),
        () ->
            findUnready()
                .map(server -> ObjectId.of(server) + ": " + explain(server).replace("\n", "\n    "))
                .toList());
  }

  private Stream<ObjectNode> findUnready() {
    return ids().stream().map(host::require).filter(server -> !Readiness.has(server, "Ready"));
  }

  private String explain(ObjectNode server) {
    ObjectId id = ObjectId.of(server);
    Operated kind = KINDS.get(id.kind());
    JsonNode status = server.path("status");
    if (status.isEmpty()) {
      return "the object has no status, which means that no operator has reconciled it yet. "
          + kind.unseen();
    }
    // CloudNativePG has a phase. Strimzi has the condition NotReady, which is then true.
    Stream<JsonNode> messages =
        status
            .path("conditions")
            .valueStream()
            .filter(condition -> condition.path("type").asText().endsWith("Ready"))
            .map(condition -> condition.path("message"));
    String said =
        Stream.concat(Stream.of(status.path("phase"), status.path("phaseReason")), messages)
            .map(JsonNode::asText)
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining("; "));
    Optional<String> pod =
        kind.podLabel().isEmpty()
            ? Optional.empty()
            : new PodReasons(host).findFirst(kind.podLabel() + "=" + id.name());
    return (said.isEmpty() ? "not ready" : said) + pod.map(why -> "\nits Pod: " + why).orElse("");
  }
}
