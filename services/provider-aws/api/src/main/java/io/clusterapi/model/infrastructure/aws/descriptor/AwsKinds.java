package io.clusterapi.model.infrastructure.aws.descriptor;

import static io.clusterapi.model.KindEntry.AGE;
import static io.clusterapi.model.KindEntry.column;
import static io.clusterapi.model.KindEntry.entry;

import io.clusterapi.model.Column;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Owner;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterControllerIdentity;
import io.clusterapi.model.infrastructure.aws.AWSClusterRoleIdentity;
import io.clusterapi.model.infrastructure.aws.AWSClusterStaticIdentity;
import io.clusterapi.model.infrastructure.aws.AWSClusterTemplate;
import io.clusterapi.model.infrastructure.aws.AWSFargateProfile;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.model.infrastructure.aws.AWSMachinePool;
import io.clusterapi.model.infrastructure.aws.AWSMachinePoolTemplate;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.model.infrastructure.aws.AWSManagedCluster;
import io.clusterapi.model.infrastructure.aws.AWSManagedClusterTemplate;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneTemplate;
import io.clusterapi.model.infrastructure.aws.AWSManagedMachinePool;
import io.clusterapi.model.infrastructure.aws.NodeadmConfig;
import io.clusterapi.model.infrastructure.aws.NodeadmConfigTemplate;
import java.util.List;

/** The kinds that provider-aws owns. */
final class AwsKinds {
  private static final Owner OWNER = Owner.provider(AwsDescriptor.NAME);

  static final List<Kind> ALL =
      List.of(
          entry(AWSCluster.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("awsclusters")
              .shortNames("awsc")
              .status()
              .columns(
                  column("Cluster", "string", ".metadata.labels.cluster\\.x-k8s\\.io/cluster-name"),
                  column("Ready", "string", ".status.ready"),
                  column("VPC", "string", ".spec.network.vpc.id"),
                  new Column("Endpoint", "string", ".spec.controlPlaneEndpoint", 1),
                  column("Bastion IP", "string", ".status.bastion.publicIp"),
                  column("Bastion IPv6", "string", ".status.bastion.ipv6Address"))
              .build(),
          entry(AWSClusterTemplate.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("awsclustertemplates")
              .shortNames("awsct")
              .columns(AGE)
              .build(),
          entry(AWSMachine.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("awsmachines")
              .shortNames("awsm")
              .status()
              .columns(
                  column("Cluster", "string", ".metadata.labels.cluster\\.x-k8s\\.io/cluster-name"),
                  column("State", "string", ".status.instanceState"),
                  column("Ready", "string", ".status.ready"),
                  column("InstanceID", "string", ".spec.providerID"),
                  column(
                      "Machine",
                      "string",
                      ".metadata.ownerReferences[?(@.kind==\"Machine\")].name"))
              .build(),
          entry(AWSMachineTemplate.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("awsmachinetemplates")
              .shortNames("awsmt")
              .status()
              .columns(AGE)
              .build(),
          entry(AWSMachinePool.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("awsmachinepools")
              .shortNames("awsmp")
              .onlyV1Beta2()
              .specRequired()
              .status()
              .columns(
                  column("Ready", "string", ".status.ready"),
                  column("Replicas", "integer", ".status.replicas"),
                  column("MinSize", "integer", ".spec.minSize"),
                  column("MaxSize", "integer", ".spec.maxSize"),
                  column("LaunchTemplate ID", "string", ".status.launchTemplateID"))
              .build(),
          entry(AWSMachinePoolTemplate.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("awsmachinepooltemplates")
              .onlyV1Beta2()
              .specRequired()
              .columns(AGE)
              .build(),
          entry(AWSManagedControlPlane.class, Groups.CONTROL_PLANE, OWNER)
              .plural("awsmanagedcontrolplanes")
              .shortNames("awsmcp")
              .onlyV1Beta2()
              .status()
              .columns(
                  column("Cluster", "string", ".metadata.labels.cluster\\.x-k8s\\.io/cluster-name"),
                  column("Ready", "string", ".status.ready"),
                  column("VPC", "string", ".spec.network.vpc.id"),
                  new Column("Endpoint", "string", ".spec.controlPlaneEndpoint.host", 1),
                  column("Bastion IP", "string", ".status.bastion.publicIp"),
                  column("Version", "string", ".status.version"))
              .build(),
          entry(AWSManagedControlPlaneTemplate.class, Groups.CONTROL_PLANE, OWNER)
              .plural("awsmanagedcontrolplanetemplates")
              .shortNames("awmcpt")
              .onlyV1Beta2()
              .build(),
          entry(AWSManagedCluster.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("awsmanagedclusters")
              .shortNames("awsmc")
              .onlyV1Beta2()
              .status()
              .columns(
                  column("Cluster", "string", ".metadata.labels.cluster\\.x-k8s\\.io/cluster-name"),
                  column("Ready", "string", ".status.ready"),
                  new Column("Endpoint", "string", ".spec.controlPlaneEndpoint.host", 1))
              .build(),
          entry(AWSManagedClusterTemplate.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("awsmanagedclustertemplates")
              .shortNames("awsmct")
              .onlyV1Beta2()
              .build(),
          entry(AWSManagedMachinePool.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("awsmanagedmachinepools")
              .shortNames("awsmmp")
              .onlyV1Beta2()
              .status()
              .columns(
                  column("Ready", "string", ".status.ready"),
                  column("Replicas", "integer", ".status.replicas"))
              .build(),
          entry(AWSFargateProfile.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("awsfargateprofiles")
              .shortNames("awsfp")
              .onlyV1Beta2()
              .status()
              .columns(
                  column("Ready", "string", ".status.ready"),
                  column("ProfileName", "string", ".spec.profileName"))
              .build(),
          entry(NodeadmConfig.class, Groups.BOOTSTRAP, OWNER)
              .plural("nodeadmconfigs")
              .onlyV1Beta2()
              .status()
              .columns(
                  column("Cluster", "string", ".metadata.labels.cluster\\.x-k8s\\.io/cluster-name"),
                  column("Ready", "string", ".status.ready"),
                  column("DataSecretName", "string", ".status.dataSecretName"),
                  AGE)
              .build(),
          entry(NodeadmConfigTemplate.class, Groups.BOOTSTRAP, OWNER)
              .plural("nodeadmconfigtemplates")
              .shortNames("nodeadmct")
              .onlyV1Beta2()
              .build(),
          entry(AWSClusterControllerIdentity.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("awsclustercontrolleridentities")
              .shortNames("awsci")
              .clusterScoped()
              .columns(AGE)
              .build(),
          entry(AWSClusterRoleIdentity.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("awsclusterroleidentities")
              .shortNames("awsri")
              .clusterScoped()
              .columns(AGE)
              .build(),
          entry(AWSClusterStaticIdentity.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("awsclusterstaticidentities")
              .shortNames("awssi")
              .clusterScoped()
              .columns(AGE)
              .build());

  private AwsKinds() {}
}
