package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Warns of a new value in a field that AWS chooses. The provider must overwrite such a field when
 * it makes a part again. A refusal would then stop each exported file with the earlier value.
 */
final class ChosenValues {
  private static final int MOST_WARNINGS = 5;

  private ChosenValues() {}

  /** For a cluster whose VPC the provider makes. */
  static void warnOfIdentifiers(
      ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    Map<String, String> stored = existing.map(ChosenValues::identifiers).orElse(Map.of());
    identifiers(object).entrySet().stream()
        .filter(
            one -> !one.getValue().isEmpty() && !one.getValue().equals(stored.get(one.getKey())))
        .limit(MOST_WARNINGS)
        .forEach(one ->
            problems.warn(
                ("spec.network.%s: the provider creates this resource itself, and will replace your value"
                        + " %s with the new resource's ID: remove this field")
                    .formatted(one.getKey(), one.getValue())));
  }

  private static Map<String, String> identifiers(JsonNode object) {
    JsonNode network = Trees.at(object, "spec.network");
    Map<String, String> all = new LinkedHashMap<>();
    for (String field : List.of("vpc.internetGatewayId", "vpc.ipv6.egressOnlyInternetGatewayId")) {
      all.put(field, Trees.text(network, field));
    }
    for (JsonNode subnet : network.path("subnets")) {
      for (String field : List.of("resourceID", "routeTableId", "natGatewayId")) {
        all.put(
            "subnets[%s].%s".formatted(Trees.text(subnet, "id"), field), Trees.text(subnet, field));
      }
    }
    return all;
  }

  /** For an EKS control plane or its template. */
  static void warnOfEndpoint(
      ObjectNode object, Optional<ObjectNode> existing, String spec, Problems problems) {
    String field = spec + ".controlPlaneEndpoint";
    JsonNode endpoint = Trees.at(object, field);
    boolean declared =
        !Trees.text(endpoint, "host").isEmpty() || endpoint.path("port").asInt() != 0;
    boolean known =
        existing
            .map(old -> Trees.at(old, field).equals(endpoint))
            .orElseGet(() -> looksMoved(Trees.at(object, spec)));
    if (declared && !known) {
      problems.warn(
          field
              + ": EKS assigns the endpoint itself, so your value will be overwritten: remove this field");
    }
  }

  /** A provider writes the host with its scheme, and the VPC with its range. */
  private static boolean looksMoved(JsonNode spec) {
    return Trees.text(spec, "controlPlaneEndpoint.host").startsWith("https://")
        && !Trees.text(spec, "network.vpc.id").isEmpty()
        && !Trees.text(spec, "network.vpc.cidrBlock").isEmpty();
  }
}
