package io.clusterapi.model.ipam;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Observed state of a pool. */
public class IPPoolStatus {
  @JsonPropertyDescription("Numbers of addresses. None is higher than 2^63 - 1.")
  public Counts ipAddresses;

  public static class Counts {
    @JsonPropertyDescription("Addresses that claims can get.")
    public Long total;

    @JsonPropertyDescription("Addresses that no claim has.")
    public Long free;

    @JsonPropertyDescription("Addresses that claims have.")
    public Long used;

    @JsonPropertyDescription("Used addresses that the pool no longer contains.")
    public Long outOfRange;
  }
}
