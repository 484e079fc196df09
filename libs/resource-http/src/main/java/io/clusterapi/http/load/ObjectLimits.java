package io.clusterapi.http.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiFailure.Cause;
import io.clusterapi.model.Kind;
import io.clusterapi.model.manifest.Excerpt;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.TreeSize;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** The limits for an object of any kind: its size, and text that can be stored. */
public record ObjectLimits(Kind kind, boolean ofService, Load load) {
  private static final int LONGEST_NAME = 253;

  /** A service can still add its labels and owners to an object that a user has filled. */
  private static final int STEPS_FOR_SERVICES = 2;

  /**
   * @param step a stored object above the limit may grow to the next multiple of this. So it takes
   *     an annotation, but cannot grow write by write
   */
  private record Limit(String unit, long most, long step, ToLongFunction<TreeSize> measure) {
    long of(JsonNode tree) {
      return measure.applyAsLong(TreeSize.of(tree));
    }
  }

  private static final List<Limit> LIMITS =
      List.of(
          new Limit("values", Limits.OBJECT.maxNodes(), 1_000, TreeSize::values),
          new Limit("characters", Limits.OBJECT.maxCharacters(), 64 << 10, TreeSize::characters));

  /**
   * @throws ApiFailure 422 with the largest field
   */
  public void checkSize(ObjectNode object, Optional<ObjectNode> existing) {
    load.count(object);
    TreeSize size = TreeSize.of(object);
    for (Limit limit : LIMITS) {
      long found = limit.measure().applyAsLong(size);
      long most = limit.most() + (ofService ? STEPS_FOR_SERVICES * limit.step() : 0);
      if (found > most && found > roundUp(existing.map(limit::of).orElse(0L), limit.step())) {
        throw invalid(
            object,
            new Cause(
                "FieldValueTooMany",
                ("Too many: the object would have %d %s, including its managedFields and defaults, but"
                        + " the limit is %d: make this field smaller")
                    .formatted(found, limit.unit(), limit.most()),
                findLargest(object, limit)));
      }
    }
  }

  private static long roundUp(long amount, long step) {
    return (amount + step - 1) / step * step;
  }

  /** Descends while one field has most of its parent. Managed fields only mirror other fields. */
  private static String findLargest(ObjectNode object, Limit limit) {
    String path = "";
    JsonNode parent = object;
    while (true) {
      Map.Entry<String, JsonNode> largest = null;
      long most = 0;
      long all = 0;
      for (Map.Entry<String, JsonNode> field : parent.properties()) {
        long size = limit.of(field.getValue());
        if (field.getKey().equals("managedFields")) {
          continue;
        }
        if (parent == object && field.getKey().equals("metadata")) {
          size -= limit.of(field.getValue().path("managedFields"));
        }
        all += size;
        if (size > most) {
          most = size;
          largest = field;
        }
      }
      if (largest == null || (!path.isEmpty() && 2 * most <= all)) {
        return path;
      }
      path += (path.isEmpty() ? "" : ".") + Excerpt.of(largest.getKey(), LONGEST_NAME);
      parent = largest.getValue();
    }
  }

  /**
   * UTF-8 has no form for half of a surrogate pair, so the store would put a question mark there.
   * Services may cut a message at any place, and their writes must not fail for it.
   *
   * @throws ApiFailure 422 with the field, but without its value
   */
  public void checkText(ObjectNode object) {
    String path = ofService ? null : findLoneSurrogate(object);
    if (path != null) {
      throw invalid(
          object,
          new Cause(
              "FieldValueInvalid",
              "Invalid value: contains half of a UTF-16 surrogate pair, which is not a character:"
                  + " write both halves, or remove it",
              path.substring(1)));
    }
  }

  /** The path below the value; null if there is none. */
  private static String findLoneSurrogate(JsonNode value) {
    if (value.isTextual()) {
      return hasLoneSurrogate(value.textValue()) ? "" : null;
    }
    for (int i = 0; value.isArray() && i < value.size(); i++) {
      String below = findLoneSurrogate(value.get(i));
      if (below != null) {
        return "[" + i + "]" + below;
      }
    }
    for (Map.Entry<String, JsonNode> field : value.properties()) {
      String below = hasLoneSurrogate(field.getKey()) ? "" : findLoneSurrogate(field.getValue());
      if (below != null) {
        return "." + Excerpt.of(field.getKey(), LONGEST_NAME) + below;
      }
    }
    return null;
  }

  private static boolean hasLoneSurrogate(String text) {
    boolean afterHigh = false;
    for (int i = 0; i < text.length(); i++) {
      char unit = text.charAt(i);
      if (Character.isLowSurrogate(unit) != afterHigh) {
        return true;
      }
      afterHigh = Character.isHighSurrogate(unit);
    }
    return afterHigh;
  }

  private ApiFailure invalid(ObjectNode object, Cause cause) {
    String name = Excerpt.of(object.at("/metadata/name").asText(), LONGEST_NAME);
    return ApiFailure.invalid(kind, name, List.of(cause));
  }
}
