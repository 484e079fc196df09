package io.clusterapi.maas.cloud;

import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.node.NodeNaming;
import io.clusterapi.provider.secret.BootstrapData;
import java.util.List;

/** A driver for every kind of part on MAAS. */
public final class MaasDrivers {
  private MaasDrivers() {}

  public static List<PartDriver> all(
      MaasClient maas,
      BootstrapData bootstrap,
      NodeNaming nodes,
      ReleasePolicy policy,
      SteadyClock clock) {
    return List.of(
        new DnsNameDriver(maas),
        new MachineDriver(maas, bootstrap, policy, clock),
        new EventsDriver(maas),
        new NodeDriver(nodes));
  }
}
