package io.clusterapi.topology.health;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.core.WorkerKind;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.cel.BoundedCel;
import io.clusterapi.topology.cel.CelFailure;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the expressions of a MachineHealthCheck, a ClusterClass or a Cluster's topology. An object
 * without expressions does not load CEL.
 */
public final class HealthExpressionRules {
  private HealthExpressionRules() {}

  /** The expressions that a write adds, by their paths. Stored ones are not checked again. */
  public static Map<String, String> findAdded(
      JsonNode object, Optional<? extends JsonNode> existing) {
    Set<String> seen = new HashSet<>();
    existing.ifPresent(old -> seen.addAll(findAll(old).values()));
    Map<String, String> added = findAll(object);
    added.values().removeIf(expression -> !seen.add(expression));
    return added;
  }

  /**
   * @param expressions from {@link #findAdded}
   */
  public static List<FieldError> problems(Map<String, String> expressions) {
    List<FieldError> errors = new ArrayList<>();
    Budget budget = new Budget(100_000_000, "the expressions of one object");
    expressions.forEach((path, text) -> {
      if (!budget.isSpent()) {
        findProblem(text, budget)
            .ifPresent(problem -> errors.add(FieldError.invalid(path, text, problem)));
      }
    });
    return errors;
  }

  /** The two trial runs take different branches, and reveal most errors and costly loops. */
  private static Optional<String> findProblem(String text, Budget budget) {
    try {
      BoundedCel.spendOnCompilation(text, budget);
      HealthExpression expression = HealthExpression.compile(text);
      expression.evaluate(_ -> false, budget);
      expression.evaluate(_ -> true, budget);
      return Optional.empty();
    } catch (CelFailure e) {
      return Optional.of(
          "must be a CEL expression such as node.has_condition_since('Ready', 'False', '5m'): "
              + e.getMessage());
    } catch (LimitExceeded e) {
      return Optional.of("is too expensive to evaluate: " + e.getMessage());
    }
  }

  private static Map<String, String> findAll(JsonNode object) {
    Map<String, String> found = new LinkedHashMap<>();
    JsonNode spec = object.path("spec");
    switch (object.path("kind").asText()) {
      case "MachineHealthCheck" -> addChecks(spec, "spec", found);
      case "ClusterClass" -> addGroups(spec, "spec", found);
      case "Cluster" -> addGroups(spec.path("topology"), "spec.topology", found);
      default -> {}
    }
    return found;
  }

  private static void addGroups(JsonNode holder, String path, Map<String, String> found) {
    addChecks(holder.at("/controlPlane/healthCheck"), path + ".controlPlane.healthCheck", found);
    JsonNode workers = WorkerKind.DEPLOYMENT.entries(holder);
    for (int i = 0; i < workers.size(); i++) {
      String at = path + "." + WorkerKind.DEPLOYMENT.path() + "[" + i + "].healthCheck";
      addChecks(workers.path(i).path("healthCheck"), at, found);
    }
  }

  private static void addChecks(JsonNode holder, String path, Map<String, String> found) {
    JsonNode entries = holder.at("/checks/unhealthyExpressions");
    for (int i = 0; i < entries.size(); i++) {
      if (entries.path(i).path("expression").isTextual()) {
        found.put(
            path + ".checks.unhealthyExpressions[" + i + "].expression",
            entries.path(i).path("expression").asText());
      }
    }
  }
}
