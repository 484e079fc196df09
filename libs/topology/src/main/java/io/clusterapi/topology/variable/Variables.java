package io.clusterapi.topology.variable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.WorkerKind;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The variables of an admitted ClusterClass. Fills in and checks the values of one topology. */
public final class Variables {
  private final Map<String, ClusterClassSpec.Variable> definitions = new LinkedHashMap<>();
  private final Map<String, VariableType> types = new HashMap<>();
  private final List<FieldError> errors = new ArrayList<>();
  private final Budget budget;
  private final boolean validating;

  private Variables(ClusterClassSpec spec, Budget budget, boolean validating) {
    this.budget = budget;
    this.validating = validating;
    if (spec.variables != null) {
      spec.variables.forEach(variable -> definitions.put(variable.name, variable));
    }
  }

  /**
   * Fills in defaults and checks all values. Variables that get their default follow the given
   * variables, in the order of the class.
   *
   * @param topology {@code spec.topology}; is changed
   * @param old the stored {@code spec.topology}
   * @return the errors, with paths that begin with {@code spec}
   */
  public static List<FieldError> complete(
      ClusterClassSpec spec, ObjectNode topology, Optional<JsonNode> old, Budget budget) {
    return new Variables(spec, budget, true)
        .completeAll(topology, old.orElse(MissingNode.getInstance()));
  }

  /**
   * Fills in defaults without checking values, so no rule runs.
   *
   * @return false if a variable is unknown or missing; the caller must then discard the topology
   */
  public static boolean fillDefaults(ClusterClassSpec spec, ObjectNode topology) {
    return new Variables(spec, new Budget(), false)
        .completeAll(topology, MissingNode.getInstance())
        .isEmpty();
  }

  private List<FieldError> completeAll(ObjectNode topology, JsonNode old) {
    completeList(topology, "variables", old, "spec.topology");
    addOmitted(topology);
    if (topology.at("/controlPlane/variables") instanceof ObjectNode holder) {
      completeList(
          holder,
          "overrides",
          old.at("/controlPlane/variables"),
          "spec.topology.controlPlane.variables");
    }
    for (WorkerKind kind : WorkerKind.values()) {
      JsonNode workers = kind.entries(topology);
      for (int i = 0; i < workers.size(); i++) {
        if (workers.get(i).path("variables") instanceof ObjectNode holder) {
          JsonNode oldWorkers = findNamed(kind.entries(old), workers.get(i).path("name").asText());
          completeList(
              holder,
              "overrides",
              oldWorkers.path("variables"),
              "spec.topology." + kind.path() + "[" + i + "].variables");
        }
      }
    }
    return errors;
  }

  private void completeList(ObjectNode holder, String field, JsonNode oldHolder, String path) {
    for (JsonNode variable : holder.path(field)) {
      String name = variable.path("name").asText();
      String at = path + "." + field + "[" + name + "]";
      if (!definitions.containsKey(name)) {
        errors.add(
            FieldError.invalid(
                at, name, "is not a variable of the ClusterClass, which defines " + names()));
        continue;
      }
      withinBudget(
          at,
          () -> {
            JsonNode value =
                type(name)
                    .withDefaults(Optional.ofNullable(variable.get("value")))
                    .orElse(NullNode.getInstance());
            ((ObjectNode) variable).set("value", value);
            if (validating) {
              Optional<JsonNode> old =
                  Optional.ofNullable(findNamed(oldHolder.path(field), name).get("value"));
              errors.addAll(type(name).validate(value, old, at + ".value"));
            }
          });
    }
  }

  private void addOmitted(ObjectNode topology) {
    String path = "spec.topology.variables";
    for (ClusterClassSpec.Variable definition : definitions.values()) {
      if (!findNamed(topology.path("variables"), definition.name).isMissingNode()) {
        continue;
      }
      if (definition.schema.openAPIV3Schema.has("default")) {
        withinBudget(
            path + "[" + definition.name + "]",
            () -> {
              JsonNode value = type(definition.name).withDefaults(Optional.empty()).orElseThrow();
              topology
                  .withArrayProperty("variables")
                  .addObject()
                  .put("name", definition.name)
                  .set("value", value);
            });
      } else if (Boolean.TRUE.equals(definition.required)) {
        errors.add(
            FieldError.required(
                path, "the class requires a value for the variable " + definition.name));
      }
    }
  }

  /** Reports an exceeded limit as an error. After the budget is spent, nothing more runs. */
  private void withinBudget(String path, Runnable work) {
    try {
      if (!budget.isSpent()) {
        work.run();
      }
    } catch (LimitExceeded e) {
      errors.add(FieldError.forbidden(path, e.getMessage()));
    }
  }

  private VariableType type(String name) {
    return types.computeIfAbsent(
        name, key -> new VariableType(definitions.get(key).schema.openAPIV3Schema, budget));
  }

  private String names() {
    return definitions.isEmpty() ? "none" : String.join(", ", definitions.keySet());
  }

  private static JsonNode findNamed(JsonNode list, String name) {
    for (JsonNode element : list) {
      if (element.path("name").asText().equals(name)) {
        return element;
      }
    }
    return MissingNode.getInstance();
  }
}
