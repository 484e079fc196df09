package io.clusterapi.provider.contract;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Schemas;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An edit of one field.
 *
 * @param field its path without indices and keys, such as {@code spec.network.subnets.id}
 * @param verb set, change or remove
 * @param before the declared object, which is valid with and without the edit
 * @param value missing for a removal
 */
record FieldEdit(String field, String verb, ObjectNode before, JsonPointer place, JsonNode value) {
  private static final Pattern NUMBER = Pattern.compile("\\d{1,6}");

  /** Sets, changes and removes each field of the object's spec, as far as the result is valid. */
  static List<FieldEdit> of(
      Kind kind, ObjectNode object, Predicate<String> wanted, Predicate<ObjectNode> valid) {
    Walk walk = new Walk(object, wanted, valid, new ArrayList<>());
    walk.descend(
        Schemas.of(kind).document().at("/properties/spec"), "spec", JsonPointer.compile("/spec"));
    return walk.edits;
  }

  /** A copy of the object with this edit. */
  ObjectNode applyTo(ObjectNode object) {
    ObjectNode copy = object.deepCopy();
    JsonNode parent = copy.at(place.head());
    if (parent instanceof ArrayNode list) {
      list.set(place.last().getMatchingIndex(), value);
    } else if (value.isMissingNode()) {
      copy.withObject(place.head()).remove(place.last().getMatchingProperty());
    } else {
      copy.withObject(place.head()).set(place.last().getMatchingProperty(), value);
    }
    return copy;
  }

  private record Walk(
      ObjectNode root,
      Predicate<String> wanted,
      Predicate<ObjectNode> valid,
      List<FieldEdit> edits) {
    void descend(JsonNode schema, String field, JsonPointer place) {
      JsonNode value = root.at(place);
      if (value.isArray()) {
        for (int i = 0; i < value.size(); i++) {
          descend(schema.path("items"), field, place.appendIndex(i));
        }
      } else if (value.isObject()) {
        for (String name : (Iterable<String>) value::fieldNames) {
          JsonPointer inner = place.appendProperty(name);
          if (schema.path("properties").has(name)) {
            setAndRemove(field + "." + name, inner);
            descend(schema.path("properties").get(name), field + "." + name, inner);
          } else {
            descend(schema.path("additionalProperties"), field, inner);
          }
        }
      } else if (wanted.test(field)) {
        others(schema, value)
            .filter(other -> !other.equals(value))
            .map(other -> new FieldEdit(field, "change", root, place, other))
            .filter(edit -> valid.test(edit.applyTo(root)))
            .limit(schema.has("enum") ? 2 : 1)
            .forEach(edits::add);
      }
    }

    private void setAndRemove(String field, JsonPointer place) {
      if (wanted.test(field)) {
        FieldEdit removal = new FieldEdit(field, "remove", root, place, MissingNode.getInstance());
        ObjectNode without = removal.applyTo(root);
        if (valid.test(without)) {
          edits.add(removal);
          edits.add(new FieldEdit(field, "set", without, place, root.at(place)));
        }
      }
    }
  }

  private static Stream<JsonNode> others(JsonNode schema, JsonNode value) {
    if (schema.has("enum")) {
      return schema.get("enum").valueStream();
    }
    if (value.isBoolean()) {
      return Stream.of(BooleanNode.valueOf(!value.asBoolean()));
    }
    if (value.isNumber()) {
      return Stream.of(value.asInt() + 1, value.asInt() - 1).map(IntNode::valueOf);
    }
    // A text keeps its form if one of its numbers grows.
    String text = value.asText();
    List<String> texts = new ArrayList<>();
    for (Matcher number = NUMBER.matcher(text); number.find(); ) {
      String next =
          ("%0" + number.group().length() + "d").formatted(Long.parseLong(number.group()) + 1);
      texts.add(text.substring(0, number.start()) + next + text.substring(number.end()));
    }
    if (texts.size() > 1) {
      texts.addFirst(texts.remove(1));
    }
    texts.add(text + "b");
    return texts.stream().map(TextNode::valueOf);
  }
}
