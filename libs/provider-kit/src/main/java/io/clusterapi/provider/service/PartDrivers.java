package io.clusterapi.provider.service;

import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.provider.driver.AccountProbe;
import io.clusterapi.provider.driver.AccountVerifier;
import io.clusterapi.provider.driver.HostInventory;
import io.clusterapi.provider.driver.Inheritance;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.image.ImageSource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/**
 * All drivers of a provider in one bean, since CDI would look up the elements of a list one by one.
 * A provider produces this bean; {@link ProviderBeans} makes the others from it.
 */
public record PartDrivers(
    List<PartDriver> all,
    Inheritance inheritance,
    HostInventory hostInventory,
    AccountProbe accounts,
    ImageSource images) {
  /** Of a provider that lists no images. */
  public PartDrivers(
      List<PartDriver> all,
      Inheritance inheritance,
      HostInventory hostInventory,
      AccountProbe accounts) {
    this(all, inheritance, hostInventory, accounts, ImageSource.NONE);
  }

  /** Of a provider that takes nothing over from upstream. */
  public PartDrivers(List<PartDriver> all, HostInventory hostInventory, AccountProbe accounts) {
    this(all, Inheritance.NONE, hostInventory, accounts);
  }

  public AccountVerifier verifier(ServiceDefinition service) {
    return new AccountVerifier(
        accounts,
        all,
        service.controllers().stream()
            .filter(PartComparison::hasResources)
            .<Class<? extends HasMetadata>>map(Controller::type)
            .toList());
  }
}
