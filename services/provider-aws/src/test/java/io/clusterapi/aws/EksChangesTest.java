package io.clusterapi.aws;

import io.clusterapi.model.Kind;
import io.clusterapi.provider.contract.ChangesContract;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Each accepted edit of a kind of EKS has its effect. */
@Tag("ci")
class EksChangesTest extends ChangesContract {
  EksChangesTest() {
    super(new EksOptionalFieldsTest(), new NodeGroupOptionalFieldsTest());
  }

  /** Network, bastion and launch template have the drivers of an AWSCluster and its pools. */
  @Override
  protected List<String> applied() {
    return Stream.concat(
            new AwsChangesTest().applied().stream(),
            Stream.of(
                "aws/eks-access-entry declared.accessPolicies",
                "aws/eks-access-entry declared.kubernetesGroups",
                "aws/eks-access-entry declared.username",
                "aws/eks-access-entry tags",
                "aws/eks-addon declared",
                "aws/eks-addon tags",
                // The part aws/eks-settings has the same settings, and applies them.
                "aws/eks-cluster settings",
                "aws/eks-cluster tags",
                "aws/eks-fargate-profile tags",
                "aws/eks-identity-provider declared.tags",
                "aws/eks-identity-provider tags",
                "aws/eks-kubeconfig program",
                "aws/eks-node-group config",
                "aws/eks-node-group release",
                "aws/eks-node-group tags",
                "aws/eks-node-role byEntry",
                "aws/eks-node-role tags",
                "aws/eks-pod-identity role",
                "aws/eks-pod-identity tags",
                "aws/eks-pod-identity targetRole",
                "aws/eks-settings authenticationMode",
                "aws/eks-settings key",
                "aws/eks-settings logs",
                "aws/eks-settings privateAccess",
                "aws/eks-settings publicAccess",
                "aws/eks-settings publicRanges",
                "aws/eks-settings supportType",
                "aws/eks-settings tier",
                "aws/eks-settings version",
                "aws/eks-workload cniEnvironment",
                "aws/eks-workload mappings",
                "aws/eks-workload withoutCni",
                "aws/eks-workload withoutProxy",
                "aws/oidc-provider tags",
                "aws/own-iam-role additional",
                "aws/own-iam-role tags"))
        .toList();
  }

  @Override
  protected Map<String, String> unseen() {
    return Map.ofEntries(
        Map.entry(
            "AWSManagedControlPlane spec.controlPlaneEndpoint",
            "the provider writes it, and admission warns of a declared one"),
        Map.entry(
            "AWSManagedControlPlane spec.encryptionConfig.resources", "only secrets is accepted"),
        Map.entry(
            "AWSManagedControlPlane spec.network.additionalControlPlaneIngressRules.natGatewaysIPsSource",
            "the planned NAT gateways have no addresses"),
        Map.entry(
            "AWSManagedControlPlane spec.network.cni",
            "EKS admits all traffic between nodes, and admission warns of an edit"),
        Map.entry(
            "AWSManagedControlPlane spec.addons.serviceAccountRoleARN",
            "the part remembers a removal, which EksTest follows into EKS"),
        Map.entry(
            "AWSManagedControlPlane spec.controlPlaneScalingConfig",
            "the part remembers a removal, which EksUpdatesTest follows into EKS"),
        Map.entry(
            "AWSManagedControlPlane spec.identityRef",
            "names another object, so a condition judges it"),
        Map.entry(
            "AWSManagedControlPlane spec.roleAdditionalPolicies",
            "EKS keeps its first role, which only loses the policies"),
        Map.entry(
            "AWSManagedMachinePool spec.roleAdditionalPolicies",
            "EKS keeps its first role, which only loses the policies"),
        Map.entry(
            "AWSManagedControlPlane spec.secondaryCidrBlock",
            "its subnets stay while network.subnets lists them; the control plane keeps its first ones"));
  }

  @Override
  protected List<String> variants(Kind kind) {
    return switch (kind.kind()) {
      case "AWSManagedControlPlane" ->
          List.of(
              "bastion: {enabled: true, disableIngressRules: true, allowedCIDRBlocks: null}",
              "bastion: {enabled: true, ami: ami-1, instanceType: t3.small, allowedCIDRBlocks: [192.0.2.0/24]}",
              "network: {vpc: {tags: {team: a}, secondaryCidrBlocks: [{ipv4CidrBlock: 100.64.0.0/16}]}}",
              "accessEntries: [{principalARN: '%s', type: ec2_linux}]".formatted(EksFixture.ADMIN));
      case "AWSManagedMachinePool" -> List.of("updateConfig: {maxUnavailablePercentage: 10}");
      default -> List.of();
    };
  }
}
