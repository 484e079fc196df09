package io.clusterapi.aws.lifecycle;

import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.ExistingNetwork;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.part.PartState;
import java.util.List;

/** A step of building a cluster's network, with its condition and the kinds of parts it makes. */
enum ClusterStep {
  VPC(
      AwsConditions.VPC,
      "VpcCreationStarted",
      "VpcReconciliationFailed",
      "the VPC",
      PartKinds.FREE_NAME,
      EksKinds.FREE_NAME,
      PartKinds.VPC),
  SUBNETS(
      AwsConditions.SUBNETS,
      "Provisioning",
      "SubnetsReconciliationFailed",
      "subnets",
      PartKinds.ZONES,
      PartKinds.VPC_RANGE,
      PartKinds.SUBNET),
  INTERNET_GATEWAY(
      AwsConditions.INTERNET_GATEWAY,
      "Provisioning",
      "InternetGatewayFailed",
      "the internet gateway",
      PartKinds.INTERNET_GATEWAY),
  EGRESS_GATEWAY(
      AwsConditions.EGRESS_GATEWAY,
      "Provisioning",
      "EgressOnlyInternetGatewayFailed",
      "the egress-only internet gateway",
      PartKinds.EGRESS_GATEWAY),
  NAT_GATEWAYS(
      AwsConditions.NAT_GATEWAYS,
      "NatGatewaysCreationStarted",
      "NatGatewaysReconciliationFailed",
      "NAT gateways",
      PartKinds.ELASTIC_IP,
      PartKinds.NAT_GATEWAY),
  ROUTE_TABLES(
      AwsConditions.ROUTE_TABLES,
      "Provisioning",
      "RouteTableReconciliationFailed",
      "route tables",
      PartKinds.ROUTE_TABLE),
  SECURITY_GROUPS(
      AwsConditions.SECURITY_GROUPS,
      "Provisioning",
      "SecurityGroupReconciliationFailed",
      "security groups",
      PartKinds.SECURITY_GROUP,
      PartKinds.SECURITY_GROUP_RULES),
  LOAD_BALANCER(
      AwsConditions.LOAD_BALANCER,
      "WaitForDNSName",
      "LoadBalancerFailed",
      "the load balancer of the API server",
      PartKinds.LOAD_BALANCER,
      PartKinds.CLASSIC_LOAD_BALANCER,
      PartKinds.BALANCER_SUBNET,
      PartKinds.TARGET_GROUP,
      PartKinds.LISTENER,
      PartKinds.DNS),
  BASTION(
      AwsConditions.BASTION,
      "Provisioning",
      "BastionCreationFailed",
      "the bastion",
      PartKinds.IMAGE,
      PartKinds.INSTANCE),
  BUCKET(
      AwsConditions.BUCKET,
      "Provisioning",
      "S3BucketCreationFailed",
      "the S3 bucket",
      PartKinds.BUCKET_SURVEY,
      PartKinds.BUCKET);

  final String condition;

  /** The condition's reason while the step is under way. */
  final String underWay;

  /** The condition's reason when AWS refuses something. */
  final String failed;

  /** The object of "waiting for ..." in the message. */
  final String awaited;

  final List<String> kinds;

  ClusterStep(String condition, String underWay, String failed, String awaited, String... kinds) {
    this.condition = condition;
    this.underWay = underWay;
    this.failed = failed;
    this.awaited = awaited;
    this.kinds = List.of(kinds);
  }

  boolean covers(PartState part) {
    return part.key().startsWith(ExistingNetwork.ADDED)
        ? this == SUBNETS
        : kinds.contains(part.kind());
  }

  /** Whether the step concerns things that the owner of an existing network provides. */
  boolean ofNetworkOwner() {
    return this == INTERNET_GATEWAY
        || this == EGRESS_GATEWAY
        || this == NAT_GATEWAYS
        || this == ROUTE_TABLES;
  }
}
