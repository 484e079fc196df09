package io.clusterapi.gateway.host.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.NullValue;
import dev.cel.common.CelValidationException;
import dev.cel.runtime.CelEvaluationException;
import io.clusterapi.gateway.access.HostAuthorizer;
import io.clusterapi.model.Mapper;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The variables of admission expressions, and the budget for evaluating them. Not thread-safe. */
final class CelScope {
  /**
   * Kubernetes' limit for a single expression. A step costs 1, and so do ten items or characters.
   */
  private static final long EXPRESSION_BUDGET = 1_000_000;

  /** The limit for a webhook's conditions, or for a binding with all its params. */
  private static final long TOTAL_BUDGET = 5_000_000;

  /** As in Kubernetes. */
  private static final long AUTHORIZER_COST = 350_000;

  /** An expression has no result. */
  static final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Failure(String message) {
      super(message, null, false, false);
    }
  }

  private static final class Budget {
    long spent;
  }

  private final Map<String, Object> values;
  private final Budget total;

  /**
   * @param request an AdmissionRequest with its objects
   */
  CelScope(ObjectNode request, CelAuthorizer authorizer) {
    this(new HashMap<>(), new Budget());
    ObjectNode attributes = Mapper.json().createObjectNode().setAll(request);
    values.put("object", toCel(attributes.remove("object")));
    values.put("oldObject", toCel(attributes.remove("oldObject")));
    values.put("request", toCel(attributes));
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
    scope.values.put("params", toCel(params));
    scope.values.put("namespaceObject", toCel(namespace));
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
    Budget own = new Budget();
    try {
      Object result =
          KubernetesCel.compile(expression).trace(values, (step, value) -> spend(own, cost(value)));
      // An operator such as || may have hidden the end of the budget.
      spend(own, 0);
      return result;
    } catch (CelValidationException invalid) {
      throw failure(
          expression,
          "the gateway cannot compile it: " + firstLine(invalid).replaceFirst("^ERROR: ", ""));
    } catch (CelEvaluationException | Failure error) {
      throw failure(expression, firstLine(error));
    }
  }

  private void spend(Budget own, long cost) {
    own.spent += cost;
    total.spent += cost;
    if (own.spent > EXPRESSION_BUDGET || total.spent > TOTAL_BUDGET) {
      throw new Failure(
          "the cost exceeds the limit of %d for an expression or %d for a request"
              .formatted(EXPRESSION_BUDGET, TOTAL_BUDGET));
    }
  }

  private static long cost(Object value) {
    if (value instanceof String text) {
      return 1L + text.length() / 10;
    }
    if (value instanceof Collection<?> items) {
      return 1L + items.size() / 10;
    }
    return value instanceof HostAuthorizer.Decision ? AUTHORIZER_COST : 1;
  }

  private static Failure failure(String expression, String problem) {
    return new Failure(
        "expression '%s' resulted in error: %s".formatted(expression.strip(), problem));
  }

  private static String firstLine(Exception error) {
    return String.valueOf(error.getMessage()).lines().findFirst().orElse("");
  }

  private static Object toCel(JsonNode value) {
    if (value == null || value.isNull() || value.isMissingNode()) {
      return NullValue.NULL_VALUE;
    }
    if (value.isObject()) {
      Map<String, Object> fields = new LinkedHashMap<>();
      value.properties().forEach(field -> fields.put(field.getKey(), toCel(field.getValue())));
      return fields;
    }
    if (value.isArray()) {
      return value.valueStream().map(CelScope::toCel).toList();
    }
    if (value.isNumber()) {
      return value.isIntegralNumber() ? (Object) value.asLong() : (Object) value.asDouble();
    }
    return value.isBoolean() ? (Object) value.asBoolean() : value.asText();
  }

  /** The variables of a policy. Each is evaluated at its first use, so unused ones cannot fail. */
  private final class LazyVariables extends AbstractMap<String, Object> {
    private final Map<String, String> unevaluated = new HashMap<>();
    private final Map<String, Object> results = new HashMap<>();

    LazyVariables(JsonNode variables) {
      variables.forEach(
          variable ->
              unevaluated.put(
                  variable.path("name").asText(), variable.path("expression").asText()));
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
