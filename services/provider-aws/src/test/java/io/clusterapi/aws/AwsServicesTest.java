package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.NetworkSpec.SubnetSpec;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.Previews;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.service.DeletionPreview;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.LateReads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.ec2.Ec2AsyncClient;
import software.amazon.awssdk.services.elasticloadbalancing.ElasticLoadBalancingAsyncClient;

/** Load balancers that the cloud controller manager made for Services. */
class AwsServicesTest extends OnSimulator<AwsFixture> {
  private static final Map<String, String> OURS = WorkloadResources.ofService("demo");
  private static final String CLEANUP = "aws.cluster.x-k8s.io/external-resource-gc";

  AwsServicesTest() {
    super(new AwsFixture());
  }

  @Test
  void leftoversOfServicesAreDeletedWithTheNetwork() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    createServices(run);

    run.delete();

    assertThat(live()).isEmpty();
  }

  @Test
  void aTargetGroupWithoutALoadBalancerIsDeletedWithTheNetwork() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    in(run).targetGroup("alone", OURS);
    run.during(LateReads.LAG);

    run.delete();

    assertThat(live()).isEmpty();
  }

  @Test
  void othersResourcesInTheNetworkStayAndAreReported() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    in(run)
        .classic(
            "foreign",
            in(run).group("k8s-elb-a1b2c3", OURS),
            Map.of("elbv2.k8s.aws/cluster", "demo", "ingress.k8s.aws/stack", "shop/web"));

    run.deleteCluster();

    untilSaid(
        run,
        "has dependencies and cannot be deleted",
        "load balancer foreign",
        "AWS Load Balancer Controller",
        "aws elb delete-load-balancer --load-balancer-name foreign --region eu-central-1");
    assertThat(count("classic-load-balancer")).isEqualTo(1);
    elb().deleteLoadBalancer(r -> r.loadBalancerName("foreign")).join();
    run.until("the cluster is gone", run::gone);
  }

  @Test
  void withoutThePermissionToListInterfacesABlockedDeletionSaysHowToFindThem() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    String left = in(run).networkInterface("aws-K8S-i-0123");

    run.deleteCluster();

    untilSaid(run, "aws ec2 describe-network-interfaces --filters Name=subnet-id,Values=subnet-");
    ec2().deleteNetworkInterface(r -> r.networkInterfaceId(left)).join();
    run.until("the cluster is gone", run::gone);
  }

  @Test
  void aLeftoverNetworkInterfaceIsNamed() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    Previews.grantOptionalRights(run);
    String left = in(run).networkInterface("aws-K8S-i-0123");

    run.deleteCluster();

    untilSaid(
        run, "VPC CNI plugin", "aws ec2 delete-network-interface --network-interface-id " + left);
  }

  @Test
  void aPreviewThatCannotListTheCloudSaysSoAndShowsTheStoredResources() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    assertThat(Previews.take(run).gaps())
        .singleElement()
        .asString()
        .contains("ec2:DescribeVolumes", "deletion-preview");

    faults(
        new Fault(
            "elasticloadbalancing:DescribeLoadBalancers",
            Fault.Kind.ERROR,
            null,
            0,
            null,
            0,
            403,
            "AccessDenied",
            null,
            null));
    DeletionPreview preview = Previews.take(run);

    assertThat(preview.gaps())
        .singleElement()
        .asString()
        .contains("The cloud resources could not be listed");
    assertThat(Previews.ids(preview.parts())).contains(run.clusterParts().get("vpc").id());
  }

  @Test
  void fiftyLoadBalancersAreDeletedAsPreviewed() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    String group = in(run).group("k8s-elb-a1b2c3", OURS);
    IntStream.range(0, 50).forEach(i -> in(run).classic("service-" + i, group, OURS));

    Previews.deleteAsPreviewed(run);

    assertThat(live()).isEmpty();
  }

  @Test
  void aSecurityGroupThatKeepsTheVpcIsNamed() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    String group = in(run).group("database", Map.of("team", "shop"));

    run.deleteCluster();

    untilSaid(run, "aws ec2 delete-security-group --group-id " + group);
  }

  /** An existing network is not deleted, so no refused deletion reveals the leftovers. */
  @Test
  void leftoversOfServicesAreDeletedFromAnExistingNetwork() {
    ProviderRun run = inExistingNetwork();
    createServices(run);

    run.delete();

    assertThat(count("subnet")).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "external-resource-gc, false, 1, 1, 1",
    "external-resource-gc, 0, 1, 1, 1",
    "external-resource-gc, no, 1, 1, 1",
    "external-resource-gc, True, 0, 0, 0",
    "external-resource-tasks-gc, load-balancer, 0, 1, 1",
    "external-resource-tasks-gc, 'security-group,load-balancer', 0, 1, 0",
    "external-resource-tasks-gc, 'target-group,security-group', 1, 1, 1"
  })
  void upstreamsAnnotationsKeepTheResourcesOfServices(
      String annotation, String value, int balancers, int targetGroups, int groups) {
    ProviderRun run = inExistingNetwork();
    createServices(run);
    annotate(run, "aws.cluster.x-k8s.io/" + annotation, value);

    DeletionPreview preview = Previews.deleteAsPreviewed(run);

    assertThat(preview.remaining()).hasSizeGreaterThanOrEqualTo(2 * balancers + groups);
    assertThat(
            List.of("load-balancer", "classic-load-balancer", "target-group", "security-group")
                .stream()
                .map(type -> (int) count(type)))
        .containsExactly(balancers, balancers, targetGroups, groups);
  }

  @Test
  void aLoadBalancerWithoutTheTagOfAServiceStaysInAnExistingNetwork() {
    ProviderRun run = inExistingNetwork();
    in(run).network("kept", Map.of("kubernetes.io/cluster/demo", "owned"));

    assertThat(Previews.deleteAsPreviewed(run).remaining()).hasSize(1);

    assertThat(count("load-balancer")).isEqualTo(1);
  }

  @Test
  void aKeptLoadBalancerBlocksTheDeletionOfItsNetworkUntilTheAnnotationChanges() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    createServices(run);
    annotate(run, CLEANUP, "false");

    run.deleteCluster();

    untilSaid(run, "load balancer a1b2c3", "Service shop/web", CLEANUP);
    annotate(run, CLEANUP, "true");
    run.until("the cluster is gone", run::gone);
    assertThat(live()).isEmpty();
  }

  /** Two subnets deleted at the same time remove each other's load balancers. */
  @Test
  void aLoadBalancerDeletedMeanwhileDoesNotMakeItsSubnetCountAsGone() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    in(run).classic("a1b2c3", in(run).group("k8s-elb-a1b2c3", OURS), OURS);
    run.during(Duration.ofMinutes(11));
    faults(
        new Fault(
            "elasticloadbalancing-classic:DescribeTags",
            Fault.Kind.ERROR,
            null,
            0,
            1,
            0,
            400,
            "LoadBalancerNotFound",
            null,
            null));

    run.delete();

    assertThat(live()).isEmpty();
  }

  private ProviderRun inExistingNetwork() {
    String vpc = ec2().createVpc(r -> r.cidrBlock("10.9.0.0/16")).join().vpc().vpcId();
    String gateway =
        ec2().createInternetGateway(_ -> {}).join().internetGateway().internetGatewayId();
    ec2().attachInternetGateway(r -> r.internetGatewayId(gateway).vpcId(vpc)).join();
    SubnetSpec subnet = new SubnetSpec();
    subnet.id =
        ec2()
            .createSubnet(
                r -> r.vpcId(vpc).cidrBlock("10.9.0.0/24").availabilityZone(AwsFixture.ZONE))
            .join()
            .subnet()
            .subnetId();
    AWSCluster cluster = AwsFixture.oneZone();
    cluster.getSpec().controlPlaneLoadBalancer.scheme = "internal";
    cluster.getSpec().network.vpc.id = vpc;
    cluster.getSpec().network.subnets = List.of(subnet);
    return provisioned(cluster, AwsFixture.template());
  }

  private void createServices(ProviderRun run) {
    in(run).classic("a1b2c3", in(run).group("k8s-elb-a1b2c3", OURS), OURS);
    in(run).network("d4e5f6", OURS);
    run.during(Duration.ofSeconds(1));
  }

  private static void annotate(ProviderRun run, String key, String value) {
    run.edit(run.clusterObject(), next -> Marks.annotate(next, key, value));
  }

  private WorkloadResources in(ProviderRun run) {
    return new WorkloadResources(fixture.clients(cloud.simulator()), run);
  }

  private Ec2AsyncClient ec2() {
    return fixture.clients(cloud.simulator()).ec2(AwsFixture.ACCOUNT);
  }

  private ElasticLoadBalancingAsyncClient elb() {
    return fixture.clients(cloud.simulator()).classic(AwsFixture.ACCOUNT);
  }
}
