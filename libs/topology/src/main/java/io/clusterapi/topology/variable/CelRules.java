package io.clusterapi.topology.variable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.cel.common.types.CelKind;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.cel.CelFailure;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code x-kubernetes-validations} of a schema: CEL rules about a value, {@code self}, and about
 * its previous value, {@code oldSelf}.
 */
final class CelRules {
  private static final String KEYWORD = "x-kubernetes-validations";

  private final Budget budget;
  private final List<FieldError> errors = new ArrayList<>();

  /** A computed message and an error of CEL may quote the value, so only the writer gets them. */
  private record Violation(String detail, String publicDetail) {}

  private CelRules(Budget budget) {
    this.budget = budget;
  }

  /** Compiles the rules of one schema, without those of its nested schemas. */
  static List<FieldError> compile(JsonNode schema, String path, Budget budget) {
    List<FieldError> errors = new ArrayList<>();
    for (int i = 0; i < schema.path(KEYWORD).size(); i++) {
      JsonNode rule = schema.path(KEYWORD).get(i);
      for (String field : List.of("rule", "messageExpression")) {
        String at = path + "." + KEYWORD + "[" + i + "]." + field;
        if (field.equals("rule") && rule.path(field).asText("").isEmpty()) {
          errors.add(FieldError.required(at, "must be a CEL expression"));
        } else if (rule.has(field)) {
          CelKind result = field.equals("rule") ? CelKind.BOOL : CelKind.STRING;
          CelExpressions.findProblem(rule.path(field).asText(), schema, result, budget)
              .ifPresent(problem -> errors.add(FieldError.invalid(at, rule.path(field), problem)));
        }
      }
    }
    return errors;
  }

  /** Evaluates the rules of a schema and of its nested schemas. */
  static List<FieldError> validate(
      JsonNode value, Optional<JsonNode> old, JsonNode schema, String path, Budget budget) {
    CelRules rules = new CelRules(budget);
    rules.check(value, old.orElse(MissingNode.getInstance()), schema, path);
    return rules.errors;
  }

  private void check(JsonNode value, JsonNode old, JsonNode schema, String path) {
    if (schema.isMissingNode() || budget.isSpent()) {
      return;
    }
    for (JsonNode rule : schema.path(KEYWORD)) {
      findViolation(rule, value, old, schema)
          .ifPresent(violation ->
              errors.add(
                  FieldError.invalid(
                          path + rule.path("fieldPath").asText(""), value, violation.detail())
                      .withPublicDetail(violation.publicDetail())));
    }
    for (Map.Entry<String, JsonNode> field : value.properties()) {
      String name = field.getKey();
      check(
          field.getValue(), old.path(name), CelSchema.fieldSchema(schema, name), path + "." + name);
    }
    for (int i = 0; value.isArray() && i < value.size(); i++) {
      // The items of a list have no identity, so an item has no previous value.
      check(value.get(i), MissingNode.getInstance(), schema.path("items"), path + "[" + i + "]");
    }
  }

  private Optional<Violation> findViolation(
      JsonNode rule, JsonNode value, JsonNode old, JsonNode schema) {
    String expression = rule.path("rule").asText();
    boolean readsOld = expression.contains("oldSelf");
    if ((readsOld && old.isMissingNode()) || budget.isSpent()) {
      return Optional.empty();
    }
    try {
      Map<String, Object> variables = new HashMap<>();
      variables.put("self", CelSchema.toCel(value, schema, budget));
      if (readsOld) {
        variables.put("oldSelf", CelSchema.toCel(old, schema, budget));
      }
      if (Boolean.TRUE.equals(CelExpressions.evaluate(expression, variables, budget))) {
        return Optional.empty();
      }
      // The error prints the value.
      budget.spendOnResult(value);
      String fixed = rule.path("message").asText("must satisfy: " + expression);
      if (rule.has("messageExpression")
          && CelExpressions.evaluate(rule.path("messageExpression").asText(), variables, budget)
              instanceof String message) {
        return Optional.of(new Violation(message, fixed));
      }
      return Optional.of(new Violation(fixed, fixed));
    } catch (CelFailure e) {
      String problem = "the rule " + expression + " cannot be evaluated";
      return Optional.of(new Violation(problem + ": " + e.getMessage(), problem));
    } catch (LimitExceeded e) {
      String problem =
          "the rule " + expression + " is too expensive to evaluate: " + e.getMessage();
      return Optional.of(new Violation(problem, problem));
    }
  }
}
