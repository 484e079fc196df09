package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Observed state of one embedded resource. */
public class ResourceStatus {
  @JsonPropertyDescription("The embedded resource.")
  public Resource resource;

  @JsonPropertyDescription("The resource exists in Azure as declared.")
  public Boolean ready;

  public static class Resource {
    @JsonPropertyDescription("Its API group.")
    public String group;

    @JsonPropertyDescription("Its API version.")
    public String version;

    @JsonPropertyDescription("Its kind.")
    public String kind;

    @JsonPropertyDescription("Its metadata.name.")
    public String name;
  }
}
