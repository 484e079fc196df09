package io.clusterapi.model.ipam;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Desired state of a claim. It cannot change. */
public class IPAddressClaimSpec {
  @JsonPropertyDescription("Name of the Cluster that uses the address.")
  @Size(min = 1, max = 63)
  public String clusterName;

  @JsonPropertyDescription("The pool from which the address comes.")
  @Required
  public PoolReference poolRef;
}
