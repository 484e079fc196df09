package io.clusterapi.model.infrastructure.azure.embedded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.model.schema.ObjectSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Checks an embedded object against the table of its kind. */
public final class EmbeddedSchema {
  private static final int MOST_ELEMENTS = 256;
  private static final int LONGEST_TEXT = 65_536;
  private static final String FORM = "x-form";
  private static final Map<EmbeddedKind, ObjectSchema> SCHEMAS = new ConcurrentHashMap<>();

  private EmbeddedSchema() {}

  /** The schema of a whole entry. A refused field has no type. */
  public static ObjectSchema of(EmbeddedKind kind) {
    return SCHEMAS.computeIfAbsent(
        kind,
        _ ->
            ObjectSchema.of(
                describe(FieldTable.entry(kind)),
                schema -> TextForm.named(schema.path(FORM).asText("text"))));
  }

  /**
   * @param complete false if required fields may be absent
   */
  public static void check(EmbeddedResource resource, boolean complete, Problems problems) {
    ObjectNode entry = resource.entry().deepCopy();
    boolean namedByMetadata = !resource.spec().has("azureName") && !resource.name().isEmpty();
    if (namedByMetadata
        && complete
        && !entry.path("spec").isValueNode()
        && !entry.path("spec").isArray()) {
      entry.withObjectProperty("spec").put("azureName", resource.name());
    }
    ObjectSchema schema = of(resource.kind());
    List<FieldError> errors = new ArrayList<>(schema.prune(entry));
    errors.addAll(schema.validate(entry));
    for (FieldError error : errors) {
      if (namedByMetadata && error.path().equals("spec.azureName")) {
        problems.invalid(
            resource.azureNameField(),
            resource.name(),
            "must be a valid Azure name, because spec.azureName is not set: "
                + error.publicDetail());
      } else if (error.type() != FieldError.Type.REQUIRED) {
        problems.add(error.at(resource.field(error.path())));
      } else if (complete && isNeeded(resource, error.path())) {
        problems.required(
            resource.field(error.path()), "a " + resource.kind().kind() + " needs this field");
      }
    }
    for (Field.Value value : resource.values().toList()) {
      if (value.field().has(Field.REFUSED)) {
        problems.forbidden(resource.field(value.path()), value.field().marks().get(Field.REFUSED));
      } else if (complete && value.field().isReference() && value.node().isObject()) {
        checkReference(resource.reference(value), value, problems);
      }
    }
  }

  /** A resource that is only read needs no more than its place. */
  private static boolean isNeeded(EmbeddedResource resource, String path) {
    return resource.policy() != EmbeddedResource.Policy.SKIP
        || !path.startsWith("spec.")
        || path.equals("spec.owner");
  }

  private static void checkReference(
      ResourceReference reference, Field.Value value, Problems problems) {
    JsonNode node = value.node();
    if (reference.kind().isEmpty() && !reference.byId()) {
      problems.invalid(
          reference.field(),
          node,
          "a resource of this type cannot be embedded: create it in Azure, and refer to it by"
              + " armId");
    } else if (reference.byId() ? node.size() > 1 : reference.name().isEmpty()) {
      problems.invalid(reference.field(), node, "must have either armId or a name");
    } else if (reference.kind().isPresent()) {
      EmbeddedKind kind = reference.kind().get();
      if (reference.byId()) {
        if (!reference.armId().matches("(?i)" + kind.idForm("[^/]+").replace(".", "\\."))) {
          problems.invalid(
              reference.field() + ".armId",
              reference.armId(),
              "must have the form " + kind.idForm("NAME"));
        }
      } else if (value.field().has("to")
          && !(node.path("group").asText().equals(kind.group())
              && node.path("kind").asText().equals(kind.kind()))) {
        problems.invalid(
            reference.field(),
            node,
            "must have group %s and kind %s".formatted(kind.group(), kind.kind()));
      }
    }
  }

  /** Refuses the changes that Azure cannot make to an existing resource. */
  public static void checkChange(
      EmbeddedResource before, EmbeddedResource after, Problems problems) {
    FixedFields.check(before, after, problems);
  }

  private static ObjectNode describe(Field field) {
    ObjectNode element = describeElement(field);
    return switch (field.shape()) {
      case SINGLE -> element;
      case LIST -> typed("array").put("maxItems", MOST_ELEMENTS).set("items", element);
      case MAP ->
          typed("object").put("maxProperties", MOST_ELEMENTS).set("additionalProperties", element);
    };
  }

  private static ObjectNode describeElement(Field field) {
    String type = field.type();
    if (!field.children().isEmpty()) {
      ObjectNode object = typed("object");
      for (Field child : field.children().values()) {
        object.withObjectProperty("properties").set(child.name(), describe(child));
        if (child.has("required")) {
          object.withArrayProperty("required").add(child.name());
        }
      }
      return object;
    }
    if (type.startsWith("(")) {
      ObjectNode choice = typed("string");
      List.of(type.substring(1, type.length() - 1).split("\\|"))
          .forEach(choice.putArray("enum")::add);
      return choice;
    }
    if (type.contains("..")) {
      String[] bounds = type.split("\\.\\.", 2);
      return typed("integer")
          .put("minimum", Integer.parseInt(bounds[0]))
          .put("maximum", Integer.parseInt(bounds[1]));
    }
    return switch (type) {
      case Field.REFUSED -> JsonNodeFactory.instance.objectNode();
      case "bool" -> typed("boolean");
      case "int" -> typed("integer").put("format", "int32");
      case "number" -> typed("number");
      default -> typed("string").put("maxLength", LONGEST_TEXT).put(FORM, type);
    };
  }

  private static ObjectNode typed(String type) {
    return JsonNodeFactory.instance.objectNode().put("type", type);
  }
}
