package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.secret.SecretStore;
import io.clusterapi.workload.WorkloadClients;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Executor;

/** A driver for every kind of part of an EKS cluster. */
public final class EksDrivers {
  private EksDrivers() {}

  /**
   * @param blocking runs calls to workload clusters
   * @param clock the planners' clock, for the time at which a token is renewed
   */
  public static List<PartDriver> all(
      AwsCalls calls,
      EksNamesakes namesakes,
      SecretStore secrets,
      WorkloadClients workloads,
      Executor blocking,
      Clock clock) {
    KubeSystem system = new KubeSystem(secrets, workloads, blocking);
    EksNameDriver names = new EksNameDriver(calls, namesakes);
    return List.of(
        names,
        new RoleDriver(calls),
        new EksClusterDriver(calls, names),
        new EksSettingsDriver(calls),
        new EksKubeconfigDriver(calls, secrets, clock),
        new EksAddonDriver(calls),
        new EksAccessEntryDriver(calls),
        new EksPodIdentityDriver(calls),
        new EksNodeRoleDriver(calls, system),
        new EksWorkloadDriver(system),
        new OidcProviderDriver(calls),
        new EksIdentityProviderDriver(calls),
        new NodeGroupDriver(calls),
        new FargateProfileDriver(calls),
        new NodeadmDriver(secrets));
  }
}
