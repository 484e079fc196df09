package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.clusterapi.model.infrastructure.aws.NetworkSpec.SubnetSpec;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.model.Subnet;

/** Declared subnets and further ranges in a VPC that the provider makes. */
@Tag("ci")
class AwsSubnetsTest extends OnSimulator<AwsFixture> {
  private static final String EDGE_A = subnet("edge-a", "10.0.0.0/20", "a", "isPublic: true");
  private static final String EDGE_B = subnet("edge-b", "10.0.16.0/20", "b", "isPublic: true");
  private static final String NODES_A =
      subnet("nodes-a", "10.0.64.0/18", "a", "tags: {role: nodes}");
  private static final String NODES_B = subnet("nodes-b", "10.0.128.0/18", "b", "isPublic: false");
  private static final String PODS_A =
      subnet(
          "pods-a",
          "100.64.0.0/18",
          "a",
          "tags: {%s: secondary}".formatted(NetworkSpec.ASSOCIATION));
  private static final String POD_RANGE = "secondaryCidrBlocks: [{ipv4CidrBlock: 100.64.0.0/16}]";

  AwsSubnetsTest() {
    super(new EksFixture());
  }

  @Test
  void declaredSubnetsGetTheirRoutesAndMachinesAvoidThoseOfPods() {
    faults(once("ec2:AssociateVpcCidrBlock", Fault.Kind.FAIL_AFTER));
    ProviderRun run =
        run(cluster(POD_RANGE, PODS_A, EDGE_A, EDGE_B, NODES_A), AwsFixture.template());
    run.create();
    run.until("nothing is wrong", () -> run.complaints().isEmpty());

    assertThat(network(run).subnets)
        .extracting(entry -> entry.id)
        .containsExactly("pods-a", "edge-a", "edge-b", "nodes-a");
    Subnet nodes = inAws(run, "nodes-a");
    assertThat(nodes.cidrBlock()).isEqualTo("10.0.64.0/18");
    assertThat(nodes.availabilityZone()).isEqualTo("eu-central-1a");
    assertThat(tags(nodes))
        .containsEntry("Name", "nodes-a")
        .containsEntry("role", "nodes")
        .containsEntry("kubernetes.io/role/internal-elb", "1");
    assertThat(inAws(run, "edge-b").mapPublicIpOnLaunch()).isTrue();
    assertThat(count("natgateway")).as("zone b has no private subnet").isEqualTo(1);
    String nat = entry(run, "edge-a").natGatewayId;
    assertThat(wayOut(run, "nodes-a")).isEqualTo(nat);
    assertThat(wayOut(run, "pods-a")).isEqualTo(nat);
    assertThat(wayOut(run, "edge-b")).isEqualTo(network(run).vpc.internetGatewayId);
    assertThat(run.machineParts("w-0").get("instance").parameters()).contains(nodes.subnetId());
    assertThat(stored(run).getStatus().failureDomains).containsOnlyKeys("eu-central-1a");
    run.delete();
  }

  @Test
  void aPoolGetsEveryPrivateSubnetOfItsZoneAndKeepsItsInstances() {
    ProviderRun run = provisioned(cluster("", EDGE_A, NODES_A), AwsFixture.template());
    PoolRun pool = new PoolRun(run, AwsFixture.pool("workers"));
    pool.start(1);
    pool.untilRunning(1);
    List<String> instances = pool.ids();

    String second = subnet("second-a", "10.0.32.0/20", "a", "isPublic: false");
    declare(run, EDGE_A, NODES_A, second, EDGE_B, NODES_B);
    run.until("zone b is ready", () -> stored(run).getStatus().failureDomains.size() == 2);
    run.until("nothing is wrong", () -> run.complaints().isEmpty());
    pool.untilApplied();

    var scaling = fixture.clients(cloud.simulator()).autoScaling(AwsFixture.ACCOUNT);
    var group = scaling.describeAutoScalingGroups().join().autoScalingGroups().getFirst();
    assertThat(group.vpcZoneIdentifier().split(","))
        .containsExactlyInAnyOrder(
            entry(run, "nodes-a").resourceID, entry(run, "second-a").resourceID);
    assertThat(pool.ids()).isEqualTo(instances);
    assertThat(pool.outdated()).isEmpty();
  }

  @Test
  void aChangedListAddsSubnetsAndKeepsTheOthers() {
    ProviderRun run =
        provisioned(cluster(POD_RANGE + ", ipv6: {}", EDGE_A, NODES_A), AwsFixture.template());
    Subnet before = inAws(run, "nodes-a");

    String second = subnet("second-a", "10.0.32.0/20", "a", "isPublic: false");
    declare(run, second, NODES_B, NODES_A.replace("role:", "team:"), EDGE_B, EDGE_A);
    run.edit(stored(run), next -> next.getSpec().network.vpc.secondaryCidrBlocks = null);
    run.until("zone b is ready", () -> stored(run).getStatus().failureDomains.size() == 2);
    run.until("nothing is wrong", () -> run.complaints().isEmpty());

    Subnet after = inAws(run, "nodes-a");
    assertThat(made("subnet")).isEqualTo(5);
    assertThat(after.subnetId()).isEqualTo(before.subnetId());
    assertThat(tags(after)).containsEntry("team", "nodes").doesNotContainKey("role");
    assertThat(network(run).subnets)
        .extracting(entry -> entry.ipv6CidrBlock)
        .doesNotHaveDuplicates();
    assertThat(entry(run, "nodes-a").ipv6CidrBlock)
        .isEqualTo(after.ipv6CidrBlockAssociationSet().getFirst().ipv6CidrBlock());
    assertThat(wayOut(run, "nodes-b")).isEqualTo(entry(run, "edge-b").natGatewayId);
    assertThat(stored(run).getStatus().networkStatus.apiServerElb.availabilityZones).hasSize(2);
    assertThat(
            fixture
                .ec2(run)
                .describeVpcs(r -> r.vpcIds(after.vpcId()))
                .join()
                .vpcs()
                .getFirst()
                .cidrBlockAssociationSet())
        .hasSize(1);

    run.edit(stored(run), next -> next.getSpec().network.subnets = null);
    run.restart();
    run.during(Duration.ofSeconds(30));
    assertThat(network(run).subnets).as("a dropped list returns").hasSize(5);
    assertThat(made("subnet")).isEqualTo(5);
    run.delete();
  }

  @Test
  void aMistypedZoneCanBeCorrectedAndPublicSubnetsNeedNoNatGateway() {
    ProviderRun run = run(cluster("", EDGE_A, EDGE_B.replace("1b", "1x")), AwsFixture.template());
    untilSaid(run, "eu-central-1x");

    declare(run, EDGE_A, EDGE_B);
    run.until("all is well", () -> run.cluster().getProvisioned() && run.complaints().isEmpty());

    assertThat(count("subnet")).isEqualTo(2);
    assertThat(made("natgateway")).isZero();
    run.delete();
  }

  /** A release that knows no declared subnets has stored such clusters. */
  @Test
  void theDefaultSubnetsDoNotChangeOnceTheyAreListed() {
    ProviderRun run = provisioned(AwsFixture.cluster(), AwsFixture.template());
    run.during(Duration.ofSeconds(30));

    assertThat(network(run).subnets)
        .hasSize(6)
        .allMatch(entry -> entry.tags == null && entry.routeTableId != null);
    assertThat(run.clusterParts().values())
        .filteredOn(part -> part.kind().matches("aws/(subnet|route-table|nat-gateway)"))
        .hasSize(15)
        .allMatch(part -> part.serial() == 1);
    assertThat(entry(run, "demo-subnet-private-eu-central-1b").cidrBlock)
        .isEqualTo("10.0.128.0/18");
  }

  @Test
  void thePodRangeOfEksIsDividedAmongTheZones() {
    ProviderRun run =
        provisioned(
            EksFixture.controlPlane("demo", "secondaryCidrBlock: 100.64.0.0/16"),
            AwsFixture.template());

    assertThat(run.object(AWSManagedControlPlane.class, "demo").getSpec().network.subnets)
        .filteredOn(entry -> entry.tags != null && entry.tags.containsKey(NetworkSpec.ASSOCIATION))
        .extracting(entry -> entry.id + " " + entry.cidrBlock)
        .containsExactly(
            "demo-subnet-secondary-eu-central-1a 100.64.0.0/17",
            "demo-subnet-secondary-eu-central-1b 100.64.128.0/17");
    assertThat(count("subnet")).isEqualTo(6);
    run.delete();
  }

  @Test
  void declaredSubnetsForPodsReplaceThatDivision() {
    String spec =
        "{region: eu-central-1, version: v1.35.3, secondaryCidrBlock: 100.64.0.0/16, network: {subnets: [%s]}}"
            .formatted(String.join(", ", EDGE_A, EDGE_B, NODES_A, NODES_B, PODS_A));
    ProviderRun run =
        provisioned(
            EksFixture.admit(AWSManagedControlPlane.class, "demo", spec), AwsFixture.template());

    assertThat(count("subnet")).isEqualTo(5);
    assertThat(run.clusterParts().values())
        .filteredOn(part -> part.kind().equals(PartKinds.VPC_RANGE))
        .hasSize(1);
    run.delete();
  }

  private static String subnet(String id, String range, String zone, String more) {
    return "{id: %s, cidrBlock: %s, availabilityZone: eu-central-1%s, %s}"
        .formatted(id, range, zone, more);
  }

  private static AWSCluster cluster(String vpc, String... subnets) {
    return EksFixture.admit(
        AWSCluster.class,
        AwsFixture.NAME,
        "{region: eu-central-1, controlPlaneLoadBalancer: {loadBalancerType: nlb}, network: {vpc: {%s}, subnets: [%s]}}"
            .formatted(vpc, String.join(", ", subnets)));
  }

  /** Replaces the list as kubectl does, without the values that the provider has filled in. */
  private static void declare(ProviderRun run, String... subnets) {
    run.edit(
        stored(run),
        next -> next.getSpec().network.subnets = cluster("", subnets).getSpec().network.subnets);
    run.restart();
  }

  private static AWSCluster stored(ProviderRun run) {
    return run.object(AWSCluster.class, AwsFixture.NAME);
  }

  private static NetworkSpec network(ProviderRun run) {
    return stored(run).getSpec().network;
  }

  private static SubnetSpec entry(ProviderRun run, String id) {
    return network(run).subnets.stream().filter(one -> one.id.equals(id)).findFirst().orElseThrow();
  }

  private Subnet inAws(ProviderRun run, String id) {
    return fixture
        .ec2(run)
        .describeSubnets(r -> r.subnetIds(entry(run, id).resourceID))
        .join()
        .subnets()
        .getFirst();
  }

  private static Map<String, String> tags(Subnet subnet) {
    return subnet.tags().stream().collect(Collectors.toMap(tag -> tag.key(), tag -> tag.value()));
  }

  /** The target of the subnet's default route. */
  private String wayOut(ProviderRun run, String id) {
    SubnetSpec subnet = entry(run, id);
    var table =
        fixture
            .ec2(run)
            .describeRouteTables(r -> r.routeTableIds(subnet.routeTableId))
            .join()
            .routeTables()
            .getFirst();
    assertThat(table.associations())
        .extracting(one -> one.subnetId())
        .isEqualTo(List.of(subnet.resourceID));
    return table.routes().stream()
        .filter(route -> "0.0.0.0/0".equals(route.destinationCidrBlock()))
        .map(route -> route.natGatewayId() != null ? route.natGatewayId() : route.gatewayId())
        .findFirst()
        .orElseThrow();
  }
}
