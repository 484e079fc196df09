package io.clusterapi.azure.material;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import io.clusterapi.model.Mapper;
import java.util.List;
import java.util.Map;

/** Translates a parameter into a JSON schema that allows no unknown or read-only field. */
final class RequestSchema {
  private static final Map<String, String> CONSTRAINTS =
      Map.of(
          "Pattern", "pattern",
          "MinLength", "minLength",
          "MaxLength", "maxLength",
          "InclusiveMinimum", "minimum",
          "InclusiveMaximum", "maximum",
          "MinItems", "minItems",
          "MaxItems", "maxItems",
          "UniqueItems", "uniqueItems");

  private final ClientLibrary library;
  private final ObjectNode definitions = Mapper.json().createObjectNode();

  private RequestSchema(ClientLibrary library) {
    this.library = library;
  }

  static Schema of(ClientLibrary library, JsonNode parameter) {
    RequestSchema translator = new RequestSchema(library);
    ObjectNode schema = translator.translate(parameter, List.of());
    schema.set("definitions", translator.definitions);
    // The models of Network refer to each other in circles.
    SchemaRegistryConfig options = SchemaRegistryConfig.builder().preloadSchema(false).build();
    return SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_7, registry -> registry.schemaRegistryConfig(options))
        .getSchema(schema);
  }

  private ObjectNode translate(JsonNode value, List<String> known) {
    ObjectNode schema = Mapper.json().createObjectNode();
    JsonNode type = value.path("type");
    value
        .path("constraints")
        .forEachEntry((name, bound) -> schema.set(CONSTRAINTS.get(name), bound));
    if (value.path("isConstant").asBoolean()) {
      schema.set("const", value.path("defaultValue"));
    }
    return switch (type.path("name").asText()) {
      case "Composite" -> schema.put("$ref", define(type.path("className").asText()));
      case "Sequence" ->
          schema.put("type", "array").set("items", translate(type.path("element"), known));
      case "Dictionary" ->
          schema
              .put("type", "object")
              .set("additionalProperties", translate(type.path("value"), List.of()));
      case "Enum" -> schema.set("enum", type.path("allowedValues"));
      case "Number" -> schema.put("type", "number");
      case "Boolean" -> schema.put("type", "boolean");
      case "DateTime" -> schema.put("type", "string").put("format", "date-time");
      case "Date" -> schema.put("type", "string").put("format", "date");
      case "String", "ByteArray", "Uuid", "TimeSpan" ->
          known.isEmpty()
              ? schema.put("type", "string")
              : schema.set("enum", Mapper.json().valueToTree(known));
      case "any" -> schema;
      default -> throw new IllegalArgumentException("Unknown type: " + value);
    };
  }

  private String define(String model) {
    if (!definitions.has(model)) {
      addProperties(close(definitions.putObject(model)), model);
    }
    return "#/definitions/" + model;
  }

  private void addProperties(ObjectNode schema, String model) {
    library
        .properties(model)
        .forEachEntry((name, property) -> {
          if (name.equals(ClientLibrary.BASE)) {
            addProperties(schema, property.asText());
          } else {
            add(schema, property, library.knownValues(model, name));
          }
        });
  }

  /** A name such as {@code properties.count} lies in an inner object. */
  private void add(ObjectNode schema, JsonNode property, List<String> known) {
    String[] steps = property.path("serializedName").asText().split("\\.", -1);
    ObjectNode parent = schema;
    for (int i = 0; i < steps.length - 1; i++) {
      parent = close(parent.withObjectProperty("properties").withObjectProperty(steps[i]));
    }
    String name = steps[steps.length - 1];
    boolean readOnly = property.path("readOnly").asBoolean();
    parent
        .withObjectProperty("properties")
        .set(name, readOnly ? BooleanNode.FALSE : translate(property, known));
    if (!readOnly && property.path("required").asBoolean()) {
      parent.withArrayProperty("required").add(name);
    }
  }

  private static ObjectNode close(ObjectNode schema) {
    return schema.put("type", "object").put("additionalProperties", false);
  }
}
