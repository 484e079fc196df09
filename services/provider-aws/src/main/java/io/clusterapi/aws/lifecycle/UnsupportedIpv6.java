package io.clusterapi.aws.lifecycle;

import io.clusterapi.aws.planning.Ipv6;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec;
import io.clusterapi.model.infrastructure.aws.AWSMachineSpec;
import io.clusterapi.provider.lifecycle.InfraClusterController.Refusal;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.Optional;

/** Refuses IPv6 settings that do not fit the network. */
final class UnsupportedIpv6 {
  private UnsupportedIpv6() {}

  static Optional<Refusal> in(AWSCluster cluster, Parts parts) {
    boolean enabled = Ipv6.isEnabled(cluster.getSpec());
    Optional<PartState> vpc = parts.ready(PartKinds.KEY_VPC);
    if (vpc.isPresent() && vpc.get().attribute(Ipv6.RANGE).isEmpty() == enabled) {
      return Unsupported.refuse(
          AwsConditions.VPC,
          Diagnosis.at(
                  "spec.network.vpc.ipv6",
                  "the cluster was created %s IPv6, and IPv6 cannot be turned on or off afterward"
                      .formatted(enabled ? "without" : "with"))
              .fix(enabled ? "leave it out" : "set it again"));
    }
    return Optional.empty();
  }

  static Optional<Diagnosis> in(AWSMachineSpec machine, AWSClusterSpec cluster) {
    return "enabled".equals(machine.assignPrimaryIPv6) && !Ipv6.isEnabled(cluster)
        ? Optional.of(
            Diagnosis.at(
                    "spec.assignPrimaryIPv6",
                    "this field can be set to enabled only if the cluster sets spec.network.vpc.ipv6")
                .fixInTemplate("leave it out"))
        : Optional.empty();
  }
}
