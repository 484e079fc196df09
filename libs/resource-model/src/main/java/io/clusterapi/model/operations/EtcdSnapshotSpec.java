package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Whose snapshot it is, and where it is kept. It cannot be changed. */
public class EtcdSnapshotSpec {
  @JsonPropertyDescription("Name of the Cluster, in this namespace.")
  @Required
  @Size(min = 1, max = 63)
  public String clusterName;

  @JsonPropertyDescription("Name of the SnapshotStore, in this namespace.")
  @Required
  @Size(min = 1, max = 253)
  public String storeName;
}
