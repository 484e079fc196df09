package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.fabric8.generator.annotation.Size;

/** How far the rotation is. */
public class CredentialRotationStatus extends ProgressStatus {
  @JsonPropertyDescription("The current phase, or the final result of the rotation.")
  @Size(min = 1, max = 63)
  public String phase;

  @JsonPropertyDescription("The current step within the phase.")
  @Size(min = 1, max = 63)
  public String step;

  @JsonPropertyDescription("When the rotation ended.")
  @Format("date-time")
  public String finishedAt;
}
