package io.clusterapi.aws;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.simulator.cloud.Fault;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2AsyncClient;
import software.amazon.awssdk.services.elasticloadbalancing.ElasticLoadBalancingAsyncClient;
import software.amazon.awssdk.services.elasticloadbalancing.model.LoadBalancerDescription;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2AsyncClient;

/** Classic load balancers, and the choice between the types. */
@Tag("ci")
class AwsBalancersTest extends OnSimulator<AwsFixture> {
  private static final String NAME = "demo-apiserver";

  AwsBalancersTest() {
    super(new AwsFixture());
  }

  @Test
  void theDefaultLoadBalancerIsAClassicOne() {
    ProviderRun run = run(classic());
    run.create();
    run.until("nothing is wrong", () -> run.complaints().isEmpty());

    LoadBalancerDescription balancer = balancer();
    assertThat(run.cluster().getControlPlaneEndpoint().getHost()).isEqualTo(balancer.dnsName());
    assertThat(balancer.scheme()).isEqualTo("internet-facing");
    assertThat(balancer.listenerDescriptions())
        .extracting(one -> one.listener().loadBalancerPort() + one.listener().protocol())
        .containsExactly("6443TCP");
    assertThat(balancer.healthCheck().target()).isEqualTo("TCP:6443");
    assertThat(cloud.simulator().endpoints().targets(balancer.dnsName(), 6443))
        .hasValue(Set.of(run.machineParts("cp-0").get("instance").id()));
    AWSCluster seen = run.object(AWSCluster.class, AwsFixture.NAME);
    assertThat(seen.getStatus().networkStatus.apiServerElb.loadBalancerType).isEqualTo("classic");
    run.restart();
    run.delete();
  }

  @Test
  void anInternalClassicLoadBalancerUsesTheDeclaredCheckProtocol() {
    AWSCluster cluster = classic();
    cluster.getSpec().controlPlaneLoadBalancer.scheme = "internal";
    cluster.getSpec().controlPlaneLoadBalancer.healthCheckProtocol = "HTTPS";
    ProviderRun run = run(cluster);
    run.create();
    assertThat(balancer().scheme()).isEqualTo("internal");
    assertThat(balancer().healthCheck().target()).isEqualTo("HTTPS:6443/readyz");
    assertThat(balancer().healthCheck().interval() * balancer().healthCheck().healthyThreshold())
        .as("seconds until an API server gets traffic")
        .isEqualTo(10);
    assertThat(balancer().subnets())
        .containsExactly(run.clusterParts().get("subnet-private-eu-central-1a").id());
    run.delete();
  }

  @Test
  void foreignChangesToAClassicLoadBalancerAreReverted() {
    ProviderRun run = run(classic());
    run.create();
    String host = run.machineParts("cp-0").get("instance").id();
    List<String> groups = balancer().securityGroups();
    String foreign =
        ec2()
            .createSecurityGroup(r ->
                r.groupName("foreign")
                    .description("foreign")
                    .vpcId(run.clusterParts().get("vpc").id()))
            .join()
            .groupId();

    elb()
        .deregisterInstancesFromLoadBalancer(
            r -> r.loadBalancerName(NAME).instances(i -> i.instanceId(host)))
        .join();
    run.until("the host is back", () -> balancer().instances().size() == 1);
    elb().deleteLoadBalancerListeners(r -> r.loadBalancerName(NAME).loadBalancerPorts(6443)).join();
    run.until("the listener is back", () -> balancer().listenerDescriptions().size() == 1);
    elb()
        .configureHealthCheck(r ->
            r.loadBalancerName(NAME)
                .healthCheck(check ->
                    check
                        .target("TCP:22")
                        .interval(30)
                        .timeout(5)
                        .healthyThreshold(2)
                        .unhealthyThreshold(2)))
        .join();
    run.until(
        "the health check is back", () -> balancer().healthCheck().target().equals("TCP:6443"));
    elb()
        .applySecurityGroupsToLoadBalancer(r -> r.loadBalancerName(NAME).securityGroups(foreign))
        .join();
    run.until("the groups are back", () -> balancer().securityGroups().equals(groups));
    ec2().deleteSecurityGroup(r -> r.groupId(foreign)).join();
    run.delete();
  }

  @Test
  void anotherOwnersClassicLoadBalancerOfTheSameNameStaysUntouched() {
    ProviderRun first = run(classic());
    first.create();
    first.until("nothing is wrong", () -> first.complaints().isEmpty());
    ProviderRun second = ProviderRun.of(fixture, cloud, List.of(classic(), AwsFixture.template()));
    second.until(
        "the message appears",
        () ->
            second.complaints().stream()
                .anyMatch(text -> text.contains("does not belong to this cluster")));
    second.delete();
    assertThat(balancer().instances()).hasSize(1);
    first.delete();
  }

  /** AWS answers so for an instance that ended a while ago. */
  @Test
  void aMachineIsDeletedThoughTheClassicLoadBalancerDoesNotKnowItsInstance() {
    ProviderRun run = run(classic());
    run.create();
    cloud
        .simulator()
        .faults()
        .replace(
            List.of(
                refused(
                    "elasticloadbalancing-classic:DeregisterInstancesFromLoadBalancer",
                    "InvalidInstance",
                    null)));
    run.delete();
  }

  @Test
  void aMissingLoadBalancerDoesNotHideTheOthersInAnAccountOfHundreds() {
    String vpc = ec2().createVpc(r -> r.cidrBlock("10.0.0.0/16")).join().vpc().vpcId();
    String last = "";
    for (int i = 0; i <= 400; i++) {
      last = targetGroup(vpc, "group-" + i);
    }
    PartDriver driver =
        fixture.drivers(run(AwsFixture.oneZone()).surroundings()).stream()
            .filter(one -> one.kind().equals(PartKinds.TARGET_GROUP))
            .findFirst()
            .orElseThrow();
    cloud
        .simulator()
        .faults()
        .replace(
            List.of(
                refused("elasticloadbalancing:DescribeTargetGroups", "TargetGroupNotFound", 1)));
    List<PartWatchRequest> asked = List.of(inUse(last + "-gone"), inUse(last));
    assertThat(driver.observe(AwsFixture.ACCOUNT, asked).await().atMost(PATIENCE))
        .extracting(Sighting::presence)
        .containsExactly(Sighting.Presence.UNKNOWN, Sighting.Presence.READY);
  }

  private String targetGroup(String vpc, String name) {
    return v2().createTargetGroup(r -> r.name(name).protocol("TCP").port(6443).vpcId(vpc))
        .join()
        .targetGroups()
        .getFirst()
        .targetGroupArn();
  }

  private static PartWatchRequest inUse(String arn) {
    return new PartWatchRequest(
        AwsFixture.ACCOUNT,
        PartKinds.TARGET_GROUP,
        "uid",
        "target-group",
        arn,
        PartPhase.READY,
        Map.of(),
        "",
        Map.of(),
        0);
  }

  private static Fault refused(String action, String code, Integer times) {
    return new Fault(action, Fault.Kind.ERROR, null, 0, times, 0, 400, code, null, null);
  }

  @Test
  void theTypeCannotChangeAndUnknownTypesAreRefused() {
    AWSCluster application = AwsFixture.oneZone();
    application.getSpec().controlPlaneLoadBalancer.loadBalancerType = "alb";
    ProviderRun refused = run(application);
    untilSaid(refused, "only nlb and classic are supported");
    assertThat(refused.surroundings().judge().left()).isEmpty();
    refused.delete();

    ProviderRun run = run(AwsFixture.oneZone());
    run.create();
    run.edit(
        run.object(AWSCluster.class, AwsFixture.NAME),
        next -> next.getSpec().controlPlaneLoadBalancer.loadBalancerType = "classic");
    run.restart();
    untilSaid(run, "cannot change to classic");
    run.edit(
        run.object(AWSCluster.class, AwsFixture.NAME),
        next -> next.getSpec().controlPlaneLoadBalancer.loadBalancerType = "nlb");
    run.delete();
  }

  private static AWSCluster classic() {
    AWSCluster cluster = AwsFixture.oneZone();
    cluster.getSpec().controlPlaneLoadBalancer.loadBalancerType = null;
    cluster.getSpec().controlPlaneLoadBalancer.healthCheckProtocol = null;
    return cluster;
  }

  private ProviderRun run(AWSCluster cluster) {
    return ProviderRun.of(fixture, cloud, List.of(cluster, AwsFixture.template()));
  }

  private LoadBalancerDescription balancer() {
    return elb()
        .describeLoadBalancers(r -> r.loadBalancerNames(NAME))
        .join()
        .loadBalancerDescriptions()
        .getFirst();
  }

  private Ec2AsyncClient ec2() {
    return fixture.clients(cloud.simulator()).ec2(AwsFixture.ACCOUNT);
  }

  private ElasticLoadBalancingAsyncClient elb() {
    return fixture.clients(cloud.simulator()).classic(AwsFixture.ACCOUNT);
  }

  private ElasticLoadBalancingV2AsyncClient v2() {
    return fixture.clients(cloud.simulator()).loadBalancing(AwsFixture.ACCOUNT);
  }
}
