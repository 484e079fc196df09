package io.clusterapi.aws;

import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.model.infrastructure.aws.AWSResourceReference;
import io.clusterapi.model.infrastructure.aws.NetworkSpec.SubnetSpec;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;

/** Users' files that set values which the provider would otherwise choose. */
final class AwsFiles {
  private AwsFiles() {}

  static AWSMachineTemplate templateIn(String subnet) {
    AWSMachineTemplate template = AwsFixture.template();
    template.getSpec().template.spec.subnet = new AWSResourceReference();
    template.getSpec().template.spec.subnet.id = subnet;
    return template;
  }

  static AWSMachineTemplate templateInZone(String zone) {
    AWSMachineTemplate template = AwsFixture.template();
    template.getSpec().template.spec.subnet =
        Mapper.value(
            Mapper.valueToTree(
                Map.of(
                    "filters",
                    List.of(Map.of("name", "availability-zone", "values", List.of(zone))))),
            AWSResourceReference.class);
    return template;
  }

  static Map<String, List<HasMetadata>> pinned() {
    return Map.of(
        "filters that name a zone", List.of(AwsFixture.cluster(), templateInZone(AwsFixture.ZONE)));
  }

  static Map<String, List<HasMetadata>> withOwnSubnets() {
    List<SubnetSpec> subnets = UsersNetwork.entries("outer", "inner");
    for (int i = 0; i < subnets.size(); i++) {
      SubnetSpec entry = subnets.get(i);
      entry.cidrBlock = "10.0.%d.1/24".formatted(i);
      entry.availabilityZone = AwsFixture.ZONE;
      entry.isPublic = i == 0;
      entry.isIpv6 = false;
      entry.tags = Map.of("team", "edge");
    }
    AWSCluster cluster = AwsFixture.oneZone();
    cluster.getSpec().network.subnets = subnets;
    return Map.of("declared subnets", List.of(cluster, AwsFixture.template()));
  }
}
