package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.admission.Trees;
import java.util.ArrayList;
import java.util.List;

/** Collects the unsupported values of one spec. */
final class Findings {
  private final JsonNode spec;
  private final List<UnsupportedValue> all = new ArrayList<>();

  Findings(JsonNode spec) {
    this.spec = spec;
  }

  JsonNode at(String field) {
    return Trees.at(spec, field);
  }

  String text(String field) {
    return Trees.text(spec, field);
  }

  /** Whether the field has a text, elements or entries. */
  boolean isFilled(String field) {
    return !at(field).isEmpty() || !text(field).isEmpty();
  }

  void add(String field, String detail) {
    add(field, at(field), detail);
  }

  void add(String field, JsonNode value, String detail) {
    all.add(new UnsupportedValue(field, value, detail));
  }

  /** Refuses each of the fields that is not empty. */
  void refuse(String detail, String... fields) {
    for (String field : fields) {
      if (isFilled(field)) {
        add(field, detail);
      }
    }
  }

  /** Refuses each of these objects, even an empty one: upstream takes that for a choice too. */
  void refuseObjects(String detail, String... fields) {
    for (String field : fields) {
      if (at(field).isObject()) {
        add(field, detail);
      }
    }
  }

  void refuseValue(String field, String value, String remedy) {
    if (text(field).equals(value)) {
      add(field, value + " is not supported: " + remedy);
    }
  }

  List<UnsupportedValue> list() {
    return List.copyOf(all);
  }
}
