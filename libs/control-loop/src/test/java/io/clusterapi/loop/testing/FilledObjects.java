package io.clusterapi.loop.testing;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Schemas;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Objects of one kind in which every field that can have a value has one. They grow out of a valid
 * object: one field after the other gets a value that fits its schema and keeps it if the object is
 * still accepted. Fields that exclude each other end up in different objects.
 *
 * <p>Paths have no indices: {@code spec.network.subnets.id}.
 */
public final class FilledObjects {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  /** Texts of the forms that fields ask for: names, addresses, quantities, versions. */
  private static final List<String> TEXTS =
      List.of(
          "sample",
          "10.20.0.0/16",
          "10.20.0.10",
          "v1.35.3",
          "100Gi",
          "10m",
          "50%",
          "00000000-0000-0000-0000-000000000001",
          "https://example.com",
          "fd00::/64");

  private static final List<String> NOT_DECLARED =
      List.of("apiVersion", "kind", "metadata", "status");

  private final JsonNode schema;
  private final Map<String, String> values;
  private final Predicate<ObjectNode> accepted;
  private final List<Filled> objects = new ArrayList<>();
  private final Set<String> unfilled = new TreeSet<>();

  /**
   * @param valid an object that is accepted
   * @param values JSON by path, for fields whose value cannot be guessed
   * @param accepted whether an object may be stored and is acted upon
   */
  public FilledObjects(
      Kind kind, ObjectNode valid, Map<String, String> values, Predicate<ObjectNode> accepted) {
    this.schema = Schemas.of(kind).document();
    this.values = values;
    this.accepted = accepted;
    if (!accepted.test(valid)) {
      throw new IllegalArgumentException("not accepted as it is given: " + valid);
    }
    Set<String> filled = new TreeSet<>();
    for (String path : declared()) {
      if (filled.contains(path) || unfilled.stream().anyMatch(whole -> within(whole, path))) {
        continue;
      }
      ObjectNode object = valid.deepCopy();
      visit(object, object, schema, "", field -> within(field, path));
      visit(object, object, schema, "", _ -> true);
      Set<String> found = new TreeSet<>();
      collect(object, schema, "", found);
      if (found.contains(path)) {
        objects.add(new Filled(object, objects.isEmpty() ? "" : path));
        filled.addAll(found);
      } else {
        unfilled.add(path);
      }
    }
    for (Filled one : List.copyOf(objects)) {
      choose(one.object(), one.object(), schema, "");
    }
  }

  /**
   * An object with every field filled that it can have.
   *
   * @param choice the field in which it differs from those before it; empty for the first
   */
  public record Filled(ObjectNode object, String choice) {
    /** Whether leaving out a field says more than it does with the objects before. */
    boolean concerns(String path) {
      return choice.isEmpty() || within(choice, path) || parent(choice).equals(parent(path));
    }

    private static String parent(String path) {
      return path.contains(".") ? path.substring(0, path.lastIndexOf('.')) : "";
    }
  }

  /** Adds an object for each other value of an enumeration. */
  private void choose(ObjectNode root, JsonNode value, JsonNode schema, String path) {
    JsonNode object = element(schema);
    for (ObjectNode one : elements(value, schema)) {
      for (String name : names(object, path).filter(one::has).toList()) {
        JsonNode field = object.path("properties").path(name);
        JsonNode chosen = one.get(name);
        for (JsonNode other : field.path("enum")) {
          one.set(name, other);
          boolean known =
              objects.stream()
                  .anyMatch(filled -> filled.object().equals(root) && filled.object() != root);
          if (!other.equals(chosen) && !known && accepted.test(root)) {
            objects.add(new Filled(root.deepCopy(), join(path, name)));
          }
        }
        one.set(name, chosen);
        choose(root, chosen, field, join(path, name));
      }
    }
  }

  /** The objects; each has a field or a value that those before it lack. */
  public List<Filled> objects() {
    return objects;
  }

  /** Fields that no accepted object has. */
  public Set<String> unfilled() {
    return unfilled;
  }

  private static boolean within(String whole, String path) {
    return path.equals(whole) || path.startsWith(whole + ".");
  }

  /** Every field of the schema, each before those within it. */
  private Set<String> declared() {
    Set<String> paths = new LinkedHashSet<>();
    declared(schema, "", paths);
    return paths;
  }

  private static void declared(JsonNode schema, String path, Set<String> paths) {
    JsonNode object = element(schema);
    names(object, path)
        .forEach(name -> {
          paths.add(join(path, name));
          declared(object.path("properties").path(name), join(path, name), paths);
        });
  }

  /** What is declared of the fields of an object, of those in a list, or of those in a map. */
  private static JsonNode element(JsonNode schema) {
    if (schema.has("items")) {
      return element(schema.get("items"));
    }
    return schema.path("additionalProperties").isObject()
        ? element(schema.get("additionalProperties"))
        : schema;
  }

  private static Stream<String> names(JsonNode schema, String path) {
    List<String> names = new ArrayList<>();
    schema.path("properties").fieldNames().forEachRemaining(names::add);
    return names.stream().filter(name -> !path.isEmpty() || !NOT_DECLARED.contains(name));
  }

  private static String join(String path, String name) {
    return path.isEmpty() ? name : path + "." + name;
  }

  /** The objects a value consists of: itself, or the elements of a list or map. */
  private static List<ObjectNode> elements(JsonNode value, JsonNode schema) {
    List<ObjectNode> all = new ArrayList<>();
    if (schema.has("items") || schema.path("additionalProperties").isObject()) {
      JsonNode inner =
          schema.has("items") ? schema.get("items") : schema.get("additionalProperties");
      value.forEach(one -> all.addAll(elements(one, inner)));
    } else if (value instanceof ObjectNode object) {
      all.add(object);
    }
    return all;
  }

  private static void collect(JsonNode value, JsonNode schema, String path, Set<String> found) {
    JsonNode object = element(schema);
    for (ObjectNode one : elements(value, schema)) {
      names(object, path)
          .filter(one::has)
          .forEach(name -> {
            found.add(join(path, name));
            collect(one.get(name), object.path("properties").path(name), join(path, name), found);
          });
    }
  }

  /** Gives a value to each field that has none. */
  private void visit(
      ObjectNode root, JsonNode value, JsonNode schema, String path, Predicate<String> wanted) {
    JsonNode object = element(schema);
    for (ObjectNode one : elements(value, schema)) {
      names(object, path)
          .filter(name -> wanted.test(join(path, name)))
          .forEach(name -> {
            JsonNode field = object.path("properties").path(name);
            if (!one.has(name)) {
              fill(root, one, name, candidates(field, join(path, name), 0));
            }
            if (one.has(name)) {
              visit(root, one.get(name), field, join(path, name), wanted);
            }
          });
    }
  }

  private void fill(ObjectNode root, ObjectNode at, String name, List<JsonNode> candidates) {
    for (JsonNode candidate : candidates) {
      at.set(name, candidate.deepCopy());
      if (accepted.test(root)) {
        return;
      }
    }
    at.remove(name);
  }

  // ---------------------------------------------------------------- values

  private List<JsonNode> candidates(JsonNode schema, String path, int depth) {
    if (values.containsKey(path)) {
      try {
        return List.of(Mapper.json().readTree(values.get(path)));
      } catch (JsonProcessingException e) {
        throw new IllegalArgumentException("no JSON for " + path + ": " + values.get(path), e);
      }
    }
    if (schema.path("x-kubernetes-int-or-string").asBoolean()) {
      return List.of(JSON.numberNode(1), JSON.textNode("50%"), JSON.textNode("1"));
    }
    return switch (schema.path("type").asText()) {
      case "array" ->
          candidates(schema.path("items"), path, depth).stream()
              .<JsonNode>map(element -> JSON.arrayNode().add(element))
              .toList();
      case "integer" -> numbers(schema);
      case "number" -> List.of(JSON.numberNode(1.5));
      case "boolean" -> List.of(JSON.booleanNode(true), JSON.booleanNode(false));
      case "string" -> texts(schema);
      default -> objects(schema, path, depth);
    };
  }

  private static List<JsonNode> numbers(JsonNode schema) {
    return Stream.of(schema.path("default").asInt(1), schema.path("minimum").asInt(1), 2, 100)
        .distinct()
        .<JsonNode>map(JSON::numberNode)
        .toList();
  }

  private static List<JsonNode> texts(JsonNode schema) {
    List<JsonNode> texts = new ArrayList<>();
    schema.path("enum").forEach(texts::add);
    if (!texts.isEmpty()) {
      return texts;
    }
    switch (schema.path("format").asText()) {
      case "date-time" -> texts.add(JSON.textNode("2030-01-01T00:00:00Z"));
      case "byte" -> texts.add(JSON.textNode("dGVzdA=="));
      default -> {
        Pattern pattern = Pattern.compile(schema.path("pattern").asText(""));
        TEXTS.stream()
            .filter(text -> pattern.matcher(text).find())
            .forEach(text -> texts.add(JSON.textNode(text)));
      }
    }
    return texts;
  }

  /** With what is required, and if that is too little, with one more field. */
  private List<JsonNode> objects(JsonNode schema, String path, int depth) {
    if (schema.path("additionalProperties").isObject()) {
      return candidates(schema.get("additionalProperties"), path, depth).stream()
          .<JsonNode>map(value -> JSON.objectNode().set("key", value))
          .toList();
    }
    List<String> required = new ArrayList<>();
    schema.path("required").forEach(name -> required.add(name.asText()));
    List<JsonNode> smallest = List.of(JSON.objectNode());
    for (String name : required) {
      smallest =
          combined(
              smallest,
              name,
              candidates(schema.path("properties").path(name), join(path, name), depth + 1));
    }
    List<JsonNode> objects = new ArrayList<>(smallest);
    if (depth < 2) {
      for (JsonNode object : smallest) {
        names(schema, path)
            .filter(name -> !required.contains(name))
            .forEach(name ->
                candidates(schema.path("properties").path(name), join(path, name), depth + 1)
                    .stream()
                    .limit(2)
                    .forEach(value -> objects.add(with(object, name, value))));
      }
    }
    return Collections.unmodifiableList(objects);
  }

  /** Each object with the value of the same rank: not all combinations, which would be too many. */
  private static List<JsonNode> combined(
      List<JsonNode> objects, String name, List<JsonNode> values) {
    List<JsonNode> combined = new ArrayList<>();
    for (int i = 0; i < Math.max(objects.size(), values.size()); i++) {
      JsonNode object = objects.get(Math.min(i, objects.size() - 1));
      combined.add(with(object, name, values.get(Math.min(i, values.size() - 1))));
    }
    return combined;
  }

  private static ObjectNode with(JsonNode object, String name, JsonNode value) {
    ObjectNode copy = object.deepCopy();
    copy.set(name, value);
    return copy;
  }
}
