package io.clusterapi.model.admission.gate;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.schema.FieldError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Makes a refusal's list of supported values true. A schema has upstream's values, and the rules
 * refuse some of them: always, or in this object.
 */
final class SupportedValues {
  /** Each value costs a run of the rules, so only one list of a refusal is tried. */
  private static final int MOST_VALUES = 8;

  private SupportedValues() {}

  /**
   * @param rules the errors that the rules find in an object
   */
  static AdmissionRefused narrow(
      AdmissionRefused refused, ObjectNode object, Function<ObjectNode, List<FieldError>> rules) {
    List<FieldError> errors = new ArrayList<>(refused.errors());
    errors.stream()
        .filter(error -> error.type() == FieldError.Type.NOT_SUPPORTED)
        .findFirst()
        .ifPresent(error -> errors.set(errors.indexOf(error), narrow(error, object, rules)));
    return new AdmissionRefused(
        refused.kind(), refused.name(), refused.reason(), errors.stream().distinct().toList());
  }

  private static FieldError narrow(
      FieldError error, ObjectNode object, Function<ObjectNode, List<FieldError>> rules) {
    List<String> listed = error.supportedValues();
    JsonPointer field =
        JsonPointer.compile("/" + error.path().replace("]", "").replaceAll("[.\\[]", "/"));
    ObjectNode trial = object.deepCopy();
    if (listed.isEmpty()
        || listed.size() > MOST_VALUES
        || !trial.at(field).isTextual()
        || !(trial.at(field.head()) instanceof ObjectNode holder)) {
      return error;
    }
    List<String> admitted = new ArrayList<>();
    Optional<FieldError> obstacle = Optional.empty();
    for (String value : listed) {
      holder.put(field.last().getMatchingProperty(), value);
      obstacle =
          rules.apply(trial).stream().filter(one -> one.path().equals(error.path())).findFirst();
      if (obstacle.isEmpty()) {
        admitted.add(value);
      }
    }
    if (!admitted.isEmpty()) {
      return error.withSupportedValues(admitted);
    }
    // No value helps. A rule that forbids the field says what does.
    return obstacle.filter(one -> one.type() == FieldError.Type.FORBIDDEN).orElse(error);
  }
}
