package io.clusterapi.model.admission;

import static io.clusterapi.model.admission.Objects.create;
import static io.clusterapi.model.admission.Objects.refusals;
import static io.clusterapi.model.admission.Objects.update;
import static io.clusterapi.model.admission.Objects.valid;
import static io.clusterapi.model.admission.Objects.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.schema.FieldError;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Admission refuses the values that the provider for AWS does not support. */
class AwsLimitsTest {
  private static final String SECOND = "spec.secondaryControlPlaneLoadBalancer";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "AWSCluster | spec.controlPlaneLoadBalancer.loadBalancerType | alb",
        "AWSCluster | spec.partition | aws-cn",
        "AWSCluster | spec.network.vpc.cidrBlock | 10.0.0.0/26",
        "AWSCluster | spec.network.vpc.ipv6.poolId | pool",
        "AWSCluster | spec.network.securityGroupOverrides | {node: sg-1}",
        "AWSClusterTemplate | spec.template.spec.network.vpc.subnetSchema | PreferPublic",
        "AWSManagedControlPlane | spec.network.vpc.ipamPool | {name: pool}",
        "AWSMachine | spec.networkInterfaces | [eni-1]",
        "AWSMachineTemplate | spec.template.spec.placementGroupPartition | 2"
      })
  void aNewValueIsRefusedAndAStoredOneStays(String kind, String field, String value) {
    assertThat(refusals(with(kind, field, value)))
        .singleElement()
        .asString()
        .startsWith(field + ": Forbidden: ");

    ObjectNode stored = with(create(valid(kind)).object(), field, value);
    assertThat(refusalsOfUpdate(stored, with(stored, "metadata.labels", "{a: b}"))).isEmpty();
  }

  @Test
  void aStoredValueMayBeRemovedButNotChanged() {
    String field = "spec.network.vpc.carrierGatewayId";
    ObjectNode stored = with(create(valid("AWSCluster")).object(), field, "cagw-1");

    assertThat(refusalsOfUpdate(stored, with(stored, field, null))).isEmpty();
    assertThat(refusalsOfUpdate(stored, with(stored, field, "cagw-2")))
        .containsExactly(field + ": Forbidden: not supported: leave it out");
  }

  @Test
  void infrastructureThatOthersManageMayHaveAnyValue() {
    ObjectNode managed =
        with("AWSCluster", "metadata.annotations", "{cluster.x-k8s.io/managed-by: ''}");

    assertThat(
            refusals(
                with(managed, "spec.controlPlaneLoadBalancer", "{loadBalancerType: disabled}")))
        .isEmpty();
  }

  @Test
  void theValuesThatAProviderHasFilledInMayArrive() {
    String network =
        """
        {vpc: {id: vpc-1, cidrBlock: 10.0.0.0/16, ipv6: {cidrBlock: '2001:db8::/56'}, emptyRoutesDefaultVPCSecurityGroup: true},
         subnets: [{id: a, resourceID: subnet-1, cidrBlock: 10.0.0.0/20, zoneType: availability-zone}]}
        """;

    assertThat(refusals(with("AWSCluster", "spec.network", network))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "AWSCluster | spec.network.vpc.secondaryCidrBlocks | [{ipv4CidrBlock: 100.64.0.0/16}]",
        "AWSCluster | spec.network.vpc.emptyRoutesDefaultVPCSecurityGroup | true",
        "AWSCluster | spec.network.vpc.privateDnsHostnameTypeOnLaunch | ip-name",
        "AWSCluster | spec.network.additionalNodeIngressRules | [{description: a, protocol: tcp, fromPort: 1, toPort: 1, natGatewaysIPsSource: true}]",
        "AWSManagedControlPlane | spec.secondaryCidrBlock | 100.64.0.0/16"
      })
  void whatNeedsTheProvidersOwnVpcIsRefusedInAUsers(String kind, String field, String value) {
    ObjectNode declared = with(kind, "spec.network.vpc.id", "vpc-1");
    ObjectNode running =
        with(
            create(with(declared, "spec.network.vpc.cidrBlock", "10.0.0.0/16")).object(),
            "status",
            "{ready: true, conditions: [{type: VpcReady, status: 'True', lastTransitionTime: '2026-01-01T00:00:00Z'}]}");
    ObjectNode edited = with(running, field, value);

    assertThat(refusals(with(declared, field, value))).singleElement().asString().startsWith(field);
    assertThat(refusalsOfUpdate(running, edited)).singleElement().asString().startsWith(field);
    assertThat(refusalsOfUpdate(edited, with(edited, "metadata.labels", "{a: b}"))).isEmpty();
  }

  @Test
  void anExistingLoadBalancerKeepsItsType() {
    ObjectNode stored =
        with(
            create(valid("AWSCluster")).object(),
            "status",
            "{ready: true, networkStatus: {apiServerElb: {loadBalancerType: nlb}}}");

    assertThat(
            refusalsOfUpdate(
                stored, with(stored, "spec.controlPlaneLoadBalancer.loadBalancerType", "classic")))
        .singleElement()
        .asString()
        .contains("cannot change to classic");
  }

  @Test
  void anExistingLoadBalancerKeepsItsSubnets() {
    String field = "spec.controlPlaneLoadBalancer.subnets";
    ObjectNode stored =
        with(
            create(with("AWSCluster", "spec.network.vpc.id", "vpc-1")).object(),
            "status",
            "{ready: true, networkStatus: {apiServerElb: {subnetIds: [subnet-1]}}}");

    assertThat(refusalsOfUpdate(stored, with(stored, field, "[subnet-2, subnet-1]"))).isEmpty();
    assertThat(refusalsOfUpdate(stored, with(stored, field, "[subnet-2]")))
        .singleElement()
        .asString()
        .startsWith(field + ": Forbidden: the load balancer already uses the subnets");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{additionalListeners: [{port: 9345}]} | additionalListeners: Forbidden: needs loadBalancerType nlb",
        "{loadBalancerType: nlb, additionalListeners: [{port: 6443}]} | additionalListeners[6443].port",
        "{loadBalancerType: nlb, additionalListeners: [{port: 1, healthCheck: {port: web}}]} | additionalListeners[1].healthCheck.port"
      })
  void aListenerThatCannotBeMadeIsRefused(String balancer, String error) {
    assertThat(refusals(with(withEndpoint(), "spec.controlPlaneLoadBalancer", balancer)))
        .singleElement()
        .asString()
        .startsWith("spec.controlPlaneLoadBalancer." + error);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{name: internal-api} | name: Forbidden: AWS rejects",
        "{name: b, healthCheckProtocol: SSL} | healthCheckProtocol",
        "{name: b, targetGroupIPType: ipv6} | targetGroupIPType",
        "{name: b, additionalListeners: [{port: 6443}]} | additionalListeners[6443].port",
        "{name: b, ingressRules: [{description: a, protocol: tcp, fromPort: 1, toPort: 1, sourceSecurityGroupRoles: [bastion]}]} | ingressRules[]"
      })
  void aSecondLoadBalancerHasTheLimitsOfTheFirst(String balancer, String error) {
    assertThat(refusals(with(withEndpoint(), SECOND, balancer)))
        .singleElement()
        .asString()
        .startsWith(SECOND + "." + error);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{name: b, subnets: [subnet-2]} | | ",
        "{name: b} | {name: b, subnets: [subnet-2, subnet-3], crossZoneLoadBalancing: true} | ",
        "{name: b} | {name: b, subnets: [subnet-1]} | subnets",
        "{name: b} | {name: c} | name",
        "{name: b} | {name: b, healthCheckProtocol: HTTPS} | healthCheckProtocol",
        " | {name: b} | ",
        " | {name: a} | name: Invalid value"
      })
  void anEditOfTheSecondLoadBalancerIsRefusedUnlessAwsCanFollow(
      String before, String after, String error) {
    ObjectNode stored =
        with(
            create(with(with("AWSCluster", "spec.network.vpc.id", "vpc-1"), SECOND, before))
                .object(),
            "status",
            "{ready: true, networkStatus: {apiServerElb: {name: a, subnetIds: [subnet-1]}, secondaryAPIServerELB: {name: b, subnetIds: [subnet-2]}}}");

    assertThat(refusalsOfUpdate(stored, with(stored, SECOND, after)))
        .hasSize(error == null ? 0 : 1)
        .allMatch(found -> found.startsWith(SECOND + "." + error));
  }

  /** The stored object passes no admission, as one of an earlier release. */
  static List<String> refusalsOfUpdate(ObjectNode stored, ObjectNode object) {
    try {
      update(stored, object);
      return List.of();
    } catch (AdmissionRefused refused) {
      return refused.errors().stream().map(FieldError::answer).toList();
    }
  }

  private static ObjectNode withEndpoint() {
    return with("AWSCluster", "spec.controlPlaneEndpoint", "{host: api.example, port: 6443}");
  }
}
