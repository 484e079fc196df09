package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Which Cluster is deleted, and when. It cannot be changed. */
public class DeletionRequestSpec {
  @JsonPropertyDescription("Name of the Cluster, in this namespace.")
  @Required
  @Size(min = 1, max = 63)
  public String clusterName;

  @JsonPropertyDescription(
      "The Cluster's metadata.uid. Ensures that a later Cluster with the same name is not"
          + " affected.")
  @Required
  @Size(min = 1, max = 63)
  public String clusterUID;

  @JsonPropertyDescription(
      "Time from the creation of this request to the deletion, such as 24h or 7d.")
  @Required
  @Size(min = 1, max = 63)
  public String gracePeriod;
}
