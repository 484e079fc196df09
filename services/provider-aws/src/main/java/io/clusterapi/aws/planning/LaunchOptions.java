package io.clusterapi.aws.planning;

import io.clusterapi.aws.planning.Params.Launch;
import io.clusterapi.aws.planning.Params.Placement;
import io.clusterapi.aws.planning.Params.PrivateName;
import io.clusterapi.aws.planning.Params.Reservation;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec;
import io.clusterapi.model.infrastructure.aws.AWSMachineSpec;
import io.clusterapi.model.infrastructure.aws.PrivateDNSName;

/** Converts a machine's launch options into parameters, as upstream passes them to RunInstances. */
final class LaunchOptions {
  private static final String CAPACITY_BLOCK = "CapacityBlock";

  private LaunchOptions() {}

  /** Null when no option is set, so that parameters stored by older versions stay equal. */
  static Launch of(AWSMachineSpec spec, AWSClusterSpec cluster) {
    Launch launch =
        new Launch(
            placement(spec),
            reservation(spec),
            privateName(spec.privateDnsName),
            spec.cpuOptions == null ? null : given(spec.cpuOptions.confidentialCompute),
            Ipv6.isEnabled(cluster) && !"disabled".equals(spec.assignPrimaryIPv6) ? true : null);
    return launch.equals(new Launch(null, null, null, null, null)) ? null : launch;
  }

  private static Placement placement(AWSMachineSpec spec) {
    Long partition = spec.placementGroupPartition;
    // The field defaults to the affinity "default", so that value alone requests nothing.
    boolean host = given(spec.hostID) != null || "host".equals(spec.hostAffinity);
    Placement placement =
        new Placement(
            given(spec.placementGroupName),
            partition == null || partition == 0 ? null : partition,
            given(spec.hostID),
            host ? spec.hostAffinity : null);
    return placement.equals(new Placement(null, null, null, null)) ? null : placement;
  }

  private static Reservation reservation(AWSMachineSpec spec) {
    String id = given(spec.capacityReservationId);
    String preference = given(spec.capacityReservationPreference);
    return id == null && preference == null
        ? null
        : new Reservation(id, preference, CAPACITY_BLOCK.equals(spec.marketType));
  }

  static PrivateName privateName(PrivateDNSName name) {
    return name == null
        ? null
        : new PrivateName(
            given(name.hostnameType),
            name.enableResourceNameDnsARecord,
            name.enableResourceNameDnsAAAARecord);
  }

  private static String given(String value) {
    return value == null || value.isEmpty() ? null : value;
  }
}
