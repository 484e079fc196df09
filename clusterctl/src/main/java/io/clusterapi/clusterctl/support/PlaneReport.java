package io.clusterapi.clusterctl.support;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.support.Diagnostics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The gateway's diagnostics: versions, health, settings, lag, operations and failed calls. The
 * services have redacted them.
 *
 * @param answer the missing node if the gateway gave none
 */
record PlaneReport(JsonNode answer) {
  /** A healthy consumer is a few records behind, since it commits its offsets now and then. */
  private static final int NOTABLE_LAG = 200;

  private static final String CALLS = "failedCalls";
  private static final String OPERATIONS = "operations";
  private static final String ALL_OF_IT =
      "Versions, health, settings, lag, operations and failed calls";

  static PlaneReport read(ApiClient api, Scope scope, Gaps gaps) {
    String path =
        "/apis/%s/%s%s%s"
            .formatted(
                Diagnostics.API_VERSION,
                ObjectReader.inNamespace(scope.namespace()),
                Diagnostics.RESOURCE,
                scope.cluster().isEmpty() ? "" : "/" + ObjectReader.encode(scope.cluster()));
    try {
      PlaneReport report = new PlaneReport(api.read(path, "read the diagnostics"));
      report.addGaps(gaps);
      return report;
    } catch (Failure failure) {
      gaps.add(ALL_OF_IT, failure.getMessage());
      return new PlaneReport(MissingNode.getInstance());
    }
  }

  private void addGaps(Gaps gaps) {
    if (!answer.path("plane").asBoolean()) {
      gaps.add(
          "Settings, consumer lag and the details of health checks",
          "reading this information requires permission to list diagnostics and clusters in all namespaces");
    }
    for (JsonNode service : services()) {
      String what = "Operations and failed calls of " + nameOf(service);
      if (service.has("problem")) {
        gaps.add(what, service.path("problem").asText());
      }
      if (service.path("otherReplicas").asBoolean()) {
        gaps.add(
            what,
            "only one of the service's active replicas was queried; for the failed cloud calls of"
                + " the other replicas, see their logs");
      }
      int leftOut =
          service.path(CALLS + "LeftOut").asInt() + service.path(OPERATIONS + "LeftOut").asInt();
      if (leftOut > 0) {
        gaps.add(
            what, leftOut + " entries did not fit; create a support bundle for a single cluster");
      }
    }
  }

  private List<JsonNode> services() {
    return answer.path("services").valueStream().toList();
  }

  private static String nameOf(JsonNode service) {
    return service.path("name").asText();
  }

  /** False if the plane is known to lack this service. */
  boolean mayRun(Owner owner) {
    return services().isEmpty()
        || services().stream().anyMatch(service -> nameOf(service).equals(owner.service()));
  }

  List<String> silentServices() {
    return services().stream()
        .filter(service -> service.path("health").asText().equals(Diagnostics.NO_ANSWER))
        .map(PlaneReport::nameOf)
        .toList();
  }

  /** The failed calls of all services, the newest first. */
  List<ObjectNode> failedCalls() {
    return collect(CALLS)
        .sorted(Comparator.comparing((ObjectNode call) -> call.path("time").asText()).reversed())
        .toList();
  }

  List<ObjectNode> failingOperations() {
    return collect(OPERATIONS).filter(operation -> operation.has("reason")).toList();
  }

  private Stream<ObjectNode> collect(String field) {
    return services().stream()
        .flatMap(service ->
            service
                .path(field)
                .valueStream()
                .map(item -> ((ObjectNode) item).put("service", nameOf(service))));
  }

  /** Such as {@code 0.7.0, feature level 3}. During an upgrade the services have several. */
  Optional<String> describeVersions() {
    String versions = distinct("version");
    String levels = distinct("featureLevel");
    return versions.isEmpty()
        ? Optional.empty()
        : Optional.of(versions + (levels.isEmpty() ? "" : ", feature level " + levels));
  }

  private String distinct(String field) {
    return services().stream()
        .map(service -> service.path(field).asText())
        .filter(value -> !value.isEmpty())
        .distinct()
        .collect(Collectors.joining(" and "));
  }

  /** A sentence for each thing that is wrong with a service or with Kafka. */
  List<String> findings() {
    List<String> findings = new ArrayList<>();
    if (answer.at("/lag/problem").isTextual()) {
      findings.add(answer.at("/lag/problem").asText() + ", so the lag is unknown.");
    }
    for (JsonNode service : services()) {
      String name = nameOf(service);
      String health = service.path("health").asText();
      long lag = lagOf(name);
      if (health.equals(Diagnostics.NO_ANSWER)) {
        findings.add(name + " does not respond.");
      } else if (!health.equals(Diagnostics.UP)) {
        findings.add(name + " is not healthy: " + describeChecks(service));
      }
      if (lag >= (health.equals(Diagnostics.UP) ? NOTABLE_LAG : 1)) {
        findings.add("%s lags behind Kafka by %d records.".formatted(name, lag));
      }
      addMeter(
          findings,
          service,
          "capi.relay.lag",
          NOTABLE_LAG,
          "%s has not published %d changes to Kafka.");
      addMeter(
          findings,
          service,
          "capi.dlq.records",
          1,
          "%s could not process %d Kafka records (dead letters).");
      addMeter(
          findings,
          service,
          "capi.planning.faults",
          1,
          "%s failed to compute a reconciliation plan %d times.");
    }
    return findings;
  }

  private static void addMeter(
      List<String> findings, JsonNode service, String meter, int notable, String sentence) {
    long value = service.path("meters").path(meter).asLong();
    if (value >= notable) {
      findings.add(sentence.formatted(nameOf(service), value));
    }
  }

  private static String describeChecks(JsonNode service) {
    return service
        .path("checks")
        .valueStream()
        .filter(check -> !check.path("status").asText().equals(Diagnostics.UP))
        .map(check ->
            Stream.concat(Stream.of(check.path("name")), check.path("data").valueStream())
                .map(JsonNode::asText)
                .collect(Collectors.joining(": ")))
        .collect(Collectors.joining("; "));
  }

  private long lagOf(String service) {
    return answer.at("/lag/groups").properties().stream()
        .filter(group -> (group.getKey() + "-").startsWith(service + "-"))
        .flatMap(group -> group.getValue().valueStream())
        .mapToLong(JsonNode::asLong)
        .sum();
  }

  void addTo(BundleArchive archive) {
    if (answer.isMissingNode()) {
      return;
    }
    ArrayNode states = Mapper.json().createArrayNode();
    ObjectNode settings = Mapper.json().createObjectNode();
    for (JsonNode service : services()) {
      ObjectNode state = states.addObject().setAll((ObjectNode) service);
      state.remove(
          List.of(
              "settings",
              "otherReplicas",
              CALLS,
              CALLS + "LeftOut",
              OPERATIONS,
              OPERATIONS + "LeftOut"));
      if (service.has("settings")) {
        settings.set(nameOf(service), service.get("settings"));
      }
    }
    archive.addYaml(List.of(states), "services.yaml");
    archive.addYaml(
        List.of(Mapper.json().createArrayNode().addAll(failedCalls())), "failed-calls.yaml");
    archive.addYaml(
        List.of(Mapper.json().createArrayNode().addAll(collect(OPERATIONS).toList())),
        "operations.yaml");
    if (answer.path("plane").asBoolean()) {
      archive.addYaml(List.of(settings), "settings.yaml");
      archive.addYaml(List.of(answer.path("lag")), "consumer-lag.yaml");
    }
  }
}
