package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Another object. */
public class ObjectReference {
  @JsonPropertyDescription("API version of the object.")
  public String apiVersion;

  @JsonPropertyDescription("Kind of the object.")
  public String kind;

  @JsonPropertyDescription("Name of the object.")
  public String name;

  @JsonPropertyDescription("Namespace of the object; that of the cluster when absent.")
  public String namespace;

  @JsonPropertyDescription("UID of the object.")
  public String uid;

  @JsonPropertyDescription("Resource version of the object.")
  public String resourceVersion;

  @JsonPropertyDescription("Path of a field of the object.")
  public String fieldPath;
}
