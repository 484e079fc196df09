package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.fabric8.generator.annotation.Size;

/** How far the restore is. */
public class EtcdRestoreStatus extends ProgressStatus {
  @JsonPropertyDescription("The current step, or the final result of the restore.")
  @Size(min = 1, max = 63)
  public String phase;

  @JsonPropertyDescription(
      "Name of the EtcdSnapshot with the state before the restore. Absent if none could be taken.")
  @Size(min = 1, max = 253)
  public String lastSnapshot;

  @JsonPropertyDescription("When the restore began.")
  @Format("date-time")
  public String startedAt;

  @JsonPropertyDescription(
      "When the restore succeeded or was permanently rejected. Until then, the namespace cannot be"
          + " moved.")
  @Format("date-time")
  public String finishedAt;
}
