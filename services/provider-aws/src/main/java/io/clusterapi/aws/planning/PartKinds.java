package io.clusterapi.aws.planning;

import io.clusterapi.model.infrastructure.aws.Cidr;

/** The kinds of parts on AWS, and the keys of those parts that a cluster has once. */
public final class PartKinds {
  /** The check that no other load balancer has the cluster's name. */
  public static final String FREE_NAME = "free-name";

  public static final String ZONES = "aws/zones";
  public static final String VPC = "aws/vpc";
  public static final String VPC_RANGE = "aws/vpc-range";
  public static final String SUBNET = "aws/subnet";
  public static final String INTERNET_GATEWAY = "aws/internet-gateway";
  public static final String EGRESS_GATEWAY = "aws/egress-only-gateway";
  public static final String ELASTIC_IP = "aws/elastic-ip";
  public static final String NAT_GATEWAY = "aws/nat-gateway";
  public static final String ROUTE_TABLE = "aws/route-table";
  public static final String SECURITY_GROUP = "aws/security-group";
  public static final String SECURITY_GROUP_RULES = "aws/security-group-rules";
  public static final String SERVICES = "aws/services";
  public static final String LOAD_BALANCER = "aws/load-balancer";
  public static final String BALANCER_SUBNET = "aws/balancer-subnet";
  public static final String CLASSIC_LOAD_BALANCER = "aws/classic-load-balancer";
  public static final String TARGET_GROUP = "aws/target-group";
  public static final String LISTENER = "aws/listener";
  public static final String DNS = "aws/dns";
  public static final String IMAGE = "aws/image";
  public static final String USER_DATA = "aws/user-data";
  public static final String BUCKET_SURVEY = "aws/bucket-survey";
  public static final String BUCKET = "aws/bucket";
  public static final String IGNITION_OBJECT = "aws/ignition-object";
  public static final String INSTANCE = "aws/instance";
  public static final String TARGET = "aws/target";
  public static final String CLASSIC_TARGET = "aws/classic-target";

  public static final String SUBNET_SEARCH = "aws/subnet-search";
  public static final String LAUNCH_TEMPLATE = "aws/launch-template";
  public static final String SCALING_GROUP = "aws/auto-scaling-group";

  public static final String KEY_ZONES = "zones";
  public static final String KEY_VPC = "vpc";
  public static final String KEY_GATEWAY = "internet-gateway";
  public static final String KEY_EGRESS_GATEWAY = "egress-only-gateway";
  public static final String KEY_SERVICES = "services";
  public static final String KEY_LOAD_BALANCER = "load-balancer";
  public static final String KEY_TARGET_GROUP = "target-group";
  public static final String KEY_LISTENER = "listener";
  public static final String KEY_DNS = "load-balancer-dns";

  /** Key of the image of a machine or of the bastion. */
  public static final String KEY_IMAGE = "image";

  public static final String KEY_USER_DATA = "user-data";
  public static final String KEY_IGNITION = "ignition";
  public static final String KEY_INSTANCE = "instance";
  public static final String KEY_TARGET = "target";
  public static final String KEY_BASTION = "bastion";

  public static final String KEY_LAUNCH_TEMPLATE = "launch-template";
  public static final String KEY_SCALING_GROUP = "auto-scaling-group";

  private PartKinds() {}

  public static String subnet(boolean isPublic, String zone) {
    return (isPublic ? "subnet-public-" : "subnet-private-") + zone;
  }

  public static String routeTable(boolean isPublic, String zone) {
    return (isPublic ? "routes-public-" : "routes-private-") + zone;
  }

  static String range(Cidr range) {
    return "range-" + range.toString().replace('/', '-');
  }

  public static String address(String zone) {
    return "address-" + zone;
  }

  public static String nat(String zone) {
    return "nat-" + zone;
  }

  public static String group(String role) {
    return "group-" + role;
  }

  public static String rules(String role) {
    return "rules-" + role;
  }
}
