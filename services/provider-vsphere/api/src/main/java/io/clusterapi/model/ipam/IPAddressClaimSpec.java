package io.clusterapi.model.ipam;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Desired state of a claim. It cannot change. */
public class IPAddressClaimSpec {
  @JsonPropertyDescription("Name of the Cluster that uses the address.")
  @Size(min = 1, max = 63)
  public String clusterName;

  @JsonPropertyDescription("The IP pool from which the address is allocated.")
  @Required
  public PoolReference poolRef;
}
