package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.cloud.AwsReader;
import io.clusterapi.aws.planning.check.AwsCheck;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.provider.check.CloudCheck;
import io.clusterapi.provider.contract.CheckContract;
import io.clusterapi.provider.contract.Surroundings;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AwsCheckTest extends CheckContract<AwsFixture> {
  static final String READS = ".*:(Describe|Get|Simulate).*";

  AwsCheckTest() {
    super(new AwsFixture(), READS);
  }

  @Override
  protected CloudCheck cloudCheck(Surroundings around) {
    // An earlier check has closed its clients.
    fixture.close();
    return of(fixture, around);
  }

  static CloudCheck of(AwsFixture fixture, Surroundings around) {
    return new CloudCheck(
        new AwsCheck(),
        (_, _) ->
            new AwsReader(
                fixture.clients(around.simulator()),
                around.limiter(),
                (_, _) -> Uni.createFrom().item(Set.of())));
  }

  @Test
  void thePolicyOfRelease05LacksTwoRights() {
    withheld.addAll(List.of("ec2:DescribeDhcpOptions", "ec2:ModifyNetworkInterfaceAttribute"));
    assertFailed(check(), "AWSCluster spec.identityRef", "ec2:DescribeDhcpOptions");
    assertFailed(check(), "AWSCluster spec.identityRef", "ec2:ModifyNetworkInterfaceAttribute");
  }

  @Test
  void aMissingRightIsNamed() {
    withheld.add("ec2:CreateNatGateway");
    assertFailed(check(), "AWSCluster spec.identityRef", "ec2:CreateNatGateway");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
AWSMachineTemplate | iamInstanceProfile: lost | spec.template.spec.iamInstanceProfile | profile lost
AWSMachinePool | awsLaunchTemplate: {iamInstanceProfile: lost} | spec.awsLaunchTemplate.iamInstanceProfile | profile lost
AWSMachinePool | mixedInstancesPolicy: {overrides: [{instanceType: q0.huge}]} | spec.mixedInstancesPolicy.overrides | q0.huge
""")
  void aWrongValueIsNamed(String kind, String patch, String field, String words) {
    assertFailed(check(kind, patch), kind + " " + field, words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
AWSCluster | '' | elastic-ip | 1 | AWSCluster spec.network.vpc.availabilityZoneUsageLimit
AWSCluster | bastion: {enabled: true} | L-1216C47A | 6 | MachineDeployment spec.replicas
AWSMachineTemplate | instanceType: g4dn.xlarge | L-DB2E81BA | 8 | MachineDeployment spec.replicas
AWSMachineTemplate | spotMarketOptions: {} | L-34B43A08 | 4 | MachineDeployment spec.replicas
AWSMachinePool | '' | L-1216C47A | 10 | MachinePool spec.replicas
AWSMachinePool | mixedInstancesPolicy: {instancesDistribution: {onDemandPercentageAboveBaseCapacity: 50}} | L-34B43A08 | 2 | MachinePool spec.replicas
""")
  void aQuotaThatLacksOneFails(String kind, String patch, String quota, int needed, String place) {
    limit(quota, needed - 1);
    assertFailed(check(kind, patch), place, "needs " + needed + " more");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
L-1216C47A | 7 | MachineDeployment spec.replicas | only 3 are available
vpc | 1 | AWSCluster spec.network.vpc | only 0 are available
""")
  void anotherClusterUsesUpAQuota(String quota, int most, String place, String words) {
    run(AwsFixture.oneZone(), AwsFixture.template()).create();
    limit(quota, most);
    assertFailed(
        check().stream().filter(one -> !one.subject().equals(Subjects.NAME)).toList(),
        place,
        words);
  }

  @Test
  void theAddressesOfAnApplicationLoadBalancerAreOutsideTheQuota() {
    AWSCluster other = AwsFixture.oneZone();
    other.getSpec().network.vpc.availabilityZoneUsageLimit = 2;

    provisioned(other, AwsFixture.template());
    var ec2 = fixture.clients(cloud.simulator()).ec2(AwsFixture.ACCOUNT);
    String[] publicSubnets =
        ec2.describeNatGateways().join().natGateways().stream()
            .map(gateway -> gateway.subnetId())
            .toArray(String[]::new);
    fixture
        .clients(cloud.simulator())
        .loadBalancing(AwsFixture.ACCOUNT)
        .createLoadBalancer(r -> r.name("shop").type("application").subnets(publicSubnets))
        .join();
    assertThat(ec2.describeAddresses().join().addresses())
        .as("two of NAT gateways, two of the load balancer")
        .hasSize(4);

    limit("elastic-ip", 3);

    assertThat(check()).noneMatch(one -> one.subject().equals(Subjects.QUOTA));
  }

  @Test
  void aQuotaThatJustSufficesPasses() {
    limit("L-1216C47A", 4);
    assertThat(check()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
ec2:DescribeKeyPairs | key-pair
iam:GetInstanceProfile | role
iam:SimulatePrincipalPolicy | rights
servicequotas:GetServiceQuota | quota
""")
  void aQuestionWithoutItsRightIsNotChecked(String right, String subject) {
    withheld.add(right);
    assertUnknown(check(), subject, "Not checked", right, "--features check");
  }

  @Test
  void aControlPlaneNeedsOneServedSubnetOrFiltersForEachFailureDomain() {
    UsersNetwork network = network();
    String first = network.subnet('a');
    String second = network.subnet('b');
    AWSCluster cluster = network.cluster(first, second, network.subnet('c'));
    String field = "AWSMachineTemplate spec.template.spec.subnet.";
    String others = "eu-central-1b, eu-central-1c";

    assertThat(checkSuccessor(List.of(cluster, AwsFiles.templateIn(first)))).isEmpty();
    assertFailed(
        checkSuccessor(List.of(cluster, AwsFiles.templateInZone("*-1a"))).stream()
            .filter(one -> one.subject().equals(Subjects.PLACEMENT))
            .toList(),
        field + "filters",
        others);
    assertThat(checkSuccessor(List.of(cluster, AwsFiles.templateInZone("eu-*"))))
        .noneMatch(one -> one.subject().equals(Subjects.PLACEMENT));

    cluster.getSpec().controlPlaneLoadBalancer.subnets = List.of(first);
    assertThat(checkSuccessor(List.of(cluster, AwsFiles.templateIn(first))))
        .as("only the load balancer's zone takes API servers")
        .isEmpty();
    assertFailed(
        checkSuccessor(List.of(cluster, AwsFiles.templateIn(second))),
        field + "id",
        "load balancer");
  }

  @Test
  void theSubnetOfWorkersMustFitOnlyADeclaredFailureDomain() {
    UsersNetwork network = network();
    String first = network.subnet('a');
    AWSCluster cluster = network.cluster(first, network.subnet('b'));
    assertThat(check(List.of(cluster, AwsFiles.templateIn(first)))).isEmpty();

    domains.add("eu-central-1b");
    assertFailed(
        check(List.of(cluster, AwsFiles.templateIn(first))),
        "AWSMachineTemplate spec.template.spec.subnet.id",
        "eu-central-1b");
  }

  @Test
  void anAdditionalListenerIsComparedWithTheClustersPort() {
    String listener = "controlPlaneLoadBalancer: {additionalListeners: [{port: %d}]}";
    assertThat(check("AWSCluster", listener.formatted(443)))
        .anyMatch(one -> one.found().contains("Kubernetes API already uses this port"));
    assertThat(check("AWSCluster", listener.formatted(6443))).isEmpty();
  }

  private UsersNetwork network() {
    return new UsersNetwork(fixture.clients(cloud.simulator()).ec2(AwsFixture.ACCOUNT));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          instanceType: m9i.xlarge | such as m7i.xlarge, m6i.xlarge
          instanceType: m9g.large | such as m7g.large, m6g.large
          ami: {id: ami-00000bad} | (capa-ami-ubuntu-24.04-v1.35.3-
          imageLookupFormat: 'capa-ami-{{.BaseOS}}-?{{.K8sVersion}}7-*' | versions 1.35.17, 1.35.7
          """)
  void anUnavailableTypeOrImageGetsAlternatives(String patch, String advice) {
    assertThat(check("AWSMachineTemplate", patch))
        .filteredOn(finding -> finding.result() == Finding.Result.FAILED)
        .map(Finding::remedy)
        .singleElement()
        .asString()
        .contains(advice);
  }
}
