package io.clusterapi.model.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;

/**
 * The size of a JSON tree. Its memory depends on the values far more than on the bytes of its text.
 *
 * @param values objects, lists and scalars
 * @param characters of all strings and keys
 * @param depth 1 for a scalar
 */
public record TreeSize(long values, long characters, int depth) {
  public static final TreeSize NONE = new TreeSize(0, 0, 0);

  public static TreeSize of(JsonNode tree) {
    Counter counter = new Counter();
    counter.add(tree, 1);
    return new TreeSize(counter.values, counter.characters, counter.depth);
  }

  /** The size of two trees side by side. */
  public TreeSize plus(TreeSize other) {
    return new TreeSize(
        values + other.values, characters + other.characters, Math.max(depth, other.depth));
  }

  private static final class Counter {
    private long values;
    private long characters;
    private int depth;

    void add(JsonNode value, int level) {
      values++;
      depth = Math.max(depth, level);
      if (value.isObject()) {
        for (Map.Entry<String, JsonNode> field : value.properties()) {
          characters += field.getKey().length();
          add(field.getValue(), level + 1);
        }
      } else if (value.isArray()) {
        for (int i = 0; i < value.size(); i++) {
          add(value.get(i), level + 1);
        }
      } else if (value.isTextual()) {
        characters += value.textValue().length();
      }
    }
  }
}
