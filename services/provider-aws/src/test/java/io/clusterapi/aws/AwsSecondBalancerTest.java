package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.part.PartState;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2AsyncClient;

/** The field {@code secondaryControlPlaneLoadBalancer}. */
@Tag("ci")
class AwsSecondBalancerTest extends OnSimulator<AwsFixture> {
  private static final String NLB = "{loadBalancerType: nlb}";

  private ProviderRun run;
  private SecondBalancer second;

  AwsSecondBalancerTest() {
    super(new AwsFixture());
  }

  @ParameterizedTest
  @CsvSource({
    "classic, internet-facing, internal, private",
    "nlb, internal, internet-facing, public"
  })
  void itLeadsToTheControlPlaneAndGoesWithTheCluster(
      String type, String first, String scheme, String subnet) {
    start(
        "{loadBalancerType: %s, scheme: %s}".formatted(type, first),
        "{name: second, scheme: %s, dnsResolutionCheck: Enabled}".formatted(scheme));
    run.create();
    run.provision("cp-1", true, "");
    second.awaitTargets(6443, "cp-0", "cp-1");

    var made =
        elb().describeLoadBalancers(r -> r.names("second")).join().loadBalancers().getFirst();
    assertThat(made.schemeAsString()).isEqualTo(scheme).isEqualTo(second.status().scheme);
    assertThat(made.securityGroups()).containsExactly(id("group-apiserver-lb"));
    assertThat(made.availabilityZones().stream().map(zone -> zone.subnetId()))
        .containsExactly(id("subnet-" + subnet + "-" + AwsFixture.ZONE))
        .isEqualTo(second.status().subnetIds);
    assertThat(made.dnsName())
        .isEqualTo(second.status().dnsName)
        .isNotEqualTo(second.cluster().getSpec().controlPlaneEndpoint.host);
    assertThat(open("lb")).containsExactly("6443 10.0.0.0/16");

    run.deprovision("cp-0");
    second.awaitTargets(6443, "cp-1");
    run.delete();
    assertThat(live()).isEmpty();
  }

  @Test
  void itComesChangesAndGoesBesideAnUntouchedFirstOne() {
    start(NLB, null);
    run.create();
    List<PartState> before = partsOfFirst();

    second.declare("{name: second}");
    second.awaitTargets(6443, "cp-0");
    second.declare(
        "{name: second, preserveClientIP: true, additionalListeners: [{port: 9345}], ingressRules: [{description: a, protocol: tcp, fromPort: 9345, toPort: 9345, cidrBlocks: [10.0.0.0/8]}]}");
    second.awaitTargets(9345, "cp-0");
    String nat = second.cluster().getStatus().networkStatus.natGatewaysIPs.getFirst();
    assertThat(open("apiserver-lb")).containsOnly("9345 10.0.0.0/8", "6443 " + nat + "/32");
    assertThat(open("lb")).containsOnly("6443 10.0.0.0/16", "6443 0.0.0.0/0", "9345 0.0.0.0/0");

    second.declare(null);
    second.awaitReady();
    assertThat(second.status()).isNull();
    assertThat(List.of(count("load-balancer"), count("target-group"))).containsOnly(1L);
    assertThat(open("apiserver-lb")).containsExactly("6443 0.0.0.0/0");
    assertThat(open("lb")).containsExactly("6443 10.0.0.0/16");

    second.declare("{name: second}");
    // As if it was removed and added again during a pause.
    second.declare("{name: third}");
    second.awaitTargets(6443, "cp-0");
    assertThat(second.status().name).isEqualTo("third");
    assertThat(partsOfFirst()).isEqualTo(before);
    assertThat(run.complaints()).isEmpty();
    run.delete();
  }

  @Test
  void whatSomebodyRemovesByHandIsRestored() {
    start(NLB, "{name: second}");
    run.create();
    second.awaitTargets(6443, "cp-0");

    List<String> groups = List.of(id("target-group"), id("target-group-secondary"));
    for (String group : groups) {
      elb()
          .deregisterTargets(
              r -> r.targetGroupArn(group).targets(t -> t.id(second.instance("cp-0")).port(6443)))
          .join();
      run.until(
          "the machine is back in " + group,
          () ->
              elb()
                  .describeTargetHealth(r -> r.targetGroupArn(group))
                  .join()
                  .targetHealthDescriptions()
                  .stream()
                  .anyMatch(one -> !one.targetHealth().stateAsString().equals("draining")));
    }

    String lost = second.status().arn;
    elb().deleteLoadBalancer(r -> r.loadBalancerArn(lost)).join();
    run.until(
        "there is another", () -> second.status() != null && !second.status().arn.equals(lost));
    second.awaitTargets(6443, "cp-0");
    run.delete();
  }

  @Test
  void aForeignLoadBalancerOfItsNameIsNeitherUsedNorDeleted() {
    start(NLB, null);
    run.create();
    elb()
        .createLoadBalancer(r ->
            r.name("second")
                .type("network")
                .scheme("internal")
                .subnets(id("subnet-private-" + AwsFixture.ZONE)))
        .join();

    second.declare("{name: second}");
    untilSaid(run, "one with this name already exists", "spec.secondaryControlPlaneLoadBalancer");
    second.declare(null);
    second.awaitReady();

    assertThat(count("load-balancer")).isEqualTo(2);
    assertThat(count("target-group")).isEqualTo(1);
  }

  @Test
  void theDefaultNameOfTheFirstIsRefused() {
    start(NLB, "{name: default-demo-apiserver}");

    untilSaid(
        run, "spec.secondaryControlPlaneLoadBalancer.name: the primary load balancer already has");
    assertThat(run.clusterParts()).isEmpty();
  }

  private void start(String first, String other) {
    run =
        run(
            EksFixture.admit(
                AWSCluster.class,
                AwsFixture.NAME,
                "{region: eu-central-1, network: {vpc: {availabilityZoneUsageLimit: 1}}, controlPlaneLoadBalancer: %s, secondaryControlPlaneLoadBalancer: %s}"
                    .formatted(first, other)),
            AwsFixture.template());
    second = new SecondBalancer(run, fixture.clients(cloud.simulator()));
  }

  private List<PartState> partsOfFirst() {
    return List.of("load-balancer", "listener", "target-group").stream()
        .map(run.clusterParts()::get)
        .toList();
  }

  private String id(String key) {
    return run.clusterParts().get(key).id();
  }

  private ElasticLoadBalancingV2AsyncClient elb() {
    return second.clients().loadBalancing(AwsFixture.ACCOUNT);
  }

  /** The ports of a security group, each with a range to which it is open. */
  private List<String> open(String role) {
    var group =
        fixture
            .ec2(run)
            .describeSecurityGroups(r -> r.groupIds(id("group-" + role)))
            .join()
            .securityGroups()
            .getFirst();
    return group.ipPermissions().stream()
        .flatMap(
            rule -> rule.ipRanges().stream().map(range -> rule.fromPort() + " " + range.cidrIp()))
        .toList();
  }
}
