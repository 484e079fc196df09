package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec;
import io.clusterapi.model.infrastructure.aws.IngressRule;
import io.clusterapi.model.infrastructure.aws.Instance;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.LedgerEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2AsyncClient;
import software.amazon.awssdk.services.ec2.model.IpPermission;

/** Options of a cluster's network: rules of security groups, tags, the bastion. */
class AwsNetworkOptionsTest extends OnSimulator<AwsFixture> {
  AwsNetworkOptionsTest() {
    super(new AwsFixture());
  }

  @Test
  void rulesAcceptRangesOfBothFamiliesGroupsAndNatGateways() {
    AWSCluster cluster = AwsFixture.oneZone();
    IngressRule web = rule(443);
    web.cidrBlocks = List.of("192.0.2.0/24");
    web.ipv6CidrBlocks = List.of("2001:db8::/32");
    IngressRule hooks = rule(8443);
    hooks.natGatewaysIPsSource = true;
    cluster.getSpec().network.additionalNodeIngressRules = List.of(web, hooks);
    ProviderRun run = run(cluster);
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());

    IpPermission opened = permission(run, "node", 443);
    assertThat(opened.ipRanges()).extracting(r -> r.cidrIp()).containsExactly("192.0.2.0/24");
    assertThat(opened.ipv6Ranges()).extracting(r -> r.cidrIpv6()).containsExactly("2001:db8::/32");
    String nat = run.clusterParts().get("nat-eu-central-1a").attribute("publicIp");
    assertThat(permission(run, "node", 8443).ipRanges())
        .extracting(r -> r.cidrIp())
        .containsExactly(nat + "/32");

    String vpc = run.clusterParts().get("vpc").id();
    String office =
        ec2()
            .createSecurityGroup(r -> r.groupName("office").description("office").vpcId(vpc))
            .join()
            .groupId();
    IngressRule metrics = rule(9100);
    metrics.sourceSecurityGroupIds = List.of(office);
    declare(run, List.of(web, metrics));
    run.until("the rule is there", () -> isOpen(run, 9100));
    assertThat(permission(run, "node", 9100).userIdGroupPairs())
        .extracting(pair -> pair.groupId())
        .containsExactly(office);
    assertThat(isOpen(run, 8443)).as("what is no longer declared").isFalse();
    declare(run, List.of(web));
    run.until("the rule is gone", () -> !isOpen(run, 9100));
    ec2().deleteSecurityGroup(r -> r.groupId(office)).join();
    run.delete();
  }

  /**
   * The cluster's cloud controller manager finds this group by its tag and opens it for Services.
   */
  @Test
  @Tag("ci")
  void rulesThatTheClusterAddsForItsServicesStay() {
    ProviderRun run = run(AwsFixture.oneZone());
    run.create();
    String group = run.clusterParts().get("group-lb").id();
    ec2()
        .authorizeSecurityGroupIngress(r ->
            r.groupId(group)
                .ipPermissions(p ->
                    p.ipProtocol("tcp")
                        .fromPort(80)
                        .toPort(80)
                        .ipRanges(range -> range.cidrIp("0.0.0.0/0"))))
        .join();
    ec2()
        .revokeSecurityGroupIngress(
            r -> r.groupId(group).ipPermissions(permission(run, "lb", 6443)))
        .join();
    run.until(
        "the API is open again",
        () -> permissions(run, "lb").stream().anyMatch(rule -> rule.fromPort() == 6443));
    assertThat(permissions(run, "lb")).extracting(IpPermission::fromPort).contains(80);
    run.delete();
  }

  @Test
  void aSecurityGroupInUseCannotBeReplaced() {
    ProviderRun run = run(AwsFixture.oneZone());
    run.create();
    run.edit(
        run.object(AWSCluster.class, AwsFixture.NAME),
        next -> next.getSpec().network.securityGroupOverrides = Map.of("node", "sg-0123"));
    run.restart();
    run.during(Duration.ofMinutes(1));
    assertThat(isOpen(run, 10250)).as("the kubelets can be reached").isTrue();
    assertThat(run.complaints())
        .anyMatch(text -> text.contains("spec.network.securityGroupOverrides.node"));
    run.edit(
        run.object(AWSCluster.class, AwsFixture.NAME),
        next -> next.getSpec().network.securityGroupOverrides = null);
    run.delete();
  }

  @Test
  void aRuleWhoseSourceGroupIsMissingIsRefused() {
    AWSCluster cluster = AwsFixture.oneZone();
    IngressRule ssh = rule(22);
    ssh.sourceSecurityGroupRoles = List.of("bastion");
    cluster.getSpec().network.additionalNodeIngressRules = List.of(ssh);
    ProviderRun run = run(cluster);
    untilSaid(run, "the cluster has no security group with the role bastion");
    assertThat(run.surroundings().judge().left()).isEmpty();
    run.delete();
  }

  @Test
  void aBastionIsInThePublicSubnetAndReachesTheMachines() {
    ProviderRun run = run(withBastion());
    run.create();

    Instance bastion = run.object(AWSCluster.class, AwsFixture.NAME).getStatus().bastion;
    assertThat(bastion.instanceState).isEqualTo("running");
    assertThat(bastion.publicIp).isNotEmpty();
    assertThat(bastion.subnetId)
        .isEqualTo(run.clusterParts().get("subnet-public-eu-central-1a").id());
    String group = run.clusterParts().get("group-bastion").id();
    assertThat(bastion.securityGroupIds).containsExactly(group);
    for (String role : List.of("controlplane", "node")) {
      assertThat(permission(run, role, 22).userIdGroupPairs())
          .extracting(pair -> pair.groupId())
          .containsExactly(group);
    }
    IpPermission ssh = permission(run, "bastion", 22);
    assertThat(ssh.ipRanges()).extracting(r -> r.cidrIp()).containsExactly("0.0.0.0/0");
    assertThat(ssh.ipv6Ranges()).as("IPv6 ranges in a network without IPv6").isEmpty();
    assertThat(tags(bastion.id))
        .containsEntry("Name", "demo-bastion")
        .containsEntry("sigs.k8s.io/cluster-api-provider-aws/role", "bastion");
    run.until("nothing is wrong", () -> run.complaints().isEmpty());
    run.restart();
    run.delete();
  }

  @Test
  @Tag("ci")
  void aTerminatedBastionIsReplacedAndADisabledOneIsDeleted() {
    ProviderRun run = run(withBastion());
    run.create();
    String first = run.clusterParts().get("bastion").id();
    ec2().terminateInstances(r -> r.instanceIds(first)).join();
    run.until(
        "there is another one",
        () -> {
          var now = run.clusterParts().get("bastion");
          return now.ready() && !now.id().equals(first);
        });
    assertThat(instances(run)).isEqualTo(3);

    run.edit(
        run.object(AWSCluster.class, AwsFixture.NAME),
        next -> next.getSpec().bastion.enabled = false);
    run.restart();
    run.until("the bastion is gone", () -> instances(run) == 2);
    run.until(
        "its group is gone",
        () ->
            run.surroundings().judge().left().stream()
                .map(LedgerEntry::name)
                .noneMatch(name -> name.equals("demo-bastion")));
    run.until(
        "nothing is shown of it",
        () -> run.object(AWSCluster.class, AwsFixture.NAME).getStatus().bastion == null);
    run.delete();
  }

  @Test
  @Tag("ci")
  void aWrongRouteThatALateReadHidesIsReplaced() {
    ProviderRun run = provisioned(AwsFixture.oneZone());
    String table = run.clusterParts().get(PartKinds.routeTable(false, AwsFixture.ZONE)).id();
    String wrong =
        ec2().describeInternetGateways().join().internetGateways().getFirst().internetGatewayId();
    ec2().deleteRoute(r -> r.routeTableId(table).destinationCidrBlock("0.0.0.0/0")).join();
    freezeReads();
    ec2()
        .createRoute(r -> r.routeTableId(table).destinationCidrBlock("0.0.0.0/0").gatewayId(wrong))
        .join();

    thawReadsAfterAnUpdate(run);

    assertThat(
            ec2()
                .describeRouteTables(r -> r.routeTableIds(table))
                .join()
                .routeTables()
                .getFirst()
                .routes())
        .extracting(route -> route.natGatewayId())
        .contains(run.clusterParts().get(PartKinds.nat(AwsFixture.ZONE)).id());
  }

  @Test
  @Tag("ci")
  void aRuleThatALateReadHidesKeepsNoOtherFromBeingAdded() {
    ProviderRun run = provisioned(AwsFixture.oneZone());
    freezeReads();
    declare(run, List.of(rule(443)));
    awaitUpdate(run);

    declare(run, List.of(rule(443), rule(8443)));
    thawReadsAfterAnUpdate(run);

    assertThat(isOpen(run, 8443)).isTrue();
  }

  @Test
  @Tag("ci")
  void aRuleThatALateReadStillShowsKeepsNoOtherFromBeingRevoked() {
    AWSCluster cluster = AwsFixture.oneZone();
    cluster.getSpec().network.additionalNodeIngressRules = List.of(rule(443), rule(8443));
    ProviderRun run = provisioned(cluster);
    freezeReads();
    declare(run, List.of(rule(8443)));
    awaitUpdate(run);

    declare(run, List.of());
    thawReadsAfterAnUpdate(run);

    assertThat(isOpen(run, 8443)).isFalse();
  }

  @Test
  @Tag("ci")
  void anOwnRuleThatWasOverlookedInTheSharedGroupIsRevokedLater() {
    ProviderRun run = provisioned(AwsFixture.oneZone());
    String group = run.clusterParts().get("group-lb").id();
    IpPermission old = permission(run, "lb", 6443).toBuilder().fromPort(80).toPort(80).build();
    ec2().authorizeSecurityGroupIngress(r -> r.groupId(group).ipPermissions(old)).join();

    run.during(Duration.ofMinutes(2));

    assertThat(permissions(run, "lb")).extracting(IpPermission::fromPort).containsExactly(6443);
  }

  @Test
  @Tag("ci")
  void aRuleThatLeavesBeforeReadsShowItIsRevoked() {
    ProviderRun run = provisioned(AwsFixture.oneZone());
    freezeReads();
    declare(run, List.of(rule(443)));
    awaitUpdate(run);

    declare(run, List.of());
    run.tick();
    faults();
    run.until("the update has ended", () -> run.snapshot().operations().isEmpty());

    assertThat(isOpen(run, 443)).isFalse();
  }

  private void freezeReads() {
    cloud.simulator().faults().show(Instant.now());
  }

  private void thawReadsAfterAnUpdate(ProviderRun run) {
    awaitUpdate(run);
    faults();
  }

  private static void awaitUpdate(ProviderRun run) {
    int before = operationsBegun(run);
    run.until(
        "an update has ended",
        () -> operationsBegun(run) > before && run.snapshot().operations().isEmpty());
  }

  private static int operationsBegun(ProviderRun run) {
    return run.clusterParts().values().stream().mapToInt(part -> part.serial()).sum();
  }

  private static long instances(ProviderRun run) {
    return run.surroundings().judge().left().stream()
        .filter(entry -> entry.type().equals("instance"))
        .count();
  }

  private static AWSCluster withBastion() {
    AWSCluster cluster = AwsFixture.oneZone();
    cluster.getSpec().bastion = new AWSClusterSpec.Bastion();
    cluster.getSpec().bastion.enabled = true;
    cluster.getSpec().bastion.allowedCIDRBlocks = List.of("0.0.0.0/0", "::/0");
    return cluster;
  }

  private static void declare(ProviderRun run, List<IngressRule> rules) {
    run.edit(
        run.object(AWSCluster.class, AwsFixture.NAME),
        next -> next.getSpec().network.additionalNodeIngressRules = rules);
    run.restart();
  }

  private boolean isOpen(ProviderRun run, int port) {
    return permissions(run, "node").stream()
        .anyMatch(rule -> Integer.valueOf(port).equals(rule.fromPort()));
  }

  private static IngressRule rule(long port) {
    IngressRule rule = new IngressRule();
    rule.description = "port " + port;
    rule.protocol = "tcp";
    rule.fromPort = port;
    rule.toPort = port;
    return rule;
  }

  private ProviderRun run(AWSCluster cluster) {
    return ProviderRun.of(fixture, cloud, List.of(cluster, AwsFixture.template()));
  }

  private IpPermission permission(ProviderRun run, String role, int port) {
    return permissions(run, role).stream()
        .filter(rule -> Integer.valueOf(port).equals(rule.fromPort()))
        .findFirst()
        .orElseThrow();
  }

  private List<IpPermission> permissions(ProviderRun run, String role) {
    String group = run.clusterParts().get("group-" + role).id();
    return ec2()
        .describeSecurityGroups(r -> r.groupIds(group))
        .join()
        .securityGroups()
        .getFirst()
        .ipPermissions();
  }

  private Map<String, String> tags(String id) {
    Map<String, String> tags = new HashMap<>();
    ec2()
        .describeTags(r -> r.filters(f -> f.name("resource-id").values(id)))
        .join()
        .tags()
        .forEach(tag -> tags.put(tag.key(), tag.value()));
    return tags;
  }

  private Ec2AsyncClient ec2() {
    return fixture.clients(cloud.simulator()).ec2(AwsFixture.ACCOUNT);
  }
}
