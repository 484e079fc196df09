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
        .contains("cannot become classic");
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
        .startsWith(field + ": Forbidden: the load balancer is in");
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
    assertThat(refusals(with("AWSCluster", "spec.controlPlaneLoadBalancer", balancer)))
        .singleElement()
        .asString()
        .startsWith("spec.controlPlaneLoadBalancer." + error);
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
}
