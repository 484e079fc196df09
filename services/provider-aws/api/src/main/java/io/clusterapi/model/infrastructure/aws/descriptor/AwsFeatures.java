package io.clusterapi.model.infrastructure.aws.descriptor;

import io.clusterapi.model.feature.Feature;
import java.util.List;

/** The provider's features above the first level. Those of a released level never change. */
final class AwsFeatures {
  static final List<Feature> ALL =
      List.of(
          Feature.field(2, "AWSCluster", "spec.controlPlaneLoadBalancer.additionalListeners"),
          Feature.field(2, "AWSCluster", "spec.controlPlaneLoadBalancer.subnets"),
          Feature.field(2, "AWSCluster", "spec.secondaryControlPlaneLoadBalancer.name"),
          Feature.field(2, "AWSCluster", "spec.network.subnets.tags"),
          Feature.field(2, "AWSCluster", "spec.network.vpc.secondaryCidrBlocks"),
          Feature.field(2, "AWSManagedControlPlane", "spec.network.subnets.tags"),
          Feature.field(2, "AWSManagedControlPlane", "spec.network.vpc.secondaryCidrBlocks"),
          Feature.field(2, "AWSManagedControlPlane", "spec.secondaryCidrBlock"),
          Feature.field(
              2, "AWSManagedControlPlaneTemplate", "spec.template.spec.secondaryCidrBlock"),
          Feature.field(2, "AWSMachinePool", "spec.subnets.filters"),
          Feature.field(2, "AWSMachinePool", "spec.mixedInstancesPolicy"),
          Feature.field(2, "AWSMachinePool", "spec.lifecycleHooks"),
          Feature.field(2, "AWSMachinePool", "spec.ignition"),
          Feature.kind(2, "AWSMachinePoolTemplate"),
          Feature.field(2, "AWSManagedControlPlane", "spec.roleAdditionalPolicies"),
          Feature.field(
              2, "AWSManagedControlPlaneTemplate", "spec.template.spec.roleAdditionalPolicies"),
          Feature.field(2, "AWSManagedMachinePool", "spec.roleAdditionalPolicies"),
          Feature.field(5, "NodeadmConfig", "spec.files.defer"),
          Feature.field(5, "NodeadmConfigTemplate", "spec.template.spec.files.defer"),
          Feature.field(5, "AWSManagedControlPlane", "spec.podIdentityAssociations"),
          Feature.field(
              5, "AWSManagedControlPlaneTemplate", "spec.template.spec.podIdentityAssociations"),
          Feature.field(5, "AWSManagedControlPlane", "spec.controlPlaneScalingConfig"),
          Feature.field(
              5, "AWSManagedControlPlaneTemplate", "spec.template.spec.controlPlaneScalingConfig"),
          Feature.field(2, "AWSManagedControlPlane", "spec.oidcIdentityProviderConfig.issuerUrl"),
          Feature.field(
              2,
              "AWSManagedControlPlaneTemplate",
              "spec.template.spec.oidcIdentityProviderConfig.issuerUrl"));

  private AwsFeatures() {}
}
