package io.clusterapi.provider.service;

import io.clusterapi.provider.driver.HostInventory;
import io.clusterapi.provider.driver.Inheritance;
import io.clusterapi.provider.driver.PartDriver;
import java.util.List;

/**
 * All drivers of a provider in one bean, since CDI would look up the elements of a list one by one.
 * A provider produces this bean; {@link ProviderBeans} makes the others from it.
 */
public record PartDrivers(
    List<PartDriver> all, Inheritance inheritance, HostInventory hostInventory) {
  /** Of a provider that takes nothing over from upstream. */
  public PartDrivers(List<PartDriver> all, HostInventory hostInventory) {
    this(all, Inheritance.NONE, hostInventory);
  }
}
