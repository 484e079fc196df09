package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The status of a kind that selects the Clusters that it guards. */
public abstract class SafeguardStatus extends ProgressStatus {

  @JsonPropertyDescription(
      "Number of Clusters that this object covers. The condition CoversClusters is False if there"
          + " is none.")
  public Integer clusters;
}
