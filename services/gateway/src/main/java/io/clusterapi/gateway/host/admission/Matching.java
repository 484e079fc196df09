package io.clusterapi.gateway.host.admission;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.gateway.api.WriteReview.Operation;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.model.Kind;
import java.util.List;
import java.util.Optional;

/** Kubernetes' matching of webhooks, policies and bindings against a request. */
final class Matching {
  /**
   * The attributes of a request. An empty attribute is not known yet, and may have any value.
   *
   * @param objectLabels the labels of the new and of the old object
   */
  record Target(
      Kind kind,
      ApiPath path,
      Operation operation,
      Optional<String> name,
      Optional<JsonNode> namespaceLabels,
      Optional<List<JsonNode>> objectLabels) {}

  private Matching() {}

  /** The version in which a webhook wants the request; empty if the webhook does not match. */
  static Optional<String> matchWebhook(JsonNode webhook, Target target) {
    return matchesSelectors(webhook, target)
        ? matchRules(webhook, "rules", target, true)
        : Optional.empty();
  }

  /**
   * The version in which a policy's {@code matchConstraints} or a binding's {@code matchResources}
   * match; empty if they do not. Without rules they match every request.
   */
  static Optional<String> matchResources(JsonNode criteria, Target target) {
    if (!matchesSelectors(criteria, target)
        || matchRules(criteria, "excludeResourceRules", target, false).isPresent()) {
      return Optional.empty();
    }
    return criteria.path("resourceRules").isEmpty()
        ? Optional.of(target.path().version())
        : matchRules(criteria, "resourceRules", target, true);
  }

  private static boolean matchesSelectors(JsonNode criteria, Target target) {
    boolean namespace =
        !target.kind().namespaced()
            || target
                .namespaceLabels()
                .map(labels -> selects(criteria.path("namespaceSelector"), labels))
                .orElse(true);
    return namespace
        && target
            .objectLabels()
            .map(both ->
                both.stream().anyMatch(labels -> selects(criteria.path("objectSelector"), labels)))
            .orElse(true);
  }

  /**
   * @param unknownNameMatches the result of a rule with names while the name is not known
   */
  private static Optional<String> matchRules(
      JsonNode criteria, String field, Target target, boolean unknownNameMatches) {
    List<JsonNode> rules =
        criteria
            .path(field)
            .valueStream()
            .filter(rule -> matchesRule(rule, target, unknownNameMatches))
            .toList();
    String requested = target.path().version();
    if (rules.stream().anyMatch(rule -> lists(rule.path("apiVersions"), requested))) {
      return Optional.of(requested);
    }
    if (criteria.path("matchPolicy").asText().equals("Exact")) {
      return Optional.empty();
    }
    return rules.stream()
        .flatMap(rule ->
            target.kind().servedVersions().stream()
                .filter(version -> lists(rule.path("apiVersions"), version)))
        .findFirst();
  }

  /** Whether a rule matches in all but the version. */
  private static boolean matchesRule(JsonNode rule, Target target, boolean unknownNameMatches) {
    String scope = rule.path("scope").asText("*");
    JsonNode names = rule.path("resourceNames");
    return lists(rule.path("apiGroups"), target.kind().group())
        && lists(rule.path("operations"), target.operation().name())
        && (scope.equals("*") || scope.equals("Namespaced") == target.kind().namespaced())
        && rule.path("resources")
            .valueStream()
            .anyMatch(resource -> matchesResource(resource.asText(), target.path()))
        && (names.isEmpty()
            || target.name().map(name -> contains(names, name)).orElse(unknownNameMatches));
  }

  private static boolean matchesResource(String pattern, ApiPath path) {
    String[] parts = pattern.split("/", 2);
    String subresource = parts.length == 2 ? parts[1] : "";
    return (parts[0].equals("*") || parts[0].equals(path.resource()))
        && (subresource.equals("*") || subresource.equals(path.subresource()));
  }

  /** Whether a label selector selects these labels. A missing selector selects all. */
  static boolean selects(JsonNode selector, JsonNode labels) {
    return selector
            .path("matchLabels")
            .propertyStream()
            .allMatch(label -> label.getValue().equals(labels.get(label.getKey())))
        && selector
            .path("matchExpressions")
            .valueStream()
            .allMatch(requirement -> fulfils(requirement, labels));
  }

  private static boolean fulfils(JsonNode requirement, JsonNode labels) {
    JsonNode value = labels.get(requirement.path("key").asText());
    boolean listed = value != null && contains(requirement.path("values"), value.asText());
    return switch (requirement.path("operator").asText()) {
      case "In" -> listed;
      case "NotIn" -> !listed;
      case "Exists" -> value != null;
      default -> value == null;
    };
  }

  private static boolean lists(JsonNode values, String value) {
    return contains(values, "*") || contains(values, value);
  }

  static boolean contains(JsonNode values, String value) {
    return values.valueStream().anyMatch(item -> item.asText().equals(value));
  }
}
