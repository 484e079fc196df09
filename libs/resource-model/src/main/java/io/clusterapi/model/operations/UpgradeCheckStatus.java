package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The last run. Ready means that no finding stands in the way; Stalled names those that do. */
public class UpgradeCheckStatus extends ProgressStatus {
  @JsonPropertyDescription("The control plane's version after the upgrade.")
  @Size(min = 1, max = 253)
  public String version;

  @JsonPropertyDescription("Value of spec.run for the last completed run.")
  @Size(min = 1, max = 253)
  public String run;

  @JsonPropertyDescription("When the last run ended.")
  @Format("date-time")
  public String checkedAt;

  @JsonPropertyDescription("The findings of the last run; at least one for each check.")
  @Size(max = 100)
  public List<UpgradeFinding> findings;
}
