package io.clusterapi.aws.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExistingNetworkTest {
  @Test
  void theLoadBalancerAvoidsALocalZone() {
    Map<String, Object> network =
        Map.of(
            "vpc",
            Map.of("id", "vpc-1"),
            "subnets",
            List.of(Map.of("id", "subnet-1"), Map.of("id", "subnet-2")));
    AWSCluster cluster =
        Mapper.fromTree(
            Mapper.valueToTree(
                Map.of(
                    "metadata",
                    Map.of("name", "demo", "namespace", "default", "uid", "1"),
                    "spec",
                    Map.of("region", "eu-central-1", "network", network))),
            AWSCluster.class);
    String subnets =
        ExistingNetwork.describe("subnet-1", "eu-central-1-ham-1a", true, "10.0.1.0/24")
            + ","
            + ExistingNetwork.describe("subnet-2", "eu-central-1b", true, "10.0.2.0/24");
    PartState vpc =
        PartState.inherited(
            ExistingNetwork.vpc(cluster),
            PartOutcome.ready("vpc-1", Map.of("cidr", "10.0.0.0/16", "subnets", subnets)),
            Map.of(),
            0);

    DesiredParts desired =
        new ClusterParts(cluster, "demo", 6443, new Parts(Map.of("vpc", vpc))).desired();

    assertThat(desired.part("load-balancer").orElseThrow().dependsOn())
        .containsExactly("group-apiserver-lb", "subnet-public-eu-central-1b");
  }
}
