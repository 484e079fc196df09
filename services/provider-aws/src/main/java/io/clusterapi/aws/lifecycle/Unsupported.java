package io.clusterapi.aws.lifecycle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.aws.planning.Balancer;
import io.clusterapi.aws.planning.ClusterParts;
import io.clusterapi.aws.planning.EksNetwork;
import io.clusterapi.aws.planning.ExistingNetwork;
import io.clusterapi.aws.planning.LoadBalancerType;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.SecurityRules;
import io.clusterapi.aws.planning.SubnetLayout;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.clusterapi.model.infrastructure.aws.descriptor.AWSClusterLimits;
import io.clusterapi.model.infrastructure.aws.descriptor.AWSMachineLimits;
import io.clusterapi.model.infrastructure.aws.descriptor.UnsupportedValue;
import io.clusterapi.provider.lifecycle.InfraClusterController.Refusal;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Refuses unsupported fields before anything is made: a cluster that lacks a declared property is
 * worse than none. Admission has the rules that need only the object. Those here need its parts.
 */
final class Unsupported {
  private static final String REASON = "NotSupported";

  private Unsupported() {}

  static Optional<Diagnosis> in(AWSMachine machine) {
    return AWSMachineLimits.find(Mapper.valueToTree(machine.getSpec())).stream()
        .findFirst()
        .map(UnsupportedValue::diagnosis);
  }

  static Optional<Refusal> in(AWSCluster cluster, Parts parts) {
    AWSClusterSpec spec = Objects.requireNonNullElseGet(cluster.getSpec(), AWSClusterSpec::new);
    ObjectNode tree = Mapper.valueToTree(spec);
    SubnetLayout.podRange(cluster).ifPresent(range -> tree.put("secondaryCidrBlock", range));
    boolean made = spec.network != null && !ExistingNetwork.isUsed(cluster, parts);
    return first(AWSClusterLimits.find(tree, cluster instanceof EksNetwork, made))
        .or(() -> otherBalancer(cluster, parts))
        .or(() -> exchanged(cluster, parts))
        .or(() -> made ? tooSmall(cluster, parts) : Optional.empty())
        .or(() ->
            ExistingNetwork.isUsed(cluster, parts)
                ? existing(cluster, parts).or(() -> first(AWSClusterLimits.findInExistingVpc(tree)))
                : Optional.empty())
        .or(() -> UnsupportedIpv6.in(cluster, parts));
  }

  private static Optional<Refusal> first(List<UnsupportedValue> found) {
    return found.stream()
        .findFirst()
        .flatMap(value -> refuse(condition(value.field()), value.diagnosis()));
  }

  /** The condition that shows the refusal of a field. */
  private static String condition(String field) {
    if (field.matches(".*(SecurityGroupRoles|securityGroupOverrides|natGatewaysIPsSource)")) {
      return AwsConditions.SECURITY_GROUPS;
    }
    if (field.contains("LoadBalancer")) {
      return AwsConditions.LOAD_BALANCER;
    }
    return field.startsWith("network.subnets") ? AwsConditions.SUBNETS : AwsConditions.VPC;
  }

  private static Optional<Refusal> otherBalancer(AWSCluster cluster, Parts parts) {
    String type = LoadBalancerType.of(cluster);
    String kind =
        type.equals(LoadBalancerType.CLASSIC)
            ? PartKinds.CLASSIC_LOAD_BALANCER
            : PartKinds.LOAD_BALANCER;
    return parts
        .part(PartKinds.KEY_LOAD_BALANCER)
        .filter(made -> !made.kind().equals(kind))
        .flatMap(_ ->
            refuse(
                AwsConditions.LOAD_BALANCER,
                Diagnosis.at(
                        "spec.controlPlaneLoadBalancer.loadBalancerType",
                        "the type of the existing load balancer cannot change to %s"
                            .formatted(type))
                    .fix("restore the previous value")));
  }

  /**
   * Two parts of one name would be one load balancer, and the removal of the second would delete
   * the endpoint. The default name comes from the Cluster, which admission does not see.
   */
  static Optional<Refusal> sameBalancerName(AWSCluster object, String cluster, Parts parts) {
    if (!Balancer.of(object).contains(Balancer.SECONDARY)) {
      return Optional.empty();
    }
    String name = Balancer.SECONDARY.nameIn(object, cluster);
    String made =
        parts.part(PartKinds.KEY_LOAD_BALANCER).map(part -> part.attribute("name")).orElse("");
    return name.equalsIgnoreCase(made)
            || name.equalsIgnoreCase(Balancer.PRIMARY.nameIn(object, cluster))
        ? refuse(
            AwsConditions.LOAD_BALANCER,
            Diagnosis.at(
                    "%s.name".formatted(Balancer.SECONDARY.field()),
                    "the primary load balancer already has the name %s".formatted(name))
                .fix("remove the secondary load balancer, and add it with another name"))
        : Optional.empty();
  }

  /** Admission does not see the Cluster's {@code apiServerPort}. */
  static Optional<Refusal> listenerAtApiPort(AWSCluster object, int apiPort) {
    int port = LoadBalancerType.port(object, apiPort);
    return Balancer.of(object).stream()
        .filter(which -> which.listeners(object).stream().anyMatch(one -> one.port == port))
        .findFirst()
        .flatMap(which ->
            refuse(
                AwsConditions.LOAD_BALANCER,
                Diagnosis.at(
                        "%s.additionalListeners[%d].port".formatted(which.field(), port),
                        "the Kubernetes API already uses this port")
                    .fix("choose another")));
  }

  /** Only AWS knows how many zones the region has. */
  private static Optional<Refusal> tooSmall(AWSCluster cluster, Parts parts) {
    return parts.ready(PartKinds.KEY_ZONES).isPresent()
            && parts.ofKind(PartKinds.SUBNET).findAny().isEmpty()
            && new SubnetLayout(cluster, "", parts).subnets().isEmpty()
        ? refuse(
            AwsConditions.SUBNETS,
            Diagnosis.at(
                    "spec.network.vpc.cidrBlock",
                    "the range %s is too small to split into the default subnets for all of the cluster's zones"
                        .formatted(ClusterParts.vpcCidr(cluster)))
                .fix("declare spec.network.subnets"))
        : Optional.empty();
  }

  /**
   * The spec names a VPC that the provider has made too, so only the parts tell an existing one.
   */
  private static Optional<Refusal> existing(AWSCluster cluster, Parts parts) {
    AWSClusterSpec spec = cluster.getSpec();
    NetworkSpec network = spec.network;
    if (network == null || network.vpc == null) {
      return Optional.empty();
    }
    if (parts.parts().isEmpty() && (network.subnets == null || network.subnets.isEmpty())) {
      return refuse(
          AwsConditions.SUBNETS,
          Diagnosis.at(
              "spec.network.subnets",
              ("the cluster uses the existing VPC %s, but lists no subnets: list the subnets that the"
                      + " cluster should use")
                  .formatted(network.vpc.id)));
    }
    return Optional.empty();
  }

  /**
   * Refuses to replace a security group in use. Machines keep the groups they were made with, so
   * the provider would remove the rules of a group in use, or treat a user's group as its own.
   */
  private static Optional<Refusal> exchanged(AWSCluster cluster, Parts parts) {
    NetworkSpec network = cluster.getSpec().network;
    Map<String, String> declared =
        network == null || network.securityGroupOverrides == null
            ? Map.of()
            : network.securityGroupOverrides;
    for (String role : SecurityRules.roles(cluster)) {
      PartState used = parts.part(PartKinds.group(role)).orElse(null);
      if (used == null || used.id() == null) {
        continue;
      }
      String wanted = declared.get(role);
      boolean same = used.adopted() ? used.id().equals(wanted) : wanted == null;
      if (!same) {
        return refuse(
            AwsConditions.SECURITY_GROUPS,
            Diagnosis.at(
                    "spec.network.securityGroupOverrides.%s".formatted(role),
                    "the machines already use security group %s, and the provider cannot switch them to another group"
                        .formatted(used.id()))
                .fix("restore the previous value"));
      }
    }
    return Optional.empty();
  }

  static Optional<Refusal> refuse(String condition, Diagnosis diagnosis) {
    return Optional.of(new Refusal(condition, REASON, diagnosis));
  }
}
