package io.clusterapi.azure.cloud.aks;

import io.clusterapi.azure.cloud.ArmCalls;
import io.clusterapi.azure.cloud.Credentials;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.provider.driver.Absences;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.secret.SecretStore;
import java.time.Clock;
import java.util.List;

/** A driver for every kind of part of an AKS cluster. */
public final class AksDrivers {
  private AksDrivers() {}

  public static List<PartDriver> all(
      ArmCalls calls,
      Credentials credentials,
      SecretStore secrets,
      Clock wall,
      SteadyClock steady) {
    Absences absences = new Absences(steady);
    return List.of(
        new SubscriptionDriver(credentials),
        new VacancyDriver(calls, absences),
        new ContainerDriver(calls, ArmType.GROUP, absences),
        new ContainerDriver(calls, ArmType.NETWORK, absences),
        new ChildDriver(calls, ArmType.SUBNET, ArmType.NETWORK),
        new ManagedClusterDriver(calls, absences),
        new AgentPoolDriver(calls),
        new ChildDriver(calls, ArmType.MAINTENANCE, ArmType.MANAGED_CLUSTER),
        new AksKubeconfigDriver(calls, credentials, secrets, wall));
  }
}
