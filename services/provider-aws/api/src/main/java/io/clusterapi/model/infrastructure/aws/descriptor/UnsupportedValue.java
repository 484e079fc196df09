package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.check.Diagnosis;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A value that the provider cannot put into effect. Admission refuses it in a write. The provider
 * refuses it in a condition if it was stored by an earlier release, or by a planner.
 *
 * @param field the path within the spec
 * @param detail the problem and the remedy
 */
public record UnsupportedValue(String field, JsonNode value, String detail) {

  public Diagnosis diagnosis() {
    return Diagnosis.at("spec." + field, detail);
  }

  /**
   * Refuses the values that a write adds or changes. So a stored object can still be updated.
   *
   * @param path of the spec in the object
   * @param find the unsupported values of a whole object
   */
  static void refuseNew(
      JsonNode object,
      Optional<? extends JsonNode> existing,
      String path,
      Function<JsonNode, List<UnsupportedValue>> find,
      Problems problems) {
    List<UnsupportedValue> found = find.apply(object);
    List<UnsupportedValue> stored =
        found.isEmpty() ? List.of() : existing.map(find).orElse(List.of());
    found.stream()
        .filter(value -> !stored.contains(value))
        .forEach(value -> problems.forbidden(path + "." + value.field, value.detail));
  }
}
