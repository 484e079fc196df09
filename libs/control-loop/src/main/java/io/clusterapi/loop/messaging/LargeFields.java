package io.clusterapi.loop.messaging;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/** Finds the field that makes the record of an object large. Pure. */
final class LargeFields {
  private static final int MIN_WEIGHT = RecordSizes.LIMIT / 20;

  private record Field(String path, ObjectNode parent, String name) {}

  private LargeFields() {}

  /** About the number of characters of a tree, without the managed fields, which no record has. */
  static long weigh(JsonNode node) {
    long weight = 2;
    if (node.isObject()) {
      for (Map.Entry<String, JsonNode> field : node.properties()) {
        if (!field.getKey().equals("managedFields") || !field.getValue().isArray()) {
          weight += field.getKey().length() + weigh(field.getValue());
        }
      }
    } else if (node.isArray()) {
      for (JsonNode item : node) {
        weight += weigh(item);
      }
    } else if (node.isTextual()) {
      weight += node.textValue().length();
    }
    return weight;
  }

  /**
   * The path of the field without which the record is smallest; empty if no field stands out. The
   * largest field is not always the cause, since records omit most of a spec.
   */
  static String findCause(ObjectNode object, ToIntFunction<ObjectNode> recordSize) {
    ObjectNode copy = object.deepCopy();
    List<Field> candidates = new ArrayList<>();
    collect(copy, "", candidates);
    String cause = "";
    int smallest = recordSize.applyAsInt(copy);
    for (Field field : candidates) {
      JsonNode value = field.parent().replace(field.name(), emptyLike(field));
      int size = recordSize.applyAsInt(copy);
      field.parent().set(field.name(), value);
      if (size < smallest) {
        smallest = size;
        cause = field.path();
      }
    }
    return cause;
  }

  /** Adds the large lists, texts and maps. An object with a large field is no candidate itself. */
  private static void collect(ObjectNode parent, String prefix, List<Field> candidates) {
    for (Map.Entry<String, JsonNode> field : parent.properties()) {
      if (weigh(field.getValue()) >= MIN_WEIGHT) {
        String path = prefix + field.getKey();
        int before = candidates.size();
        if (field.getValue() instanceof ObjectNode child) {
          collect(child, path + ".", candidates);
        }
        if (candidates.size() == before) {
          candidates.add(new Field(path, parent, field.getKey()));
        }
      }
    }
  }

  private static JsonNode emptyLike(Field field) {
    ObjectNode parent = field.parent();
    JsonNode value = parent.get(field.name());
    if (value.isObject()) {
      return parent.objectNode();
    }
    return value.isArray() ? parent.arrayNode() : parent.textNode("");
  }
}
