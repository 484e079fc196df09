package io.clusterapi.provider.service;

import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.HostAdopter;
import io.clusterapi.loop.plan.HostAdopter.Write;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.move.HostAdoption;
import io.clusterapi.model.move.HostAdoption.Refused;
import io.clusterapi.model.move.YoungerHost;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.HostSurvey;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.lifecycle.AdoptedHost;
import io.smallrye.mutiny.TimeoutException;
import java.util.List;

/** Finds younger hosts with their cluster's own credentials, and gives them their objects. */
public final class ProviderAdopter implements HostAdopter {

  private final ServiceDefinition service;
  private final List<PartDriver> drivers;

  public ProviderAdopter(ServiceDefinition service, List<PartDriver> drivers) {
    this.service = service;
    this.drivers = drivers;
  }

  @Override
  public HostAdoption examine(HostAdoption adoption, ClusterSnapshot snapshot) {
    return adoption.examine(host -> find(host, snapshot));
  }

  private YoungerHost find(YoungerHost host, ClusterSnapshot snapshot) {
    AdoptedHost<?, ?> adopted = AdoptedHost.of(host, service, snapshot);
    try {
      return host.with(
          adopted.describe(
              new HostSurvey(drivers, adopted.owner(), adopted.account(), snapshot.now())
                  .run(host.marked().id(), adopted::desired)));
    } catch (CloudException | OperationFailure | TimeoutException failure) {
      throw new Refused(PartComparison.explain(failure));
    }
  }

  @Override
  public List<Write> plan(HostAdoption adoption, ClusterSnapshot snapshot) {
    return adoption.hosts().stream()
        .flatMap(host -> AdoptedHost.of(host, service, snapshot).writes().stream())
        .toList();
  }
}
