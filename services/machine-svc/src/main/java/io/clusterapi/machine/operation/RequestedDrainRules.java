package io.clusterapi.machine.operation;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.workload.drain.DrainRules;
import io.clusterapi.workload.drain.DrainRules.Behavior;
import io.clusterapi.workload.drain.DrainRules.Rule;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;

/**
 * MachineDrainRules as an operation's request holds them.
 *
 * @param rules a list of {@code {"drain": {...}, "pods": [...]}}; may be missing
 */
record RequestedDrainRules(JsonNode rules) implements DrainRules {

  @Override
  public Optional<Rule> ruleFor(
      Map<String, String> podLabels, Supplier<Map<String, String>> namespaceLabels) {
    return StreamSupport.stream(rules.spliterator(), false)
        .filter(rule -> appliesTo(rule, podLabels, namespaceLabels))
        .findFirst()
        .map(rule -> toRule(rule.path("drain")));
  }

  private static boolean appliesTo(
      JsonNode rule, Map<String, String> podLabels, Supplier<Map<String, String>> namespaceLabels) {
    JsonNode pods = rule.path("pods");
    return pods.isMissingNode()
        || StreamSupport.stream(pods.spliterator(), false)
            .anyMatch(term ->
                selects(term.path("selector"), () -> podLabels)
                    && selects(term.path("namespaceSelector"), namespaceLabels));
  }

  private static boolean selects(JsonNode node, Supplier<Map<String, String>> labels) {
    if (node.isMissingNode()) {
      return true;
    }
    LabelSelector selector = Mapper.value(node, LabelSelector.class);
    return LabelSelectors.isEmpty(selector) || LabelSelectors.matches(selector, labels.get());
  }

  private static Rule toRule(JsonNode drain) {
    return switch (drain.path("behavior").asText()) {
      case "Skip" -> new Rule(Behavior.SKIP, 0);
      case "WaitCompleted" -> new Rule(Behavior.WAIT_COMPLETED, 0);
      default -> new Rule(Behavior.DRAIN, drain.path("order").asInt(0));
    };
  }
}
