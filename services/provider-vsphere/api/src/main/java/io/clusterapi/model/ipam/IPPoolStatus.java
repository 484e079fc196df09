package io.clusterapi.model.ipam;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Observed state of a pool. */
public class IPPoolStatus {
  @JsonPropertyDescription("Address counts, each capped at 2^63 - 1.")
  public Counts ipAddresses;

  public static class Counts {
    @JsonPropertyDescription("Total number of allocatable addresses.")
    public Long total;

    @JsonPropertyDescription("Number of unallocated addresses.")
    public Long free;

    @JsonPropertyDescription("Number of allocated addresses.")
    public Long used;

    @JsonPropertyDescription(
        "Number of allocated addresses that are no longer in the pool's ranges.")
    public Long outOfRange;
  }
}
