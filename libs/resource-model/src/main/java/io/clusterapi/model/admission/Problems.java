package io.clusterapi.model.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.schema.FieldError;
import java.util.ArrayList;
import java.util.List;

/** Collects all problems of an object, so that the user gets them at once. */
public final class Problems {
  private final List<FieldError> errors = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  public void add(FieldError error) {
    errors.add(error);
  }

  public void required(String path, String detail) {
    add(FieldError.required(path, detail));
  }

  public void invalid(String path, String value, String detail) {
    add(FieldError.invalid(path, value, detail));
  }

  public void invalid(String path, JsonNode value, String detail) {
    add(FieldError.invalid(path, value, detail));
  }

  public void immutable(String path, JsonNode value, JsonNode stored, String advice) {
    add(FieldError.immutable(path, value, stored, advice));
  }

  public void forbidden(String path, String detail) {
    add(FieldError.forbidden(path, detail));
  }

  public void warn(String warning) {
    warnings.add(warning);
  }

  public boolean hasWrongTypes() {
    return errors.stream().anyMatch(error -> error.type() == FieldError.Type.TYPE_INVALID);
  }

  public void hideValues() {
    errors.replaceAll(FieldError::withoutValue);
  }

  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  public List<FieldError> errors() {
    return List.copyOf(errors);
  }

  public void throwIfAny(Kind kind, ObjectNode object, AdmissionRefused.Reason reason) {
    if (!errors.isEmpty()) {
      String name = object.path("metadata").path("name").asText("");
      throw new AdmissionRefused(kind, name, reason, errors);
    }
  }
}
