package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** An operation of Azure in progress. */
public class LongRunningOperation {
  @JsonPropertyDescription("PUT, PATCH or DELETE.")
  @Required
  public String type;

  @JsonPropertyDescription("Resource group of the changed resource.")
  public String resourceGroup;

  @JsonPropertyDescription("Provider component that started the operation.")
  @Required
  public String serviceName;

  @JsonPropertyDescription("Name of the changed resource.")
  @Required
  public String name;

  @JsonPropertyDescription("URL at which Azure reports the operation's progress.")
  @Required
  public String data;
}
