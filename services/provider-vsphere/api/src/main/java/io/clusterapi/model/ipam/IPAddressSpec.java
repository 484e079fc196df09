package io.clusterapi.model.ipam;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** An address and its origin. It cannot change. */
public class IPAddressSpec {
  @JsonPropertyDescription("The claim to which the address is allocated.")
  @Required
  public NameReference claimRef;

  @JsonPropertyDescription("The IP pool from which the address is allocated.")
  @Required
  public PoolReference poolRef;

  @JsonPropertyDescription("The IPv4 or IPv6 address.")
  @Required
  @Size(min = 1, max = 39)
  public String address;

  @JsonPropertyDescription("Length of the network's prefix.")
  @Required
  @Min(0)
  @Max(128)
  public Integer prefix;

  @JsonPropertyDescription("The network's gateway.")
  @Size(min = 1, max = 39)
  public String gateway;
}
