package io.clusterapi.model.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The schema of a kind in its storage version, with Kubernetes' pruning, defaulting and validation.
 */
public final class ObjectSchema {
  private final Schema schema;
  private final ObjectNode document;
  private final UndecodableValues.Screen screen;

  public ObjectSchema(ObjectNode document) {
    this(document, Schema.read(document));
  }

  private ObjectSchema(ObjectNode document, Schema schema) {
    this.document = document;
    this.schema = schema;
    this.screen = new UndecodableValues.Screen(schema);
  }

  /**
   * A schema that people wrote.
   *
   * @param texts makes the rule for the strings of each schema within it
   */
  public static ObjectSchema of(ObjectNode document, Function<JsonNode, TextRule> texts) {
    return new ObjectSchema(document, Schema.read(document, texts));
  }

  /** The schema as OpenAPI v3, with metadata, for publication. Must not be changed. */
  public ObjectNode document() {
    return document;
  }

  /** Whether {@code spec} may be an empty object. */
  public boolean admitsEmptySpec() {
    Schema spec = schema.properties.get("spec");
    return spec != null && (spec.minProperties == null || spec.minProperties == 0);
  }

  /**
   * Removes unknown fields, and null values of fields that do not allow null. Changes the object.
   *
   * @return the errors for the removed unknown fields
   */
  public List<FieldError> prune(ObjectNode object) {
    FieldErrors unknown = new FieldErrors();
    Pruning.prune(object, schema, Path.ROOT, unknown);
    return unknown;
  }

  /**
   * Removes empty optional fields from the spec. Changes the object.
   *
   * @param kept an object whose empty fields stay in any case; may be a missing node
   * @return whether a field was removed
   */
  public boolean removeEmpty(ObjectNode object, JsonNode kept, Predicate<EmptyField> unwanted) {
    Schema spec = schema.properties.get("spec");
    EmptyFields fields = new EmptyFields(unwanted);
    if (spec != null) {
      fields.remove(object.path("spec"), kept.path("spec"), spec, Path.ROOT.field("spec"));
    }
    return fields.hasRemoved();
  }

  /** The values that an earlier release stored although Go cannot decode them. */
  public UndecodableValues findUndecodable(JsonNode stored) {
    return new UndecodableValues(stored, schema);
  }

  /** A stored object as clients see it; the object itself if Go decodes all its values. */
  public ObjectNode decodable(ObjectNode stored) {
    return findUndecodable(stored).replaceIn(stored);
  }

  /** Whether Go decodes the JSON text of a stored object. False if only parsing it can tell. */
  public boolean isSurelyDecodable(String stored) {
    return screen.passes(stored);
  }

  /** Sets the schema's defaults in absent fields. Changes the object. */
  public void applyDefaults(ObjectNode object) {
    applyDefaults(object, _ -> {});
  }

  /** Shows each default to the meter before it is copied. The meter may throw an exception. */
  public void applyDefaults(ObjectNode object, Consumer<JsonNode> meter) {
    Defaulting.apply(object, schema, meter);
  }

  /** Checks types and values. The object should have been pruned and defaulted. */
  public List<FieldError> validate(JsonNode object) {
    FieldErrors errors = new FieldErrors();
    new Validation(errors).check(object, schema, Path.ROOT);
    return errors;
  }
}
