package io.clusterapi.vsphere.cloud;

import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.secret.BootstrapData;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.clusterapi.vsphere.cloud.inventory.ZoneDriver;
import io.clusterapi.vsphere.cloud.machine.DataRemovalDriver;
import io.clusterapi.vsphere.cloud.machine.MachineDriver;
import java.time.Clock;
import java.util.List;

/** All drivers of the vSphere provider. */
public final class VSphereDrivers {
  private VSphereDrivers() {}

  /**
   * @param wall the time of day, for times that are stored
   * @param steady a monotonic clock, for durations
   */
  public static List<PartDriver> all(
      VSphereCalls calls, BootstrapData bootstrap, Clock wall, SteadyClock steady) {
    return List.of(
        new VCenterDriver(calls),
        new ZoneDriver(calls, steady),
        new MachineDriver(calls, bootstrap, wall, steady),
        new DataRemovalDriver(calls));
  }
}
