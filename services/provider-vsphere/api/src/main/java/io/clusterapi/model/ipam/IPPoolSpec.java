package io.clusterapi.model.ipam;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The addresses of a pool. All are of one network. */
public class IPPoolSpec {
  @JsonPropertyDescription("Single addresses, ranges such as 10.0.0.5-10.0.0.9, and CIDR ranges.")
  @Required
  @Size(min = 1, max = 1000)
  public List<@Size(max = 100) String> addresses;

  @JsonPropertyDescription("Length of the network's prefix.")
  @Required
  @Min(0)
  @Max(128)
  public Integer prefix;

  @JsonPropertyDescription("The network's gateway. This address is never allocated.")
  @Size(max = 39)
  public String gateway;

  @JsonPropertyDescription("Addresses and ranges that are never allocated.")
  @Size(max = 1000)
  public List<@Size(max = 100) String> excludedAddresses;

  @JsonPropertyDescription(
      "Whether the network's first address and the IPv4 broadcast address may be allocated.")
  public Boolean allocateReservedIPAddresses;

  @JsonPropertyDescription("How long a released address stays unused.")
  @Min(0)
  public Integer addressReuseGracePeriodSeconds;
}
