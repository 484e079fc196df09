package io.clusterapi.machine.planning.machine;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDrainRule;
import io.clusterapi.model.core.MachineDrainRuleSpec;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Selects the MachineDrainRules of the namespace that apply to a Machine. */
final class DrainRuleSelection {
  private DrainRuleSelection() {}

  /**
   * The rules for the request of an operation, sorted by name. The first rule that matches a Pod
   * decides.
   *
   * @return {@code [{"drain": {...}, "pods": [...]}]}
   */
  static ArrayNode of(Machine machine, ClusterSnapshot snapshot) {
    Map<String, String> clusterLabels =
        snapshot
            .view(ClusterDesired.class)
            .map(cluster -> cluster.getMeta().getLabels())
            .orElse(Map.of());
    ArrayNode rules = Mapper.json().createArrayNode();
    Stream.concat(
            snapshot.shared(MachineDrainRule.class).stream(),
            snapshot.all(MachineDrainRule.class).stream())
        .filter(rule -> appliesTo(rule, Objects.labels(machine), clusterLabels))
        .sorted(Comparator.comparing(rule -> rule.getMetadata().getName()))
        .forEach(rule -> {
          ObjectNode entry = rules.addObject();
          entry.set("drain", Mapper.json().valueToTree(rule.getSpec().drain));
          if (rule.getSpec().pods != null) {
            entry.set("pods", Mapper.json().valueToTree(rule.getSpec().pods));
          }
        });
    return rules;
  }

  private static boolean appliesTo(
      MachineDrainRule rule, Map<String, String> labels, Map<String, String> clusterLabels) {
    List<MachineDrainRuleSpec.MachineSelector> machines = rule.getSpec().machines;
    return machines == null
        || machines.stream()
            .anyMatch(term ->
                selects(term.selector, labels) && selects(term.clusterSelector, clusterLabels));
  }

  private static boolean selects(LabelSelector selector, Map<String, String> labels) {
    return LabelSelectors.isEmpty(selector) || LabelSelectors.matches(selector, labels);
  }
}
