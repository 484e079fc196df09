package io.clusterapi.model.core;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.Map;

/** A condition of v1beta1: it has a severity but no observed generation. */
public class V1Beta1Condition {
  @JsonPropertyDescription("Type of the condition.")
  @Required
  @Size(min = 1, max = 256)
  public String type;

  @JsonPropertyDescription("True, False or Unknown.")
  @Required
  public String status;

  @JsonPropertyDescription("Error, Warning or Info when the status is False; otherwise absent.")
  @Size(max = 32)
  public String severity;

  @JsonPropertyDescription("Time of the last change of status.")
  @Required
  @Format("date-time")
  public String lastTransitionTime;

  @JsonPropertyDescription("Code of the cause.")
  @Size(min = 1, max = 256)
  public String reason;

  @JsonPropertyDescription("Description of the cause.")
  @Size(min = 1, max = 10240)
  public String message;

  @JsonPropertyDescription("Details for programs, where one reason covers several states.")
  public Map<String, String> cause;
}
