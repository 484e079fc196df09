package io.clusterapi.model.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.schema.EmptyField.Verdict;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Removes empty optional fields, the innermost first. Entries of lists and maps stay, and so does
 * free-form content.
 */
final class EmptyFields {
  private final Predicate<EmptyField> unwanted;
  private boolean removed;

  EmptyFields(Predicate<EmptyField> unwanted) {
    this.unwanted = unwanted;
  }

  boolean hasRemoved() {
    return removed;
  }

  void remove(JsonNode value, JsonNode kept, Schema schema, Path path) {
    if (value.isArray() && schema.items != null) {
      for (int i = 0; i < value.size(); i++) {
        remove(value.get(i), kept.path(i), schema.items, path);
      }
    } else if (value instanceof ObjectNode object && !schema.properties.isEmpty()) {
      removeFields(object, kept, schema, path);
    }
  }

  private void removeFields(ObjectNode object, JsonNode kept, Schema schema, Path path) {
    for (Iterator<Map.Entry<String, JsonNode>> it = object.fields(); it.hasNext(); ) {
      Map.Entry<String, JsonNode> field = it.next();
      String name = field.getKey();
      JsonNode value = field.getValue();
      Schema property = schema.properties.get(name);
      if (property != null) {
        remove(value, kept.path(name), property, path.field(name));
      }
      if (!isEmpty(value, property)
          || schema.required.contains(name)
          || value.equals(kept.path(name))) {
        continue;
      }
      Verdict verdict = judge(value, property);
      // A valid object must not become too small.
      boolean needed =
          verdict == Verdict.VALID
              && schema.minProperties != null
              && countValues(object) <= schema.minProperties;
      if (!needed && unwanted.test(new EmptyField(path.field(name).toString(), verdict))) {
        it.remove();
        removed = true;
      }
    }
  }

  private static boolean isEmpty(JsonNode value, Schema schema) {
    return switch (value.getNodeType()) {
      case NUMBER -> value.isIntegralNumber() && value.asDouble() == 0 && meansNoNumber(schema);
      case STRING -> value.textValue().isEmpty();
      case ARRAY -> value.isEmpty();
      case OBJECT -> countValues(value) == 0 || (hasNamedFields(schema) && isBlank(value));
      default -> false;
    };
  }

  /** An object that the schema lacks may be one of upstream's. */
  private static boolean hasNamedFields(Schema schema) {
    return schema == null || !schema.properties.isEmpty();
  }

  private static boolean isBlank(JsonNode value) {
    return switch (value.getNodeType()) {
      case NULL -> true;
      case BOOLEAN -> !value.booleanValue();
      case STRING -> value.textValue().isEmpty();
      case ARRAY -> value.isEmpty();
      case OBJECT -> value.valueStream().allMatch(EmptyFields::isBlank);
      default -> false;
    };
  }

  /** A default must not take the place of a 0, as 1 would for {@code maxSize: 0}. */
  private static boolean meansNoNumber(Schema schema) {
    return schema != null
        && schema.type == Schema.Type.INTEGER
        && schema.minimum != null
        && schema.minimum > 0
        && schema.defaultValue == null;
  }

  private static long countValues(JsonNode object) {
    return object.valueStream().filter(value -> !value.isNull()).count();
  }

  private static Verdict judge(JsonNode value, Schema schema) {
    if (schema == null) {
      return Verdict.REFUSED;
    }
    if (value.isObject() && countValues(value) > 0) {
      return Verdict.VALID_OBJECT;
    }
    Long fewest =
        value.isArray() ? schema.minItems : value.isObject() ? schema.minProperties : null;
    if (fewest != null && fewest > 0) {
      return Verdict.TOO_SMALL;
    }
    FieldErrors errors = new FieldErrors(0);
    JsonNode pruned = value instanceof ObjectNode object ? object.objectNode() : value;
    new Validation(errors).check(pruned, schema, Path.ROOT);
    if (!errors.isEmpty()) {
      boolean plain =
          value.isNumber()
              || (value.isTextual() && schema.type == Schema.Type.STRING && schema.goType == null);
      return plain ? Verdict.ZERO : Verdict.REFUSED;
    }
    return value.isObject() && schema.additionalProperties == null
        ? Verdict.VALID_OBJECT
        : Verdict.VALID;
  }
}
