package io.clusterapi.model.conversion;

import static io.clusterapi.model.conversion.Steps.dropIfEmpty;
import static io.clusterapi.model.conversion.Steps.move;

import java.util.ArrayList;
import java.util.List;

/**
 * Moves status fields. Conditions with severity, failure reasons and counters of v1beta1 are stored
 * in {@code deprecated.v1beta1}; those of v1beta2 appear in {@code v1beta2} of a v1beta1 object.
 * {@link OlderStatus} derives the old ones for their readers.
 */
public final class StatusSteps {
  private static final String OLD = "deprecated.v1beta1.";
  private static final String NEW = "v1beta2.";

  private StatusSteps() {}

  /**
   * @param old fields that v1beta2 lacks or uses with another meaning
   * @param current fields that v1beta1 lacks or uses with another meaning
   */
  public static Step versioned(List<String> old, List<String> current) {
    List<Step> steps = new ArrayList<>();
    for (String field : old) {
      // "status.readyReplicas" is in both lists, so the old value must move before the new one
      // arrives.
      steps.add(move(field, OLD + field));
    }
    for (String field : current) {
      steps.add(move(NEW + field, field));
    }
    steps.add(dropIfEmpty("v1beta2"));
    return Step.all(steps);
  }
}
