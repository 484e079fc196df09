package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/** Whether the store can be used. */
public class SnapshotStoreStatus extends ProgressStatus {
  @JsonPropertyDescription("The bucket or folder, as a short text.")
  @Size(min = 1, max = 1024)
  public String location;
}
