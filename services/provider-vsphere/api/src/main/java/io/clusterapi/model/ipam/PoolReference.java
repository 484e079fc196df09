package io.clusterapi.model.ipam;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Names a pool of addresses. */
public class PoolReference {
  @JsonPropertyDescription("Name of the pool.")
  @Required
  @Size(min = 1, max = 253)
  public String name;

  @JsonPropertyDescription("Kind of the pool.")
  @Required
  @Size(min = 1, max = 63)
  public String kind;

  @JsonPropertyDescription("API group of the pool.")
  @Required
  @Size(min = 1, max = 253)
  public String apiGroup;
}
