package io.clusterapi.azure.cloud;

import io.clusterapi.azure.cloud.power.PowerStateDriver;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.provider.driver.Absences;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.secret.BootstrapData;
import java.util.ArrayList;
import java.util.List;

/** A driver for every kind of part on Azure. */
public final class AzureDrivers {
  private AzureDrivers() {}

  public static List<PartDriver> all(
      ArmCalls calls,
      BootstrapData bootstrap,
      Credentials credentials,
      Secrets secrets,
      SteadyClock clock) {
    List<PartDriver> all = new ArrayList<>();
    Absences absences = new Absences(clock);
    Offers offers = new Offers(calls::sizes, clock);
    all.add(new ZonesDriver(offers));
    all.add(new SizeDriver(offers));
    all.add(new CapacityDriver(offers));
    all.add(new SerialLogDriver(calls));
    all.add(new PowerStateDriver(calls::powerState));
    all.add(new CloudConfigDriver(calls, credentials, secrets));
    for (ArmType type : ArmType.values()) {
      switch (type) {
        case MACHINE -> all.add(new MachineDriver(calls, bootstrap));
        case SCALE_SET -> all.add(new ScaleSetDriver(calls, bootstrap));
        case ROLE_ASSIGNMENT -> all.add(new RoleAssignmentDriver(calls));
        case NAT_RULE -> all.add(new SshRuleDriver(calls));
        case PUBLIC_ADDRESS -> all.add(new AddressDriver(calls, absences, offers));
        case PEERING -> all.add(new PeeringDriver(calls, absences));
        case DNS_RECORD -> all.add(new DnsRecordDriver(calls, absences));
        case MANAGED_CLUSTER, AGENT_POOL, MAINTENANCE -> {
          // AKS has drivers of its own.
        }
        default -> all.add(new DocumentDriver(calls, type, absences));
      }
    }
    return List.copyOf(all);
  }
}
