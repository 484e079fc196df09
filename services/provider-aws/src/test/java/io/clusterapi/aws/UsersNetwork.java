package io.clusterapi.aws;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.clusterapi.model.infrastructure.aws.NetworkSpec.SubnetSpec;
import java.util.List;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.Ec2AsyncClient;

/** A VPC that a user has made. */
final class UsersNetwork {
  private final Ec2AsyncClient ec2;
  private final String vpc;
  private int subnets;

  UsersNetwork(Ec2AsyncClient ec2) {
    this.ec2 = ec2;
    this.vpc = ec2.createVpc(r -> r.cidrBlock("10.9.0.0/16")).join().vpc().vpcId();
  }

  /** Makes a private subnet in the zone with this letter. */
  String subnet(char zone) {
    String range = "10.9.%d.0/24".formatted(subnets++);
    return ec2.createSubnet(
            r -> r.vpcId(vpc).cidrBlock(range).availabilityZone("eu-central-1" + zone))
        .join()
        .subnet()
        .subnetId();
  }

  void nameDomain(String names) {
    String options =
        ec2.createDhcpOptions(
                r -> r.dhcpConfigurations(one -> one.key("domain-name").values(names)))
            .join()
            .dhcpOptions()
            .dhcpOptionsId();
    ec2.associateDhcpOptions(r -> r.vpcId(vpc).dhcpOptionsId(options)).join();
  }

  void tag(String subnet, String key, String value) {
    ec2.createTags(r -> r.resources(subnet).tags(tag -> tag.key(key).value(value))).join();
  }

  AWSCluster cluster(String... listed) {
    return clusterIn(vpc, listed);
  }

  /** A cluster with an internal load balancer. */
  static AWSCluster clusterIn(String vpc, String... listed) {
    AWSCluster cluster = AwsFixture.cluster();
    cluster.getSpec().controlPlaneLoadBalancer.scheme = "internal";
    cluster.getSpec().network = new NetworkSpec();
    cluster.getSpec().network.vpc = new NetworkSpec.VPCSpec();
    cluster.getSpec().network.vpc.id = vpc;
    cluster.getSpec().network.subnets = entries(listed);
    return cluster;
  }

  static List<SubnetSpec> entries(String... ids) {
    return Stream.of(ids)
        .map(id -> {
          SubnetSpec entry = new SubnetSpec();
          entry.id = id;
          return entry;
        })
        .toList();
  }
}
