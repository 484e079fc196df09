package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.ListMap;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** The status fields that all kinds of this group have. {@link Progress} writes them. */
public abstract class ProgressStatus {
  /** The observedGeneration of a new object. Flux takes an object without one as healthy. */
  public static final int NOT_OBSERVED = -1;

  @JsonPropertyDescription("The generation that the conditions reflect; -1 before the first.")
  public Long observedGeneration;

  @JsonPropertyDescription("Conditions of the object, such as Ready, Reconciling and Stalled.")
  @Size(max = 32)
  @ListMap("type")
  public List<Condition> conditions;
}
