package io.clusterapi.gateway.host.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.topology.cel.BoundedCel;
import io.clusterapi.topology.cel.CelFailure;
import io.clusterapi.topology.cel.CelValues;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The variables of admission expressions, and the budget for evaluating them. Not thread-safe. */
final class CelScope {
  /** Kubernetes' limit for a single expression: a million steps. */
  private static final long EXPRESSION_BUDGET = 1_000_000L * Budget.STEP;

  /** The limit for a webhook's conditions, or for a binding with all its params. */
  private static final long TOTAL_BUDGET = 5 * EXPRESSION_BUDGET;

  /** An expression has no result. */
  static final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Failure(String message) {
      super(message, null, false, false);
    }
  }

  private final Map<String, Object> values;
  private final Budget total;

  /**
   * @param request an AdmissionRequest with its objects
   */
  CelScope(ObjectNode request, CelAuthorizer authorizer) {
    this(new HashMap<>(), new Budget(TOTAL_BUDGET, "one request"));
    ObjectNode attributes = Mapper.json().createObjectNode().setAll(request);
    values.put("object", CelValues.of(attributes.remove("object")));
    values.put("oldObject", CelValues.of(attributes.remove("oldObject")));
    values.put("request", CelValues.of(attributes));
    values.put("authorizer", authorizer.withoutTarget());
    values.put("authorizer.requestResource", authorizer);
  }

  private CelScope(Map<String, Object> values, Budget total) {
    this.values = values;
    this.total = total;
  }

  /** A scope with the same budget, and with the variables that only policies have. */
  CelScope forPolicy(JsonNode params, JsonNode namespace, JsonNode variables) {
    CelScope scope = new CelScope(new HashMap<>(values), total);
    scope.values.put("params", CelValues.of(params));
    scope.values.put("namespaceObject", CelValues.of(namespace));
    scope.values.put("variables", scope.new LazyVariables(variables));
    return scope;
  }

  /** Whether all {@code matchConditions} hold. A false condition outweighs an error in another. */
  boolean matchesAll(JsonNode conditions) {
    Failure firstFailure = null;
    for (JsonNode condition : conditions) {
      try {
        if (!holds(condition.path("expression").asText())) {
          return false;
        }
      } catch (Failure failure) {
        firstFailure = firstFailure == null ? failure : firstFailure;
      }
    }
    if (firstFailure != null) {
      throw firstFailure;
    }
    return true;
  }

  boolean holds(String expression) {
    if (evaluate(expression) instanceof Boolean result) {
      return result;
    }
    throw failure(expression, "the result is not a boolean");
  }

  Object evaluate(String expression) {
    try {
      return compile(expression).evaluate(values, total.part(EXPRESSION_BUDGET, "one expression"));
    } catch (LimitExceeded limit) {
      throw failure(
          expression, "the expression is too expensive to evaluate: " + limit.getMessage());
    } catch (CelFailure error) {
      throw failure(expression, firstLine(error));
    }
  }

  private static BoundedCel.Program compile(String expression) {
    try {
      return KubernetesCel.compile(expression);
    } catch (CelFailure invalid) {
      throw failure(
          expression, "the gateway cannot compile the expression: " + invalid.getMessage());
    }
  }

  private static Failure failure(String expression, String problem) {
    return new Failure(
        "expression '%s' resulted in error: %s".formatted(expression.strip(), problem));
  }

  private static String firstLine(Exception error) {
    return String.valueOf(error.getMessage()).lines().findFirst().orElse("");
  }

  /** The variables of a policy. Each is evaluated at its first use, so unused ones cannot fail. */
  private final class LazyVariables extends AbstractMap<String, Object> {
    private final Map<String, String> unevaluated = new HashMap<>();
    private final Map<String, Object> results = new HashMap<>();

    LazyVariables(JsonNode variables) {
      variables.forEach(variable ->
          unevaluated.put(variable.path("name").asText(), variable.path("expression").asText()));
    }

    @Override
    public boolean containsKey(Object name) {
      return unevaluated.containsKey(name) || results.containsKey(name);
    }

    @Override
    public Object get(Object name) {
      // Removed first, so that a variable that names itself ends with an error.
      String expression = unevaluated.remove(name);
      if (expression != null) {
        try {
          results.put((String) name, evaluate(expression));
        } catch (Failure failure) {
          results.put((String) name, failure);
        }
      }
      if (results.get(name) instanceof Failure failure) {
        throw failure;
      }
      return results.get(name);
    }

    @Override
    public Set<Map.Entry<String, Object>> entrySet() {
      return results.entrySet();
    }
  }
}
