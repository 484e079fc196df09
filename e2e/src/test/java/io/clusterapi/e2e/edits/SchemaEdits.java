package io.clusterapi.e2e.edits;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Schemas;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Derives the fields of a kind, and possible edits of each, from its schema. */
final class SchemaEdits {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  /** Texts of the forms that fields ask for. */
  private static final List<String> TEXTS =
      List.of(
          "10.20.0.0/16",
          "10.20.0.10",
          "Sample",
          "100Gi",
          "10m",
          "[0-5]",
          "example.com/v1",
          "00000000-0000-0000-0000-000000000001",
          "https://example.com",
          "fd00::/64",
          "vmx-19",
          "h-0123456789abcdef0",
          String.join(":", Collections.nCopies(20, "AB")));

  /** By the end of a path: a text that works, where any other would only be reported as wrong. */
  private static final List<Map.Entry<String, String>> WORKING =
      List.of(
          Map.entry("spec.version", "v1.35.4"),
          Map.entry("topology.version", "v1.35.4"),
          Map.entry("machineNaming.template", "named-{{ .random }}"),
          Map.entry("machineTemplate.spec.infrastructureRef.name", Subject.NAME + "-md-0"),
          Map.entry("template.spec.infrastructureRef.name", Subject.NAME + "-control-plane"),
          Map.entry(".failureDomain", Subject.ZONE),
          Map.entry(".failureDomains", Subject.ZONE),
          Map.entry("dns.imageTag", "v1.14.9"),
          Map.entry("local.imageTag", "3.6.9-0"),
          Map.entry(".imageRepository", "registry.example.com"),
          Map.entry("Gates.conditionType", "Ready"),
          Map.entry("Expressions.expression", "node.has_condition('Sample', 'True')"),
          Map.entry(".taints.effect", "PreferNoSchedule"),
          Map.entry("initConfiguration.skipPhases", "addon/kube-proxy"),
          Map.entry(".token", "abcdef.0123456789abcdef"),
          Map.entry(".path", "/etc/sample"),
          Map.entry(".permissions", "0640"));

  private SchemaEdits() {}

  /** The paths of the spec's fields that have no fields of their own. */
  static List<String> fields(Kind kind) {
    return leaves(spec(kind), "spec").toList();
  }

  /**
   * Edits that give the field another value, the simplest first. Not all of them are valid.
   *
   * @param hints further texts to try
   */
  static List<Edit> candidates(Kind kind, ObjectNode object, String field, List<String> hints) {
    return deltas(spec(kind), object.path("spec"), "spec", field, hints).stream()
        .map(delta -> new Edit(field, delta))
        .toList();
  }

  private static JsonNode spec(Kind kind) {
    return Schemas.of(kind).document().at("/properties/spec");
  }

  private static Stream<String> leaves(JsonNode schema, String path) {
    if (schema.has("items")) {
      return leaves(schema.get("items"), path);
    }
    if (schema.path("additionalProperties").isObject()) {
      return leaves(schema.get("additionalProperties"), path);
    }
    return schema.has("properties")
        ? schema
            .get("properties")
            .propertyStream()
            .flatMap(field -> leaves(field.getValue(), path + "." + field.getKey()))
        : Stream.of(path);
  }

  /**
   * @param target the edited field; empty for the smallest values of this schema
   */
  private static List<JsonNode> deltas(
      JsonNode schema, JsonNode current, String path, String target, List<String> hints) {
    if (schema.has("items")) {
      return deltas(schema.get("items"), current.path(0), path, target, hints).stream()
          .<JsonNode>map(item -> JSON.arrayNode().add(item))
          .toList();
    }
    if (schema.path("additionalProperties").isObject()) {
      JsonNode values = schema.get("additionalProperties");
      return deltas(values, current.path("sample"), path, target, hints).stream()
          .<JsonNode>map(value -> JSON.objectNode().set("sample", value))
          .toList();
    }
    if (!schema.has("properties")) {
      return values(schema, path, hints).filter(one -> !one.equals(current)).toList();
    }
    ObjectNode required = JSON.objectNode();
    schema
        .path("required")
        .valueStream()
        .map(JsonNode::asText)
        .filter(name -> !current.has(name))
        .forEach(name -> required.set(name, smallest(schema, path, name)));
    if (target.isEmpty()) {
      return List.of(required);
    }
    String name = target.substring(path.length() + 1).split("\\.", 2)[0];
    JsonNode inner = schema.get("properties").get(name);
    List<JsonNode> found = new ArrayList<>();
    for (JsonNode delta : deltas(inner, current.path(name), path + "." + name, target, hints)) {
      found.add(required.deepCopy().set(name, delta));
    }
    return Collections.unmodifiableList(found);
  }

  private static JsonNode smallest(JsonNode parent, String path, String name) {
    JsonNode schema = parent.get("properties").get(name);
    return deltas(schema, MissingNode.getInstance(), path + "." + name, "", List.of()).stream()
        .findFirst()
        .orElse(JSON.textNode("sample"));
  }

  private static Stream<JsonNode> values(JsonNode schema, String path, List<String> hints) {
    if (schema.path("x-kubernetes-int-or-string").asBoolean()) {
      return Stream.of(JSON.numberNode(2), JSON.numberNode(0), JSON.textNode("50%"));
    }
    return switch (schema.path("type").asText()) {
      case "boolean" -> Stream.of(JSON.booleanNode(true), JSON.booleanNode(false));
      case "integer", "number" ->
          Stream.of(3, 30, 120, 600, 7443, schema.path("minimum").asInt(1)).map(JSON::numberNode);
      default -> Stream.concat(texts(schema, path), hints.stream()).map(JSON::textNode);
    };
  }

  /** The text names its field, so that one field's effect never passes for another's. */
  private static Stream<String> texts(JsonNode schema, String path) {
    Stream<String> working =
        WORKING.stream().filter(one -> path.endsWith(one.getKey())).map(Map.Entry::getValue);
    if (schema.has("enum")) {
      return Stream.concat(working, schema.get("enum").valueStream().map(JsonNode::asText))
          .filter(text -> !text.isEmpty());
    }
    String own = path.replaceAll(".*\\.(\\w+)\\.(\\w+)$", "$1-$2").replace('.', '-');
    Stream<String> general =
        switch (schema.path("format").asText()) {
          case "date-time" -> Stream.of("2030-01-01T00:00:00Z");
          case "byte" -> Stream.of("dGVzdA==");
          default -> Stream.concat(Stream.of(own.toLowerCase(Locale.ROOT)), TEXTS.stream());
        };
    return Stream.concat(working, general)
        .filter(Pattern.compile(schema.path("pattern").asText()).asPredicate());
  }
}
