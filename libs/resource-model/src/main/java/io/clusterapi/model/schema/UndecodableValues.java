package io.clusterapi.model.schema;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The values of a stored object that Go cannot decode, which release 0.4 admitted. Clients see the
 * nearest value that Go reads. The stored value stays until a writer changes it: another spelling
 * in a spec could replace Machines.
 */
public final class UndecodableValues {
  private static final int PLAIN_TIME_LENGTH = "2026-01-31T12:00:00Z".length();

  /**
   * @param shown a missing node if the field is left out
   */
  private record Value(JsonPointer place, JsonNode stored, JsonNode shown) {}

  private final List<Value> values = new ArrayList<>();

  UndecodableValues(JsonNode stored, Schema schema) {
    collect(stored, schema, Path.ROOT);
  }

  private void collect(JsonNode value, Schema schema, Path path) {
    if (schema == null || !schema.hasGoTypes || value.isNull()) {
      return;
    }
    if (schema.goType != null) {
      boolean plain = schema.goType == GoType.TIME && isPlainTime(value.asText());
      if (!plain && schema.goType.problem(value).isPresent()) {
        values.add(new Value(path.toPointer(), value, schema.goType.nearest(value)));
      }
    } else if (value.isArray()) {
      for (int i = 0; i < value.size(); i++) {
        collect(value.get(i), schema.items, path.element(i));
      }
    } else {
      value.forEachEntry((name, field) ->
          collect(
              field,
              schema.properties.getOrDefault(name, schema.additionalProperties),
              path.field(name)));
    }
  }

  /**
   * Whether a stored time has the form of nearly all, which needs no parsing: UTC, with seconds and
   * perhaps their fraction. Java has parsed each stored time, so its digits are valid.
   */
  private static boolean isPlainTime(String text) {
    int length = text.length();
    boolean hasFraction =
        length > PLAIN_TIME_LENGTH + 1 && text.charAt(PLAIN_TIME_LENGTH - 1) == '.';
    return (length == PLAIN_TIME_LENGTH || hasFraction)
        && text.charAt(10) == 'T'
        && text.charAt(length - 1) == 'Z';
  }

  /** An object with the shown value wherever it has the stored one. The argument is not changed. */
  public ObjectNode replaceIn(ObjectNode object) {
    if (values.isEmpty()) {
      return object;
    }
    ObjectNode copy = object.deepCopy();
    for (Value value : values) {
      if (copy.at(value.place()).equals(value.stored())) {
        set(copy, value.place(), value.shown());
      }
    }
    return copy;
  }

  /** Puts each stored value back that the writer sent as it is stored or as it is shown. */
  public void restoreIn(ObjectNode admitted, JsonNode sent) {
    for (Value value : values) {
      JsonNode found = sent.at(value.place());
      if (found.equals(value.stored()) || (!found.isMissingNode() && found.equals(value.shown()))) {
        set(admitted, value.place(), value.stored());
      }
    }
  }

  private static void set(ObjectNode object, JsonPointer place, JsonNode value) {
    if (object.at(place.head()) instanceof ObjectNode parent) {
      String name = place.last().getMatchingProperty();
      if (value.isMissingNode()) {
        parent.remove(name);
      } else {
        parent.set(name, value.deepCopy());
      }
    }
  }

  /**
   * Tells from the JSON text of a stored object, without parsing it, that it has no such value. It
   * skips maps: the API rewrites the base64 of a Secret, and only providers write capacities.
   */
  static final class Screen {
    private static final Pattern NULL = Pattern.compile("null");
    private static final Pattern NULL_OR_SHORT_INTEGER = Pattern.compile("null|-?\\d{1,9}[,}]");

    /**
     * @param name in quotes
     */
    private record Field(String name, GoType type) {}

    private final Set<Field> fields = new HashSet<>();

    Screen(Schema schema) {
      addFields(schema, "");
    }

    private void addFields(Schema schema, String name) {
      if (schema == null || !schema.hasGoTypes) {
        return;
      }
      if (schema.goType != null) {
        fields.add(new Field('"' + name + '"', schema.goType));
      }
      schema.properties.forEach((key, property) -> addFields(property, key));
      addFields(schema.items, name);
    }

    /** Reads the text once: this is most of the cost of a list. */
    boolean passes(String json) {
      Field[] wanted = fields.toArray(Field[]::new);
      for (int colon = json.indexOf(':'); colon > 0; colon = json.indexOf(':', colon + 1)) {
        int end = colon;
        while (end > 0 && json.charAt(end - 1) <= ' ') {
          end--;
        }
        for (Field field : wanted) {
          int start = end - field.name().length();
          if (start >= 0
              && json.charAt(start) == '"'
              && json.startsWith(field.name(), start)
              && !isPlain(field.type(), json, colon)) {
            return false;
          }
        }
      }
      return true;
    }

    /**
     * Checks the value after a colon, if it is null, a short integer or a string without escapes.
     */
    private static boolean isPlain(GoType type, String json, int colon) {
      if (type == GoType.VARIABLE_SCHEMA) {
        return false;
      }
      int start = colon + 1;
      if (!json.startsWith("\"", start)) {
        Pattern plain =
            type == GoType.INT_OR_STRING || type == GoType.QUANTITY ? NULL_OR_SHORT_INTEGER : NULL;
        return plain.matcher(json).region(start, json.length()).lookingAt();
      }
      int end = json.indexOf('"', start + 1);
      if (end < 0) {
        return false;
      }
      String text = json.substring(start + 1, end);
      return (type == GoType.TIME && isPlainTime(text))
          || (text.indexOf('\\') < 0 && type.problem(TextNode.valueOf(text)).isEmpty());
    }
  }
}
