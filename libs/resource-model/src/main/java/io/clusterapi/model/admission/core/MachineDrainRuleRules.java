package io.clusterapi.model.admission.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Selectors;
import io.clusterapi.model.admission.Trees;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Upstream's webhook for MachineDrainRule, and the rules of its schema. */
public final class MachineDrainRuleRules implements Rules {

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    JsonNode drain = Trees.at(object, "spec.drain");
    String behavior = drain.path("behavior").asText();
    if (drain.hasNonNull("order") && !behavior.equals("Drain")) {
      problems.invalid(
          "spec.drain.order",
          drain.get("order"),
          "may only be set with behavior Drain; behavior is " + behavior);
    }
    selectors(object, "machines", "clusterSelector", problems);
    selectors(object, "pods", "namespaceSelector", problems);
  }

  private static void selectors(ObjectNode object, String field, String second, Problems problems) {
    JsonNode entries = Trees.at(object, "spec." + field);
    Set<JsonNode> seen = new HashSet<>();
    for (int i = 0; i < entries.size(); i++) {
      String path = "spec." + field + "[" + i + "]";
      Selectors.check(entries.get(i).path("selector"), path + ".selector", problems);
      Selectors.check(entries.get(i).path(second), path + "." + second, problems);
      if (!seen.add(entries.get(i))) {
        problems.invalid(path, entries.get(i), "entries in " + field + " must be unique");
      }
    }
  }
}
