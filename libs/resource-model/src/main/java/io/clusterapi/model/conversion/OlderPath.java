package io.clusterapi.model.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the path of a stored object's field in the older version, by trial: it changes the field's
 * value and looks which field of the older version changes. So conversions need no separate table
 * of paths.
 */
final class OlderPath {
  private static final Pattern SEGMENT = Pattern.compile("([^.\\[\\]]+)|\\[([^\\]]*)\\]");
  private static final Pattern INDEX = Pattern.compile("[0-9]{1,8}");
  private static final String MARK = "~";

  private final ObjectNode stored;
  private final UnaryOperator<ObjectNode> down;

  /**
   * @param down converts the stored version to the older one
   */
  OlderPath(ObjectNode stored, UnaryOperator<ObjectNode> down) {
    this.stored = stored;
    this.down = down;
  }

  /** The path in the older version; the same path if the field did not move. */
  String of(String path) {
    List<String> segments = segments(path);
    if (segments.isEmpty() || segments.getFirst().equals("metadata")) {
      return path;
    }
    JsonNode value = at(stored, segments);
    if (value != null && value.isContainerNode() && !value.isEmpty()) {
      return container(path, value);
    }
    return leaf(stored, segments).or(() -> leaf(alone(segments), segments)).orElse(path);
  }

  /**
   * Finds a container's path by its first field: the text before that field's name is the
   * container.
   */
  private String container(String path, JsonNode value) {
    String below = value.isArray() ? "[0]" : "." + value.fieldNames().next();
    String first = of(path + below);
    return first.endsWith(below) ? first.substring(0, first.length() - below.length()) : first;
  }

  private Optional<String> leaf(ObjectNode object, List<String> segments) {
    JsonNode before = shown(object);
    for (JsonNode other : others(at(object, segments))) {
      ObjectNode changed = object.deepCopy();
      if (!set(changed, segments, other)) {
        return Optional.empty();
      }
      List<String> differences = new ArrayList<>();
      try {
        differences(before, shown(changed), "", differences);
      } catch (ConversionRefused _) {
        continue; // the field cannot have a value of this type
      }
      if (!differences.isEmpty()) {
        return Optional.of(differences.getFirst());
      }
    }
    return Optional.empty();
  }

  private JsonNode shown(ObjectNode object) {
    ObjectNode older = down.apply(object);
    older.remove("apiVersion");
    return older;
  }

  /** Values that differ from the present one. */
  private static List<JsonNode> others(JsonNode value) {
    if (value == null || value.isContainerNode()) {
      return List.of(TextNode.valueOf(MARK), IntNode.valueOf(1), BooleanNode.TRUE);
    }
    if (value.isBoolean()) {
      return List.of(BooleanNode.valueOf(!value.booleanValue()));
    }
    if (value.isNumber()) {
      return List.of(IntNode.valueOf(value.intValue() == 1 ? 2 : 1));
    }
    return List.of(TextNode.valueOf(value.asText() + MARK), IntNode.valueOf(1));
  }

  /**
   * The object with only this field and the lists that contain it. If the older version merges two
   * fields of the stored one, the other field could otherwise hide the change.
   */
  private ObjectNode alone(List<String> segments) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.set("apiVersion", stored.path("apiVersion"));
    object.set("kind", stored.path("kind"));
    ObjectNode target = object;
    JsonNode source = stored;
    for (int i = 0; i < segments.size(); i++) {
      source = source.path(segments.get(i));
      if (!source.isObject() || i == segments.size() - 1) {
        if (!source.isMissingNode()) {
          target.set(segments.get(i), source.deepCopy());
        }
        return object;
      }
      target = target.putObject(segments.get(i));
    }
    return object;
  }

  private static void differences(JsonNode a, JsonNode b, String path, List<String> into) {
    if (Trees.same(a, b)) {
      return;
    }
    if (a instanceof ArrayNode && b instanceof ArrayNode && a.size() == b.size()) {
      for (int i = 0; i < a.size(); i++) {
        differences(a.get(i), b.get(i), path + "[" + i + "]", into);
      }
    } else if ((a == null || a.isObject()) && (b == null || b.isObject())) {
      // Old names come first: a renamed field is one that disappears and one that appears.
      Set<String> names = new LinkedHashSet<>();
      if (a != null) {
        a.fieldNames().forEachRemaining(names::add);
      }
      if (b != null) {
        b.fieldNames().forEachRemaining(names::add);
      }
      for (String name : names) {
        differences(
            a == null ? null : a.get(name),
            b == null ? null : b.get(name),
            path.isEmpty() ? name : path + "." + name,
            into);
      }
    } else {
      into.add(path);
    }
  }

  private static List<String> segments(String path) {
    List<String> segments = new ArrayList<>();
    Matcher matcher = SEGMENT.matcher(path);
    while (matcher.find()) {
      segments.add(matcher.group(1) == null ? matcher.group(2) : matcher.group(1));
    }
    return segments;
  }

  private static JsonNode at(JsonNode node, List<String> segments) {
    JsonNode current = node;
    for (String segment : segments) {
      current = child(current, segment);
    }
    return Trees.present(current);
  }

  private static JsonNode child(JsonNode node, String segment) {
    if (node instanceof ArrayNode list) {
      return INDEX.matcher(segment).matches() ? list.get(Integer.parseInt(segment)) : null;
    }
    return node == null ? null : node.get(segment);
  }

  /** Returns false if the object has no place for the field. */
  private static boolean set(ObjectNode object, List<String> segments, JsonNode value) {
    JsonNode parent = object;
    for (String segment : segments.subList(0, segments.size() - 1)) {
      JsonNode next = Trees.present(child(parent, segment));
      if (next == null) {
        if (!(parent instanceof ObjectNode owner)) {
          return false;
        }
        next = owner.putObject(segment);
      }
      parent = next;
    }
    String last = segments.getLast();
    if (parent instanceof ObjectNode owner) {
      owner.set(last, value);
      return true;
    }
    if (parent instanceof ArrayNode list && child(list, last) != null) {
      list.set(Integer.parseInt(last), value);
      return true;
    }
    return false;
  }
}
