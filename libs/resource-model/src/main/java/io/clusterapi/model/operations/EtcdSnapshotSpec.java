package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Whose snapshot it is, and where it is kept. Only deletionPolicy can be changed. */
public class EtcdSnapshotSpec {
  public static final String LATEST = "latest";
  public static final String DELETE = "Delete";

  @JsonPropertyDescription("Name of the Cluster, in this namespace.")
  @Required
  @Size(min = 1, max = 63)
  public String clusterName;

  @JsonPropertyDescription("Name of the SnapshotStore, in this namespace.")
  @Required
  @Size(min = 1, max = 253)
  public String storeName;

  @JsonPropertyDescription(
      "ID of an existing snapshot in the store, or latest, to import instead of taking a new one.")
  @Size(min = 1, max = 63)
  @Pattern("^[a-z0-9][-a-z0-9]*$")
  public String storedID;

  @JsonPropertyDescription("Whether the stored files are deleted with this object. Default Retain.")
  @OneOf({"Retain", DELETE})
  public String deletionPolicy;
}
