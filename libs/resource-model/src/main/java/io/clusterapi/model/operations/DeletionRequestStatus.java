package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;

/** When the Cluster is deleted, and what holds that. */
public class DeletionRequestStatus extends ProgressStatus {
  @JsonPropertyDescription("When the grace period ends.")
  @Format("date-time")
  public String deleteAt;
}
