package io.clusterapi.aws.cloud.network;

import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.driver.PartTry;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A resource in a VPC, whoever has created it.
 *
 * @param links identifiers of the subnets and security groups that it uses. For a target group, its
 *     load balancers
 * @param description of a network interface, or the name of a security group; otherwise empty
 */
record NetworkResource(
    Type type, String id, Map<String, String> tags, List<String> links, String description) {
  private static final String SERVICE = "kubernetes.io/service-name";

  /** The kinds, in the order in which they can be deleted. */
  enum Type {
    CLASSIC_BALANCER(
        PartKinds.CLASSIC_LOAD_BALANCER,
        "load balancer",
        "elb delete-load-balancer --load-balancer-name"),
    BALANCER(
        PartKinds.LOAD_BALANCER, "load balancer", "elbv2 delete-load-balancer --load-balancer-arn"),
    TARGET_GROUP(
        PartKinds.TARGET_GROUP, "target group", "elbv2 delete-target-group --target-group-arn"),
    INSTANCE(PartKinds.INSTANCE, "instance", "ec2 terminate-instances --instance-ids"),
    INTERFACE(
        "aws/network-interface",
        "network interface",
        "ec2 delete-network-interface --network-interface-id"),
    SECURITY_GROUP(
        PartKinds.SECURITY_GROUP, "security group", "ec2 delete-security-group --group-id"),
    SUBNET(PartKinds.SUBNET, "subnet", "ec2 delete-subnet --subnet-id");

    final String kind;
    final String noun;
    final String command;

    Type(String kind, String noun, String command) {
      this.kind = kind;
      this.noun = noun;
      this.command = command;
    }
  }

  /** The tag that Kubernetes' controllers give to the resources of the part's cluster. */
  static String clusterTag(PartTry attempt) {
    return new AwsTags(attempt.owner().cluster(), attempt.owner().mark(), null)
        .kubernetesCluster()
        .keySet()
        .iterator()
        .next();
  }

  boolean isBalancer() {
    return type == Type.CLASSIC_BALANCER || type == Type.BALANCER;
  }

  boolean hasTagOf(PartTry attempt) {
    return "owned".equals(tags.get(clusterTag(attempt)));
  }

  /** Whether a provider has created it as a part. */
  boolean isPart() {
    return tags.containsKey(AwsTags.OWNER_UID);
  }

  /** As {@code NAMESPACE/NAME}. */
  Optional<String> service() {
    return Optional.ofNullable(tags.get(SERVICE));
  }
}
