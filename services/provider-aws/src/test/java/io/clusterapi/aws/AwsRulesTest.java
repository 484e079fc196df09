package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.groups.Tuple.tuple;

import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.events.FailureDomain;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.model.infrastructure.aws.AWSResourceReference;
import io.clusterapi.model.infrastructure.aws.IngressRule;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.clusterapi.model.infrastructure.aws.Volume;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.simulator.cloud.Fault;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.ec2.Ec2AsyncClient;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.LoadBalancer;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.ProtocolEnum;

/** AWS' own rules and delays. */
class AwsRulesTest extends OnSimulator<AwsFixture> {
  private static final Duration SOON = Duration.ofMinutes(1);

  AwsRulesTest() {
    super(new AwsFixture());
  }

  // ---------------------------------------------------------------- not yet

  @ParameterizedTest
  @ValueSource(strings = {"nlb", "classic"})
  void aControlPlaneIsRegisteredOnceTheLoadBalancerKnowsItsInstance(String type) {
    AWSCluster cluster = AwsFixture.oneZone();
    cluster.getSpec().controlPlaneLoadBalancer.loadBalancerType = type;
    cluster.getSpec().controlPlaneLoadBalancer.healthCheckProtocol = null;
    ProviderRun run = provisioned(cluster, AwsFixture.template());
    faults(late("elasticloadbalancing*:Register*", 5));
    Instant begun = run.now();
    run.provision("cp-0", true, "");
    run.until(
        "it is registered",
        () -> run.provisioned("cp-0") && ready(run.machineParts("cp-0").get(PartKinds.KEY_TARGET)));
    assertThat(Duration.between(begun, run.now())).isLessThan(SOON);
    run.delete();
  }

  @ParameterizedTest
  @ValueSource(strings = {"nlb", "classic"})
  void theProviderWaitsUntilLoadBalancingKnowsTheNetwork(String type) {
    AWSCluster cluster = AwsFixture.oneZone();
    cluster.getSpec().controlPlaneLoadBalancer.loadBalancerType = type;
    cluster.getSpec().controlPlaneLoadBalancer.healthCheckProtocol = null;
    ProviderRun run = run(cluster, AwsFixture.template());
    faults(late("elasticloadbalancing*:Create*", 6));
    Instant begun = run.now();
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    assertThat(Duration.between(begun, run.now())).isLessThan(SOON);
    run.delete();
  }

  @Test
  void theAddressOfANatGatewayCountsAsInUseNotAsUnauthorized() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    PartState address = run.clusterParts().get(PartKinds.address(AwsFixture.ZONE));
    assertThatThrownBy(() -> run.deleteBehindItsBack(run.clusterObject(), address))
        .hasMessageContaining("You do not have permission")
        .matches(refusal -> CloudException.is(refusal, Category.IN_USE));
    run.delete();
  }

  private static boolean ready(PartState part) {
    return part != null && part.ready();
  }

  /** A service that learns late of another service's resources. */
  private static Fault late(String action, int times) {
    return new Fault(action, Fault.Kind.STALE, null, 0, times, 100_000, null, null, null, null);
  }

  // ---------------------------------------------------------------- load balancers

  @Test
  void aNetworkLoadBalancerChecksByTcpByDefault() {
    AWSCluster cluster = AwsFixture.oneZone();
    cluster.getSpec().controlPlaneLoadBalancer.healthCheckProtocol = null;
    ProviderRun run = provisioned(cluster, AwsFixture.template());
    var group =
        fixture
            .clients(cloud.simulator())
            .loadBalancing(AwsFixture.ACCOUNT)
            .describeTargetGroups()
            .join()
            .targetGroups()
            .getFirst();
    assertThat(group.healthCheckProtocol()).isEqualTo(ProtocolEnum.TCP);
    run.delete();
  }

  @ParameterizedTest
  @ValueSource(strings = {"nlb", "classic"})
  void aLoadBalancerUsesOneSubnetPerZoneAndTheControlPlaneUsesItsZones(String type) {
    String vpc = vpc();
    List<String> open =
        List.of(subnet(vpc, 0, "a"), subnet(vpc, 1, "a"), subnet(vpc, 2, "b"), subnet(vpc, 3, "b"));
    leadToTheInternet(vpc, open);
    AWSCluster cluster = AwsFixture.cluster();
    cluster.getSpec().controlPlaneLoadBalancer.loadBalancerType = type;
    cluster.getSpec().controlPlaneLoadBalancer.healthCheckProtocol = null;
    use(cluster, vpc, open, List.of(subnet(vpc, 4, "b"), subnet(vpc, 5, "c")));
    ProviderRun run = provisioned(cluster, AwsFixture.template());

    assertThat(run.object(AWSCluster.class, AwsFixture.NAME).getStatus().networkStatus.apiServerElb)
        .satisfies(shown -> {
          assertThat(shown.subnetIds).hasSize(2).isSubsetOf(open);
          assertThat(shown.availabilityZones).containsExactly("eu-central-1a", "eu-central-1b");
        });
    assertThat(run.cluster().getFailureDomains())
        .extracting(FailureDomain::getName, FailureDomain::getControlPlane)
        .containsExactlyInAnyOrder(tuple("eu-central-1b", true), tuple("eu-central-1c", false));
    run.delete();
  }

  @Test
  void anInternalLoadBalancerOfAPublicNetworkIsInItsPublicSubnets() {
    String vpc = vpc();
    List<String> open = List.of(subnet(vpc, 0, "a"));
    leadToTheInternet(vpc, open);
    AWSCluster cluster = AwsFixture.cluster();
    cluster.getSpec().controlPlaneLoadBalancer.scheme = "internal";
    use(cluster, vpc, open, List.of());
    ProviderRun run = provisioned(cluster, AwsFixture.template());
    assertThat(balancer(AwsFixture.ACCOUNT).availabilityZones())
        .extracting(zone -> zone.subnetId())
        .isEqualTo(open);
    run.delete();
  }

  @Test
  void anInternetFacingLoadBalancerNeedsAPublicSubnet() {
    String vpc = vpc();
    AWSCluster cluster = AwsFixture.cluster();
    use(cluster, vpc, List.of(), List.of(subnet(vpc, 0, "a")));
    ProviderRun run = run(cluster, AwsFixture.template());
    untilSaid(run, "spec.network.subnets", "public subnet", "scheme");
    run.delete();
  }

  @Test
  void loadBalancersGetNoSecurityGroupsWhereTheRegionLacksThem() {
    AWSCluster cluster = AwsFixture.oneZone();
    cluster.getSpec().region = "us-iso-east-1";
    ProviderRun run = provisioned(cluster, AwsFixture.template());
    assertThat(balancer(new Account("us-iso-east-1", "default")).securityGroups()).isEmpty();
    run.delete();

    AWSCluster closed = AwsFixture.oneZone();
    closed.getSpec().region = "us-iso-east-1";
    IngressRule office = new IngressRule();
    office.description = "office";
    office.protocol = "tcp";
    office.fromPort = 6443L;
    office.toPort = 6443L;
    office.cidrBlocks = List.of("192.0.2.0/24");
    closed.getSpec().controlPlaneLoadBalancer.ingressRules = List.of(office);
    ProviderRun refused = run(closed, AwsFixture.template());
    untilSaid(refused, "spec.controlPlaneLoadBalancer.ingressRules", "us-iso-east-1");
    assertThat(live()).isEmpty();
    refused.delete();
  }

  // ---------------------------------------------------------------- instances

  @Test
  void aDiskWithAKeyIsEncrypted() {
    AWSMachineTemplate template = AwsFixture.template();
    Volume root = new Volume();
    root.size = 20L;
    root.iops = 0L;
    root.type = "";
    root.encryptionKey = "alias/disks";
    template.getSpec().template.spec.rootVolume = root;
    ProviderRun run = provisioned(AwsFixture.oneZone(), template);
    run.provision("w-0", false, "");
    run.until("it runs", () -> run.provisioned("w-0"));
    assertThat(ec2(AwsFixture.ACCOUNT).describeVolumes().join().volumes())
        .singleElement()
        .satisfies(volume -> {
          assertThat(volume.encrypted()).isTrue();
          assertThat(volume.kmsKeyId()).isEqualTo("alias/disks");
        });
    run.delete();
  }

  @Test
  void aMachineFindsItsSubnetAndSecurityGroupsByFilters() {
    AWSMachineTemplate template = AwsFixture.template();
    template.getSpec().template.spec.subnet =
        by("availabilityZone", "eu-central-1b", "tag-key", "kubernetes.io/role/internal-elb");
    template.getSpec().template.spec.additionalSecurityGroups = List.of(by("group-name", "office"));
    ProviderRun run = provisioned(AwsFixture.cluster(), template);
    run.provision("w-0", false, "");
    untilSaid(run, "spec.additionalSecurityGroups[].filters", "group-name=office");

    String vpc = run.clusterParts().get(PartKinds.KEY_VPC).id();
    String office =
        ec2(AwsFixture.ACCOUNT)
            .createSecurityGroup(r -> r.groupName("office").description("office").vpcId(vpc))
            .join()
            .groupId();
    run.until("it runs", () -> run.provisioned("w-0"));
    var instance =
        ec2(AwsFixture.ACCOUNT)
            .describeInstances()
            .join()
            .reservations()
            .getFirst()
            .instances()
            .getFirst();
    assertThat(instance.subnetId())
        .isEqualTo(run.clusterParts().get(PartKinds.subnet(false, "eu-central-1b")).id());
    assertThat(instance.securityGroups()).extracting(group -> group.groupId()).contains(office);
    run.deprovision("w-0");
    run.until("it is gone", () -> run.machines().isEmpty());
    ec2(AwsFixture.ACCOUNT).deleteSecurityGroup(r -> r.groupId(office)).join();
    run.delete();
  }

  private static AWSResourceReference by(String... namesAndValues) {
    AWSResourceReference reference = new AWSResourceReference();
    reference.filters = new ArrayList<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      AWSResourceReference.Filter filter = new AWSResourceReference.Filter();
      filter.name = namesAndValues[i];
      filter.values = List.of(namesAndValues[i + 1]);
      reference.filters.add(filter);
    }
    return reference;
  }

  @ParameterizedTest
  @ValueSource(strings = {"us-gov-west-1", "cn-north-1"})
  void aBastionBootsUbuntuInEveryPartition(String region) {
    AWSCluster cluster = withBastion(region);
    ProviderRun run = provisioned(cluster, AwsFixture.template());
    run.until("the bastion runs", () -> ready(run.clusterParts().get(PartKinds.KEY_BASTION)));
    run.delete();
  }

  @Test
  void aMissingBastionImageNamesTheBastionsField() {
    ProviderRun run = run(withBastion("us-iso-east-1"), AwsFixture.template());
    untilSaid(run, "spec.bastion.ami");
    assertThat(run.complaints()).noneMatch(text -> text.contains("spec.ami.id"));
    run.delete();
  }

  private static AWSCluster withBastion(String region) {
    AWSCluster cluster = AwsFixture.oneZone();
    cluster.getSpec().region = region;
    cluster.getSpec().bastion = new AWSClusterSpec.Bastion();
    cluster.getSpec().bastion.enabled = true;
    return cluster;
  }

  // ---------------------------------------------------------------- a network that is there

  private static void use(AWSCluster cluster, String vpc, List<String> open, List<String> closed) {
    cluster.getSpec().network = new NetworkSpec();
    cluster.getSpec().network.vpc = new NetworkSpec.VPCSpec();
    cluster.getSpec().network.vpc.id = vpc;
    cluster.getSpec().network.subnets =
        Stream.concat(open.stream(), closed.stream())
            .map(id -> {
              NetworkSpec.SubnetSpec subnet = new NetworkSpec.SubnetSpec();
              subnet.id = id;
              return subnet;
            })
            .toList();
  }

  private Ec2AsyncClient ec2(Account account) {
    return fixture.clients(cloud.simulator()).ec2(account);
  }

  private LoadBalancer balancer(Account account) {
    return fixture
        .clients(cloud.simulator())
        .loadBalancing(account)
        .describeLoadBalancers()
        .join()
        .loadBalancers()
        .getFirst();
  }

  private String vpc() {
    return ec2(AwsFixture.ACCOUNT).createVpc(r -> r.cidrBlock("10.9.0.0/16")).join().vpc().vpcId();
  }

  private String subnet(String vpc, int block, String zone) {
    return ec2(AwsFixture.ACCOUNT)
        .createSubnet(r ->
            r.vpcId(vpc)
                .cidrBlock("10.9.%d.0/24".formatted(block))
                .availabilityZone("eu-central-1" + zone))
        .join()
        .subnet()
        .subnetId();
  }

  private void leadToTheInternet(String vpc, List<String> subnets) {
    Ec2AsyncClient ec2 = ec2(AwsFixture.ACCOUNT);
    String gateway =
        ec2.createInternetGateway(_ -> {}).join().internetGateway().internetGatewayId();
    ec2.attachInternetGateway(r -> r.internetGatewayId(gateway).vpcId(vpc)).join();
    String table = ec2.createRouteTable(r -> r.vpcId(vpc)).join().routeTable().routeTableId();
    ec2.createRoute(r -> r.routeTableId(table).destinationCidrBlock("0.0.0.0/0").gatewayId(gateway))
        .join();
    subnets.forEach(
        subnet -> ec2.associateRouteTable(r -> r.routeTableId(table).subnetId(subnet)).join());
  }
}
