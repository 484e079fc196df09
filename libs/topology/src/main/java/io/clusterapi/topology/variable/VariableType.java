package io.clusterapi.topology.variable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.model.schema.FieldErrors;
import io.clusterapi.model.schema.ObjectSchema;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The definition of one variable of a ClusterClass. Its methods may throw {@link LimitExceeded}.
 */
public final class VariableType {
  /** {@link ObjectSchema} checks objects only, so a value of any type is wrapped in this field. */
  private static final String FIELD = "value";

  /** Defaults stay in memory, so a budget covers little more of them than an object may contain. */
  private static final int DEFAULT_VALUE_WORK = 1_000;

  private final JsonNode document;
  private final ObjectSchema schema;
  private final long repeatedNodes;
  private final Budget budget;

  VariableType(JsonNode openApiSchema, Budget budget) {
    this.budget = budget;
    budget.spendOnCopy(openApiSchema);
    document = openApiSchema.deepCopy();
    SchemaCheck.removeUnknownKeywords(document);
    repeatedNodes = SchemaCheck.countRepeatedNodes(document);
    ObjectNode holder = JsonNodeFactory.instance.objectNode().put("type", "object");
    holder.putObject("properties").set(FIELD, document);
    schema = ObjectSchema.of(holder, nested -> TextRules.of(nested, budget));
  }

  /** Checks the definition of a variable. Reports an exceeded limit as an error. */
  public static List<FieldError> problems(
      ClusterClassSpec.Variable variable, String path, Budget budget) {
    String at = path + ".schema.openAPIV3Schema";
    JsonNode document = variable.schema.openAPIV3Schema;
    List<FieldError> errors = new FieldErrors();
    errors.addAll(SchemaCheck.problems(document, at, budget));
    if (variable.name.equals("builtin")) {
      errors.add(FieldError.invalid(path + ".name", variable.name, "is reserved"));
    } else if (variable.name.contains(".")) {
      errors.add(FieldError.invalid(path + ".name", variable.name, "must not contain a dot"));
    }
    try {
      if (errors.isEmpty()) {
        visitSchemas(
            document,
            at,
            (nested, place) -> errors.addAll(CelRules.compile(nested, place, budget)));
      }
      if (errors.isEmpty()) {
        visitSchemas(
            document, at, (nested, place) -> errors.addAll(checkOwnValues(nested, place, budget)));
      }
    } catch (LimitExceeded e) {
      errors.add(FieldError.forbidden(at, e.getMessage()));
    }

    return errors;
  }

  private static void visitSchemas(
      JsonNode schema, String path, BiConsumer<JsonNode, String> visitor) {
    visitor.accept(schema, path);
    SchemaCheck.children(schema)
        .forEach((place, child) -> visitSchemas(child, path + place, visitor));
  }

  /** Checks the default, the enum and the example of a schema against that schema. */
  private static List<FieldError> checkOwnValues(JsonNode schema, String path, Budget budget) {
    if (!schema.has("default") && !schema.has("enum") && !schema.has("example")) {
      return List.of();
    }
    VariableType type = new VariableType(schema, budget);
    List<FieldError> errors = new FieldErrors();
    type.withDefaults(Optional.empty())
        .ifPresent(
            value -> errors.addAll(type.validate(value, Optional.empty(), path + ".default")));
    if (schema.has("example")) {
      errors.addAll(type.validateSchema(schema.get("example"), path + ".example"));
    }
    for (int i = 0; i < schema.path("enum").size(); i++) {
      errors.addAll(type.validateSchema(schema.get("enum").get(i), path + ".enum[" + i + "]"));
    }
    return errors;
  }

  /**
   * A copy of the value with defaults filled in; empty if there is neither a value nor a default.
   */
  Optional<JsonNode> withDefaults(Optional<JsonNode> value) {
    Optional<JsonNode> start = value.or(() -> Optional.ofNullable(document.get("default")));
    if (start.isEmpty()) {
      return Optional.empty();
    }
    budget.spendOnResult(start.get());
    budget.spend(Budget.NODE * repeatedNodes * Budget.countNodes(start.get()));
    ObjectNode holder = JsonNodeFactory.instance.objectNode();
    value.ifPresent(given -> holder.set(FIELD, given.deepCopy()));
    schema.applyDefaults(
        holder, added -> budget.spend(DEFAULT_VALUE_WORK * Budget.countNodes(added)));
    return Optional.of(holder.get(FIELD));
  }

  /**
   * Checks a value against the schema and then against its CEL rules.
   *
   * @param old the previous value, for rules that read {@code oldSelf}
   */
  List<FieldError> validate(JsonNode value, Optional<JsonNode> old, String path) {
    List<FieldError> errors = validateSchema(value, path);
    return errors.isEmpty() ? CelRules.validate(value, old, document, path, budget) : errors;
  }

  /** Checks a value without the CEL rules. An unknown field is an error. */
  private List<FieldError> validateSchema(JsonNode value, String path) {
    ObjectNode holder = JsonNodeFactory.instance.objectNode();
    holder.set(FIELD, value.deepCopy());
    List<FieldError> errors = new ArrayList<>(schema.prune(holder));
    if (errors.isEmpty()) {
      errors.addAll(schema.validate(holder));
    }
    return errors.stream()
        .map(error -> error.at(path + error.path().replaceFirst(FIELD, "")))
        .toList();
  }
}
