package io.clusterapi.simulator.aws.call;

import java.util.Arrays;
import java.util.Optional;

/** The kinds of AWS resources, with the words AWS refuses with when one is not there. */
public enum ResourceType {
  VPC("vpc", "vpc-", "InvalidVpcID.NotFound", "The vpc ID '%s' does not exist"),
  SUBNET("subnet", "subnet-", "InvalidSubnetID.NotFound", "The subnet ID '%s' does not exist"),
  DHCP_OPTIONS(
      "dhcp-options",
      "dopt-",
      "InvalidDhcpOptionID.NotFound",
      "The dhcpOption ID '%s' does not exist"),
  INTERNET_GATEWAY(
      "internet-gateway",
      "igw-",
      "InvalidInternetGatewayID.NotFound",
      "The internetGateway ID '%s' does not exist"),
  EGRESS_GATEWAY(
      "egress-only-internet-gateway",
      "eigw-",
      "InvalidGatewayID.NotFound",
      "The eigw ID '%s' does not exist"),
  ELASTIC_IP(
      "elastic-ip",
      "eipalloc-",
      "InvalidAllocationID.NotFound",
      "The allocation ID '%s' does not exist"),
  NAT_GATEWAY("natgateway", "nat-", "NatGatewayNotFound", "NatGateway %s was not found"),
  ROUTE_TABLE(
      "route-table",
      "rtb-",
      "InvalidRouteTableID.NotFound",
      "The routeTable ID '%s' does not exist"),
  SECURITY_GROUP(
      "security-group", "sg-", "InvalidGroup.NotFound", "The security group '%s' does not exist"),
  INSTANCE("instance", "i-", "InvalidInstanceID.NotFound", "The instance ID '%s' does not exist"),
  NETWORK_INTERFACE(
      "network-interface",
      "eni-",
      "InvalidNetworkInterfaceID.NotFound",
      "The networkInterface ID '%s' does not exist"),
  VOLUME("volume", "vol-", "InvalidVolume.NotFound", "The volume '%s' does not exist."),
  KEY_PAIR("key-pair", "key-", "InvalidKeyPair.NotFound", "The key pair '%s' does not exist"),
  PLACEMENT_GROUP(
      "placement-group",
      "pg-",
      "InvalidPlacementGroup.Unknown",
      "The Placement Group '%s' is unknown."),
  HOST("dedicated-host", "h-", "InvalidHostID.NotFound", "The host ID '%s' does not exist"),
  CAPACITY_RESERVATION(
      "capacity-reservation",
      "cr-",
      "InvalidCapacityReservationId.NotFound",
      "The capacity reservation ID '%s' does not exist"),
  LAUNCH_TEMPLATE(
      "launch-template",
      "lt-",
      "InvalidLaunchTemplateId.NotFound",
      "The specified launch template, with template ID %s, does not exist."),
  SCALING_GROUP(
      "auto-scaling-group",
      "",
      "ValidationError",
      "AutoScalingGroup name not found - AutoScalingGroup '%s' not found"),
  LOAD_BALANCER("load-balancer", "", "LoadBalancerNotFound", "Load balancer '%s' not found"),
  CLASSIC_LOAD_BALANCER(
      "classic-load-balancer",
      "",
      "LoadBalancerNotFound",
      "There is no ACTIVE Load Balancer named '%s'"),
  TARGET_GROUP("target-group", "", "TargetGroupNotFound", "Target groups '%s' not found"),
  LISTENER("listener", "", "ListenerNotFound", "Listener '%s' not found"),
  BUCKET("bucket", "", "NoSuchBucket", "The bucket %s does not exist"),
  OBJECT("object", "", "NoSuchKey", "The key %s does not exist"),
  EKS_CLUSTER("eks-cluster", "", "ResourceNotFoundException", "No cluster found for name: %s."),
  EKS_UPDATE("eks-update", "", "ResourceNotFoundException", "No update found for ID: %s"),
  EKS_ADDON("eks-addon", "", "ResourceNotFoundException", "No addon found: %s"),
  EKS_ACCESS_ENTRY(
      "eks-access-entry", "", "ResourceNotFoundException", "No access entry found: %s"),
  EKS_IDENTITY_PROVIDER(
      "eks-identity-provider",
      "",
      "ResourceNotFoundException",
      "No identity provider config found: %s"),
  EKS_POD_IDENTITY("eks-pod-identity", "", "ResourceNotFoundException", "No association found: %s"),
  EKS_NODE_GROUP(
      "eks-node-group", "", "ResourceNotFoundException", "No node group found for name: %s."),
  EKS_FARGATE_PROFILE(
      "eks-fargate-profile",
      "",
      "ResourceNotFoundException",
      "No Fargate Profile found with name: %s."),
  IAM_ROLE("iam-role", "", "NoSuchEntity", "The role with name %s cannot be found."),
  OIDC_PROVIDER("oidc-provider", "", "NoSuchEntity", "OpenIDConnect Provider not found for arn %s"),
  PARAMETER("parameter", "", "ParameterNotFound", "Parameter %s not found."),
  SECRET(
      "secret",
      "",
      "ResourceNotFoundException",
      "Secrets Manager can't find the specified secret.");

  private final String type;
  private final String prefix;
  private final String notFoundCode;
  private final String notFoundMessage;

  ResourceType(String type, String prefix, String notFoundCode, String notFoundMessage) {
    this.type = type;
    this.prefix = prefix;
    this.notFoundCode = notFoundCode;
    this.notFoundMessage = notFoundMessage;
  }

  /** Its name in tag specifications and in the ledger. */
  public String type() {
    return type;
  }

  public String prefix() {
    return prefix;
  }

  public AwsError notFound(String id) {
    return new AwsError(
        type.startsWith("eks-") || this == OIDC_PROVIDER || this == IAM_ROLE ? 404 : 400,
        notFoundCode,
        String.format(notFoundMessage, id));
  }

  /** The EC2 type an id belongs to, told by its prefix. */
  public static Optional<ResourceType> ofId(String id) {
    return Arrays.stream(values())
        .filter(type -> !type.prefix.isEmpty() && id.startsWith(type.prefix))
        .findFirst();
  }
}
