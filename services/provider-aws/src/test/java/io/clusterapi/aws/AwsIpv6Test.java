package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.model.Route;
import software.amazon.awssdk.services.ec2.model.Subnet;

@Tag("ci")
class AwsIpv6Test extends OnSimulator<AwsFixture> {
  AwsIpv6Test() {
    super(new AwsFixture());
  }

  @Test
  void aClusterOfIpv6PodsGetsRangesRoutesAndAddressesAndLeavesNothing() {
    ProviderRun run = run(AwsIpv6Fixture.dualStack(), AwsFixture.template());
    ClusterDesired declared = run.snapshot().view(ClusterDesired.class).orElseThrow();
    run.snapshot()
        .publish(ClusterDesired.newBuilder(declared).setPodCidrs(List.of("fd01::/48")).build());
    run.create();

    NetworkSpec network = run.object(AWSCluster.class, AwsFixture.NAME).getSpec().network;
    assertThat(network.vpc.ipv6.cidrBlock).endsWith("00::/56");
    assertThat(network.subnets).hasSize(2).allMatch(subnet -> subnet.isIpv6);
    assertThat(fixture.ec2(run).describeSubnets().join().subnets())
        .allMatch(Subnet::assignIpv6AddressOnCreation)
        .allMatch(subnet -> !subnet.enableDns64().equals(subnet.mapPublicIpOnLaunch()));
    assertThat(routes(run, true)).containsOnly(Map.entry("::/0", network.vpc.internetGatewayId));
    Map<String, String> outward =
        Map.of(
            "::/0",
            network.vpc.ipv6.egressOnlyInternetGatewayId,
            "64:ff9b::/96",
            id(run, PartKinds.nat(AwsFixture.ZONE)));
    assertThat(routes(run, false)).isEqualTo(outward);
    assertThat(sources(run, "apiserver-lb")).containsExactly("::/0");
    assertThat(sources(run, "lb")).containsExactly(network.vpc.ipv6.cidrBlock);
    var balancing = fixture.clients(cloud.simulator()).loadBalancing(AwsFixture.ACCOUNT);
    assertThat(
            balancing
                .describeLoadBalancers()
                .join()
                .loadBalancers()
                .getFirst()
                .ipAddressTypeAsString())
        .isEqualTo("dualstack");
    assertThat(
            balancing
                .describeTargetGroups()
                .join()
                .targetGroups()
                .getFirst()
                .ipAddressTypeAsString())
        .isEqualTo("ipv6");
    run.until(
        "the API server is behind the load balancer",
        () -> run.machineParts("cp-0").get(PartKinds.KEY_TARGET).ready());
    assertThat(run.object(AWSMachine.class, "w-0").getStatus().addresses)
        .anyMatch(one -> one.type.equals("InternalIP") && one.address.startsWith("2001:db8:"));

    PoolRun pool = new PoolRun(run, AwsFixture.pool("workers"));
    pool.start(1);
    pool.untilRunning(1);
    assertThat(pool.instances().getFirst().getAddresses())
        .anyMatch(one -> one.getAddress().startsWith("2001:db8:"));
    assertThat(fixture.ec2(run).describeInstances().join().reservations())
        .hasSize(3)
        .allMatch(one -> one.instances().getFirst().ipv6Address() != null);
    pool.delete();

    fixture
        .ec2(run)
        .deleteRoute(r ->
            r.routeTableId(id(run, PartKinds.routeTable(false, AwsFixture.ZONE)))
                .destinationIpv6CidrBlock("::/0"))
        .join();
    run.until("the route is restored", () -> routes(run, false).equals(outward));
    run.delete();
  }

  @Test
  void ipv6ThatDoesNotFitTheNetworkIsRefused() {
    AWSMachineTemplate template = AwsFixture.template();
    template.getSpec().template.spec.assignPrimaryIPv6 = "enabled";
    ProviderRun run = provisioned(AwsFixture.oneZone(), template);
    run.provision("w-0", false, "");
    untilSaid(run, "spec.assignPrimaryIPv6", "only if the cluster sets spec.network.vpc.ipv6");
    run.edit(
        run.object(AWSCluster.class, AwsFixture.NAME),
        next -> next.getSpec().network.vpc.ipv6 = new NetworkSpec.IPv6());
    run.restart();
    untilSaid(run, "spec.network.vpc.ipv6: the cluster was created without IPv6");
    assertThat(made("instance") + made("egress-only-internet-gateway")).isZero();
  }

  @Test
  void anExistingNetworkNeedsAnIpv6RangeInEachSubnet() {
    var ec2 = fixture.clients(cloud.simulator()).ec2(AwsFixture.ACCOUNT);
    String vpc =
        ec2.createVpc(r -> r.cidrBlock("10.5.0.0/16").amazonProvidedIpv6CidrBlock(true))
            .join()
            .vpc()
            .vpcId();
    NetworkSpec.SubnetSpec subnet = new NetworkSpec.SubnetSpec();
    subnet.id =
        ec2.createSubnet(r -> r.vpcId(vpc).cidrBlock("10.5.0.0/24")).join().subnet().subnetId();
    AWSCluster cluster = AwsIpv6Fixture.dualStack();
    cluster.getSpec().network.vpc.id = vpc;
    cluster.getSpec().network.subnets = List.of(subnet);
    untilSaid(run(cluster), "spec.network.vpc.ipv6", subnet.id + " has only one of the two");
  }

  private static String id(ProviderRun run, String key) {
    return run.clusterParts().get(key).id();
  }

  private Map<String, String> routes(ProviderRun run, boolean isPublic) {
    String table = id(run, PartKinds.routeTable(isPublic, AwsFixture.ZONE));
    return fixture
        .ec2(run)
        .describeRouteTables(r -> r.routeTableIds(table))
        .join()
        .routeTables()
        .getFirst()
        .routes()
        .stream()
        .filter(route -> route.destinationIpv6CidrBlock() != null)
        .collect(
            Collectors.toMap(
                Route::destinationIpv6CidrBlock,
                route ->
                    Stream.of(
                            route.gatewayId(),
                            route.natGatewayId(),
                            route.egressOnlyInternetGatewayId())
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElseThrow()));
  }

  private List<String> sources(ProviderRun run, String role) {
    return fixture
        .ec2(run)
        .describeSecurityGroups(r -> r.groupIds(id(run, PartKinds.group(role))))
        .join()
        .securityGroups()
        .getFirst()
        .ipPermissions()
        .stream()
        .flatMap(rule -> rule.ipv6Ranges().stream())
        .map(range -> range.cidrIpv6())
        .toList();
  }
}
