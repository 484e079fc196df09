package io.clusterapi.topology.variable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.model.schema.ObjectSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a ClusterClass says of one of its variables. */
public final class VariableType {
  /** Values of any type are checked as a field of an object: that is what schemas are for. */
  private static final String FIELD = "value";

  private final String name;
  private final boolean required;
  private final JsonNode document;
  private final ObjectSchema schema;
  private final CelRules rules;

  private VariableType(ClusterClassSpec.Variable variable) {
    name = variable.name;
    required = Boolean.TRUE.equals(variable.required);
    document = variable.schema.openAPIV3Schema;
    ObjectNode holder = JsonNodeFactory.instance.objectNode().put("type", "object");
    holder.putObject("properties").set(FIELD, document);
    schema = ObjectSchema.of(holder, TextRules::of);
    rules = CelRules.of(document);
  }

  /** A variable of a class that was admitted. */
  public static VariableType of(ClusterClassSpec.Variable variable) {
    return new VariableType(variable);
  }

  /** What is wrong with the definition of a variable. */
  public static List<FieldError> problems(ClusterClassSpec.Variable variable, String path) {
    String at = path + ".schema.openAPIV3Schema";
    JsonNode document = variable.schema.openAPIV3Schema;
    List<FieldError> errors = new ArrayList<>(SchemaCheck.problems(document, at));
    if (variable.name.equals("builtin")) {
      errors.add(
          FieldError.invalid(path + ".name", variable.name, "is the name of what the system says"));
    } else if (variable.name.contains(".")) {
      errors.add(FieldError.invalid(path + ".name", variable.name, "must not contain a dot"));
    }
    if (errors.isEmpty()) {
      errors.addAll(CelRules.problems(document, at));
    }
    if (!errors.isEmpty()) {
      return errors;
    }
    VariableType type = new VariableType(variable);
    type.defaulted(Optional.empty())
        .ifPresent(value -> errors.addAll(type.validate(value, Optional.empty(), at + ".default")));
    return errors;
  }

  public String name() {
    return name;
  }

  public boolean required() {
    return required;
  }

  /**
   * The value with defaults filled in.
   *
   * @return empty if there is neither a value nor a default
   */
  public Optional<JsonNode> defaulted(Optional<JsonNode> value) {
    if (value.isEmpty() && !document.has("default")) {
      return Optional.empty();
    }
    ObjectNode holder = JsonNodeFactory.instance.objectNode();
    value.ifPresent(given -> holder.set(FIELD, given.deepCopy()));
    schema.applyDefaults(holder);
    return Optional.of(holder.get(FIELD));
  }

  /**
   * What is wrong with a value, unknown fields included.
   *
   * @param old the value before, for rules about changes
   */
  public List<FieldError> validate(JsonNode value, Optional<JsonNode> old, String path) {
    ObjectNode holder = JsonNodeFactory.instance.objectNode();
    holder.set(FIELD, value.deepCopy());
    List<FieldError> errors = new ArrayList<>(schema.prune(holder));
    if (errors.isEmpty()) {
      errors.addAll(schema.validate(holder));
    }
    if (!errors.isEmpty()) {
      return errors.stream()
          .map(error -> error.at(path + error.path().substring(FIELD.length())))
          .toList();
    }
    return rules.validate(value, old, path);
  }
}
