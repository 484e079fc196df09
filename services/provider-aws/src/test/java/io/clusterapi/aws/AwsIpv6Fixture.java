package io.clusterapi.aws;

import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/** AWS with a dual-stack network. */
final class AwsIpv6Fixture extends AwsFixture {
  static AWSCluster dualStack() {
    AWSCluster cluster = oneZone();
    cluster.getSpec().network.vpc.ipv6 = new NetworkSpec.IPv6();
    return cluster;
  }

  @Override
  public List<HasMetadata> declared() {
    return List.of(dualStack(), template());
  }

  @Override
  public Optional<List<HasMetadata>> overFailureDomains() {
    AWSCluster cluster = dualStack();
    cluster.getSpec().network.vpc.availabilityZoneUsageLimit = null;
    return Optional.of(List.of(cluster, template()));
  }

  @Override
  public List<String> renewableParts() {
    return List.of(PartKinds.KEY_EGRESS_GATEWAY, PartKinds.routeTable(false, ZONE));
  }
}
