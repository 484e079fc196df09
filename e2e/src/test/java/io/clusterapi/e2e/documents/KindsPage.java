package io.clusterapi.e2e.documents;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The page of our own kinds, from their CRDs. */
final class KindsPage {
  private static final String GROUP = "operations.clusterapi.io";

  private KindsPage() {}

  static List<JsonNode> definitions() throws IOException {
    try (Stream<Path> files = Files.list(Manual.ROOT.resolve("deploy/kubernetes/crds"))) {
      return files
          .filter(file -> file.toString().endsWith("." + GROUP + ".yaml"))
          .sorted()
          .map(file -> Manual.yaml(file).path("spec"))
          .toList();
    }
  }

  static String render() throws IOException {
    List<JsonNode> definitions = definitions();
    StringBuilder page =
        new StringBuilder(
            """
            # Our own kinds

            Generated from the CRDs of the group `%s`. All other kinds are upstream's: \
            `kubectl explain KIND` shows their fields, and [API](api.md) has the differences.
            A required field of an optional object is needed only when you set that object.

            """
                .formatted(GROUP));
    for (JsonNode definition : definitions) {
      String kind = definition.at("/names/kind").asText();
      page.append("- [%s](#%s)\n".formatted(kind, Manual.anchor(kind)));
    }
    definitions.forEach(definition -> page.append(kind(definition)));
    return page.toString();
  }

  private static String kind(JsonNode definition) {
    StringBuilder text = new StringBuilder("\n## " + definition.at("/names/kind").asText() + "\n");
    for (JsonNode version : definition.path("versions")) {
      JsonNode schema = version.at("/schema/openAPIV3Schema");
      text.append(
          "\n`apiVersion: %s/%s`, scope %s. List them with `kubectl get %s`.\n"
              .formatted(
                  GROUP,
                  version.path("name").asText(),
                  definition.path("scope").asText(),
                  definition.at("/names/plural").asText()));
      for (String part : List.of("spec", "status")) {
        text.append(Manual.tableHead("field", "type", "meaning"));
        fields(part, schema.path("properties").path(part), text);
      }
    }
    return text.toString();
  }

  private static void fields(String path, JsonNode schema, StringBuilder text) {
    List<String> required = schema.path("required").valueStream().map(JsonNode::asText).toList();
    for (var field : schema.path("properties").properties()) {
      String name = path + "." + field.getKey();
      JsonNode value = field.getValue();
      text.append(
          Manual.row(
              "`" + name + "`",
              type(value) + (required.contains(field.getKey()) ? ", required" : ""),
              (Manual.escaped(value.path("description").asText()) + limits(value)).strip()));
      JsonNode inner = value.has("items") ? value.path("items") : value;
      if (standardType(inner) == null) {
        fields(value.has("items") ? name + "[]" : name, inner, text);
      }
    }
  }

  /** Kubernetes' own types, whose fields a reader knows; null for others. */
  private static String standardType(JsonNode schema) {
    JsonNode fields = schema.path("properties");
    if (fields.has("matchLabels") && fields.has("matchExpressions")) {
      return "label selector";
    }
    return fields.has("lastTransitionTime") && fields.has("reason") ? "condition" : null;
  }

  private static String type(JsonNode schema) {
    String standard = standardType(schema);
    if (standard != null) {
      return standard;
    } else if (schema.has("items")) {
      return "list of " + type(schema.path("items"));
    } else if (schema.has("additionalProperties")) {
      return "map of " + type(schema.path("additionalProperties"));
    } else if (schema.path("x-kubernetes-int-or-string").asBoolean()) {
      return "integer or string";
    }
    String format = schema.path("format").asText();
    return Set.of("date-time", "byte").contains(format) ? format : schema.path("type").asText();
  }

  private static String limits(JsonNode schema) {
    List<String> sentences = new ArrayList<>();
    JsonNode values = schema.has("items") ? schema.at("/items/enum") : schema.path("enum");
    if (!values.isEmpty()) {
      sentences.add(
          values
              .valueStream()
              .map(value -> "`" + value.asText() + "`")
              .collect(joining(", ", " Values: ", ".")));
    }
    if (schema.has("default")) {
      sentences.add(" Default: `%s`.".formatted(schema.path("default")));
    }
    if (schema.has("minimum")) {
      sentences.add(" At least " + schema.path("minimum").asLong() + ".");
    }
    if (schema.has("maximum")) {
      sentences.add(" At most " + schema.path("maximum").asLong() + ".");
    }
    if (schema.has("maxItems")) {
      sentences.add(" At most " + schema.path("maxItems").asLong() + " entries.");
    }
    return String.join("", sentences);
  }
}
