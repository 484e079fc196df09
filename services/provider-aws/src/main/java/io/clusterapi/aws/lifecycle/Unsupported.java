package io.clusterapi.aws.lifecycle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.aws.planning.ClusterParts;
import io.clusterapi.aws.planning.EksNetwork;
import io.clusterapi.aws.planning.ExistingNetwork;
import io.clusterapi.aws.planning.LoadBalancerType;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.SecurityRules;
import io.clusterapi.aws.planning.SubnetLayout;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.model.infrastructure.aws.IngressRule;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.clusterapi.model.infrastructure.aws.NetworkSpec.VPCSpec;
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
import java.util.TreeMap;

/**
 * Refuses unsupported fields before anything is made: a cluster that lacks a declared property is
 * worse than none. Admission has the rules that need only the object. Those here need its parts.
 */
final class Unsupported {
  private static final String REASON = "NotSupported";

  private Unsupported() {}

  static Optional<String> in(AWSMachine machine) {
    return AWSMachineLimits.find(Mapper.valueToTree(machine.getSpec())).stream()
        .findFirst()
        .map(UnsupportedValue::message);
  }

  static Optional<Refusal> in(AWSCluster cluster, Parts parts) {
    AWSClusterSpec spec = Objects.requireNonNullElseGet(cluster.getSpec(), AWSClusterSpec::new);
    ObjectNode tree = Mapper.valueToTree(spec);
    SubnetLayout.podRange(cluster).ifPresent(range -> tree.put("secondaryCidrBlock", range));
    boolean made = spec.network != null && !ExistingNetwork.isUsed(cluster, parts);
    return AWSClusterLimits.find(tree, cluster instanceof EksNetwork, made).stream()
        .findFirst()
        .flatMap(value -> refuse(condition(value.field()), value.message()))
        .or(() -> otherBalancer(cluster, parts))
        .or(() -> exchanged(cluster, parts))
        .or(() -> made ? tooSmall(cluster, parts) : Optional.empty())
        .or(
            () ->
                ExistingNetwork.isUsed(cluster, parts)
                    ? existing(cluster, parts)
                    : Optional.empty())
        .or(() -> UnsupportedIpv6.in(cluster, parts));
  }

  /** The condition that shows the refusal of a field. */
  private static String condition(String field) {
    if (field.contains("SecurityGroupRoles") || field.contains("securityGroupOverrides")) {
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
        .flatMap(
            made ->
                refuse(
                    AwsConditions.LOAD_BALANCER,
                    ("spec.controlPlaneLoadBalancer.loadBalancerType: the load balancer exists and cannot"
                            + " become %s: restore the declared value")
                        .formatted(type)));
  }

  /** Only AWS knows how many zones the region has. */
  private static Optional<Refusal> tooSmall(AWSCluster cluster, Parts parts) {
    return parts.ready(PartKinds.KEY_ZONES).isPresent()
            && parts.ofKind(PartKinds.SUBNET).findAny().isEmpty()
            && new SubnetLayout(cluster, "", parts).subnets().isEmpty()
        ? refuse(
            AwsConditions.SUBNETS,
            "spec.network.vpc.cidrBlock: %s is too small for the default subnets of so many zones: declare spec.network.subnets"
                .formatted(ClusterParts.vpcCidr(cluster)))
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
          "spec.network.subnets: wanted the subnets of the existing VPC %s to use, found none"
              .formatted(network.vpc.id));
    }
    if (!SubnetLayout.secondaryRanges(cluster).isEmpty()) {
      return refuse(
          AwsConditions.VPC,
          "spec.%s: the existing VPC %s is not changed: add the range yourself, and leave the field out"
              .formatted(
                  SubnetLayout.podRange(cluster).isPresent()
                      ? "secondaryCidrBlock"
                      : "network.vpc.secondaryCidrBlocks",
                  network.vpc.id));
    }
    return changed(network.vpc).or(() -> natSources(spec));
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
            ("spec.network.securityGroupOverrides.%s: the machines use %s, which cannot change: restore"
                    + " the declared value")
                .formatted(role, used.id()));
      }
    }
    return Optional.empty();
  }

  /** Refuses fields that would change an existing network. */
  private static Optional<Refusal> changed(VPCSpec vpc) {
    String field =
        Boolean.TRUE.equals(vpc.emptyRoutesDefaultVPCSecurityGroup)
            ? "emptyRoutesDefaultVPCSecurityGroup"
            : vpc.privateDnsHostnameTypeOnLaunch != null ? "privateDnsHostnameTypeOnLaunch" : null;
    return field == null
        ? Optional.empty()
        : refuse(
            AwsConditions.VPC,
            "spec.network.vpc.%s: the existing VPC %s is not changed: leave it out"
                .formatted(field, vpc.id));
  }

  private static Optional<Refusal> natSources(AWSClusterSpec spec) {
    return declaredRules(spec).entrySet().stream()
        .filter(
            rules ->
                rules.getValue().stream()
                    .anyMatch(rule -> Boolean.TRUE.equals(rule.natGatewaysIPsSource)))
        .findFirst()
        .flatMap(
            rules ->
                refuse(
                    AwsConditions.SECURITY_GROUPS,
                    "%s[].natGatewaysIPsSource: the NAT gateways of an existing network are not known:"
                            .formatted(rules.getKey())
                        + " name their addresses in cidrBlocks"));
  }

  private static Map<String, List<IngressRule>> declaredRules(AWSClusterSpec spec) {
    Map<String, List<IngressRule>> all = new TreeMap<>();
    if (spec.controlPlaneLoadBalancer != null) {
      put(
          all,
          "spec.controlPlaneLoadBalancer.ingressRules",
          spec.controlPlaneLoadBalancer.ingressRules);
    }
    if (spec.network != null) {
      put(
          all,
          "spec.network.additionalControlPlaneIngressRules",
          spec.network.additionalControlPlaneIngressRules);
      put(all, "spec.network.additionalNodeIngressRules", spec.network.additionalNodeIngressRules);
    }
    return all;
  }

  private static void put(
      Map<String, List<IngressRule>> all, String path, List<IngressRule> rules) {
    if (rules != null) {
      all.put(path, rules);
    }
  }

  static Optional<Refusal> refuse(String condition, String message) {
    return Optional.of(new Refusal(condition, REASON, message));
  }
}
