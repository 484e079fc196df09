aws:
  account-plan:
    required: ['freetier:GetAccountPlanState']
  base:
    required: ['ec2:AuthorizeSecurityGroupIngress', 'ec2:CreateSecurityGroup', 'ec2:CreateTags', 'ec2:DeleteSecurityGroup', 'ec2:DeleteTags', 'ec2:DescribeAddresses',
      'ec2:DescribeAvailabilityZones', 'ec2:DescribeDhcpOptions', 'ec2:DescribeImages', 'ec2:DescribeInstanceTypes', 'ec2:DescribeInstances', 'ec2:DescribeInternetGateways',
      'ec2:DescribeNatGateways', 'ec2:DescribeRouteTables', 'ec2:DescribeSecurityGroups', 'ec2:DescribeSubnets', 'ec2:DescribeVpcs', 'ec2:GetConsoleOutput', 'ec2:ModifyInstanceAttribute',
      'ec2:ModifyNetworkInterfaceAttribute', 'ec2:RevokeSecurityGroupIngress', 'ec2:RunInstances', 'ec2:TerminateInstances', 'elasticloadbalancing:DeleteLoadBalancer',
      'elasticloadbalancing:DeleteTargetGroup', 'elasticloadbalancing:DescribeLoadBalancers', 'elasticloadbalancing:DescribeTags', 'elasticloadbalancing:DescribeTargetGroups',
      'iam:PassRole arn:*:iam::*:role/*.cluster-api-provider-aws.sigs.k8s.io']
  bucket:
    required: ['s3:CreateBucket arn:*:s3:::cluster-api-provider-aws-*', 's3:DeleteBucket arn:*:s3:::cluster-api-provider-aws-*', 's3:DeleteObject arn:*:s3:::cluster-api-provider-aws-*',
      's3:GetObject arn:*:s3:::cluster-api-provider-aws-*', 's3:ListBucket arn:*:s3:::cluster-api-provider-aws-*', 's3:PutBucketPolicy arn:*:s3:::cluster-api-provider-aws-*',
      's3:PutBucketTagging arn:*:s3:::cluster-api-provider-aws-*', 's3:PutObject arn:*:s3:::cluster-api-provider-aws-*']
  check:
    required: ['ec2:DescribeAccountAttributes', 'ec2:DescribeInstanceTypeOfferings', 'ec2:DescribeKeyPairs', 'iam:GetInstanceProfile', 'iam:SimulatePrincipalPolicy',
      'servicequotas:GetServiceQuota']
  deletion-preview:
    required: ['ec2:DescribeNetworkInterfaces', 'ec2:DescribeVolumes']
  eks:
    required: ['eks:AssociateAccessPolicy', 'eks:CreateAccessEntry', 'eks:CreateAddon', 'eks:CreateCluster', 'eks:DeleteAccessEntry', 'eks:DeleteAddon', 'eks:DeleteCluster',
      'eks:DescribeAccessEntry', 'eks:DescribeAddon', 'eks:DescribeCluster', 'eks:DescribeUpdate', 'eks:DisassociateAccessPolicy', 'eks:ListAssociatedAccessPolicies',
      'eks:TagResource', 'eks:UntagResource', 'eks:UpdateAccessEntry', 'eks:UpdateAddon', 'eks:UpdateClusterConfig', 'eks:UpdateClusterVersion', 'iam:CreateServiceLinkedRole
        arn:*:iam::*:role/aws-service-role/* StringEquals/iam:AWSServiceName=eks.amazonaws.com', 'iam:GetInstanceProfile', 'iam:GetRole', 'iam:PassRole  StringEquals/iam:PassedToService=eks.amazonaws.com',
      'ssm:GetParameter arn:*:ssm:*:*:parameter/aws/service/*']
  eks-encryption:
    required: ['eks:AssociateEncryptionConfig', 'kms:CreateGrant  ForAnyValue:StringLike/kms:ResourceAliases=alias/cluster-api-provider-aws-*', 'kms:DescribeKey  ForAnyValue:StringLike/kms:ResourceAliases=alias/cluster-api-provider-aws-*']
  eks-issuers:
    required: ['eks:AssociateIdentityProviderConfig', 'eks:DescribeIdentityProviderConfig', 'eks:DisassociateIdentityProviderConfig']
  eks-pod-identity:
    required: ['eks:CreatePodIdentityAssociation', 'eks:DeletePodIdentityAssociation', 'eks:DescribePodIdentityAssociation', 'eks:ListPodIdentityAssociations', 'eks:UpdatePodIdentityAssociation',
      'iam:PassRole  StringEquals/iam:PassedToService=pods.eks.amazonaws.com']
  fargate:
    required: ['eks:CreateFargateProfile', 'eks:DeleteFargateProfile', 'eks:DescribeFargateProfile', 'iam:CreateServiceLinkedRole arn:*:iam::*:role/aws-service-role/*
        StringEquals/iam:AWSServiceName=eks-fargate.amazonaws.com']
  ipv6:
    required: ['ec2:CreateEgressOnlyInternetGateway', 'ec2:DeleteEgressOnlyInternetGateway', 'ec2:DescribeEgressOnlyInternetGateways']
  lifecycle-hooks:
    required: ['autoscaling:DeleteLifecycleHook', 'autoscaling:DescribeLifecycleHooks', 'autoscaling:PutLifecycleHook']
  load-balancers:
    required: ['ec2:DescribeAccountAttributes', 'ec2:GetSecurityGroupsForVpc', 'elasticloadbalancing:AddTags', 'elasticloadbalancing:ApplySecurityGroupsToLoadBalancer',
      'elasticloadbalancing:AttachLoadBalancerToSubnets', 'elasticloadbalancing:ConfigureHealthCheck', 'elasticloadbalancing:CreateListener', 'elasticloadbalancing:CreateLoadBalancer',
      'elasticloadbalancing:CreateLoadBalancerListeners', 'elasticloadbalancing:CreateTargetGroup', 'elasticloadbalancing:DeleteListener', 'elasticloadbalancing:DeregisterInstancesFromLoadBalancer',
      'elasticloadbalancing:DeregisterTargets', 'elasticloadbalancing:DescribeListeners', 'elasticloadbalancing:DescribeTargetHealth', 'elasticloadbalancing:DetachLoadBalancerFromSubnets',
      'elasticloadbalancing:ModifyListener', 'elasticloadbalancing:ModifyLoadBalancerAttributes', 'elasticloadbalancing:ModifyTargetGroup', 'elasticloadbalancing:ModifyTargetGroupAttributes',
      'elasticloadbalancing:RegisterInstancesWithLoadBalancer', 'elasticloadbalancing:RegisterTargets', 'elasticloadbalancing:RemoveTags', 'elasticloadbalancing:SetSecurityGroups',
      'elasticloadbalancing:SetSubnets', 'iam:CreateServiceLinkedRole arn:*:iam::*:role/aws-service-role/* StringEquals/iam:AWSServiceName=elasticloadbalancing.amazonaws.com']
  network:
    required: ['ec2:AllocateAddress', 'ec2:AssociateRouteTable', 'ec2:AttachInternetGateway', 'ec2:CreateInternetGateway', 'ec2:CreateNatGateway', 'ec2:CreateRoute',
      'ec2:CreateRouteTable', 'ec2:CreateSubnet', 'ec2:CreateVpc', 'ec2:DeleteInternetGateway', 'ec2:DeleteNatGateway', 'ec2:DeleteRouteTable', 'ec2:DeleteSubnet',
      'ec2:DeleteVpc', 'ec2:DetachInternetGateway', 'ec2:DisassociateRouteTable', 'ec2:ModifySubnetAttribute', 'ec2:ModifyVpcAttribute', 'ec2:ReleaseAddress', 'ec2:ReplaceRoute',
      'ec2:RevokeSecurityGroupEgress']
  node-groups:
    required: ['autoscaling:CreateOrUpdateTags', 'autoscaling:DeleteTags', 'autoscaling:DescribeAutoScalingGroups', 'autoscaling:DescribeScalingActivities', 'autoscaling:TerminateInstanceInAutoScalingGroup',
      'ec2:CreateLaunchTemplate', 'ec2:CreateLaunchTemplateVersion', 'ec2:DeleteLaunchTemplate', 'ec2:DeleteLaunchTemplateVersions', 'ec2:DescribeKeyPairs', 'ec2:DescribeLaunchTemplateVersions',
      'ec2:DescribeLaunchTemplates', 'eks:CreateNodegroup', 'eks:DeleteNodegroup', 'eks:DescribeNodegroup', 'eks:UpdateNodegroupConfig', 'eks:UpdateNodegroupVersion',
      'iam:CreateServiceLinkedRole arn:*:iam::*:role/aws-service-role/* StringEquals/iam:AWSServiceName=eks-nodegroup.amazonaws.com', 'iam:ListAttachedRolePolicies']
  oidc:
    required: ['iam:CreateOpenIDConnectProvider', 'iam:DeleteOpenIDConnectProvider', 'iam:GetOpenIDConnectProvider', 'iam:TagOpenIDConnectProvider', 'iam:UntagOpenIDConnectProvider']
  own-roles:
    required: ['iam:AttachRolePolicy', 'iam:CreateRole', 'iam:DeleteRole', 'iam:DetachRolePolicy', 'iam:ListAttachedRolePolicies', 'iam:TagRole', 'iam:UntagRole']
  parameter-store:
    required: ['ssm:AddTagsToResource arn:*:ssm:*:*:parameter/cluster.x-k8s.io/*', 'ssm:DeleteParameter arn:*:ssm:*:*:parameter/cluster.x-k8s.io/*', 'ssm:PutParameter
        arn:*:ssm:*:*:parameter/cluster.x-k8s.io/*']
  pools:
    required: ['autoscaling:CreateAutoScalingGroup', 'autoscaling:CreateOrUpdateTags', 'autoscaling:DeleteAutoScalingGroup', 'autoscaling:DeleteTags', 'autoscaling:DescribeAutoScalingGroups',
      'autoscaling:DescribeScalingActivities', 'autoscaling:SuspendProcesses', 'autoscaling:TerminateInstanceInAutoScalingGroup', 'autoscaling:UpdateAutoScalingGroup',
      'ec2:CreateLaunchTemplate', 'ec2:CreateLaunchTemplateVersion', 'ec2:DeleteLaunchTemplate', 'ec2:DeleteLaunchTemplateVersions', 'ec2:DescribeLaunchTemplateVersions',
      'ec2:DescribeLaunchTemplates', 'iam:CreateServiceLinkedRole arn:*:iam::*:role/aws-service-role/* StringEquals/iam:AWSServiceName=autoscaling.amazonaws.com']
  required: [base for any manifest, network for AWSCluster, network for AWSManagedControlPlane, secondary-ranges for secondaryCidrBlock, secondary-ranges for secondaryCidrBlocks,
    ipv6 for ipv6, load-balancers for AWSCluster, secrets-manager for AWSMachine, parameter-store for secureSecretsBackend=ssm-parameter-store, bucket for s3Bucket,
    spot for spotMarketOptions, spot for marketType=Spot, spot for capacityType=spot, volume-keys for encryptionKey, pools for AWSMachinePool, lifecycle-hooks for
      lifecycleHooks, eks for AWSManagedControlPlane, eks-encryption for encryptionConfig, oidc for associateOIDCProvider, eks-issuers for oidcIdentityProviderConfig,
    eks-pod-identity for podIdentityAssociations, own-roles for roleAdditionalPolicies, node-groups for AWSManagedMachinePool, fargate for AWSFargateProfile, role-identities
      for AWSClusterRoleIdentity, role-identities for kind=AWSClusterRoleIdentity]
  role-identities:
    required: ['sts:AssumeRole arn:*:iam::*:role/*.cluster-api-provider-aws.sigs.k8s.io']
  secondary-ranges:
    required: ['ec2:AssociateVpcCidrBlock', 'ec2:DisassociateVpcCidrBlock']
  secrets-manager:
    required: ['secretsmanager:CreateSecret arn:*:secretsmanager:*:*:secret:aws.cluster.x-k8s.io/*', 'secretsmanager:DeleteSecret arn:*:secretsmanager:*:*:secret:aws.cluster.x-k8s.io/*',
      'secretsmanager:TagResource arn:*:secretsmanager:*:*:secret:aws.cluster.x-k8s.io/*']
  spot:
    required: ['iam:CreateServiceLinkedRole arn:*:iam::*:role/aws-service-role/* StringEquals/iam:AWSServiceName=spot.amazonaws.com']
  volume-keys:
    required: ['kms:CreateGrant  StringLike/kms:ViaService=ec2.*', 'kms:Decrypt  StringLike/kms:ViaService=ec2.*', 'kms:DescribeKey  StringLike/kms:ViaService=ec2.*',
      'kms:GenerateDataKeyWithoutPlaintext  StringLike/kms:ViaService=ec2.*', 'kms:ReEncrypt*  StringLike/kms:ViaService=ec2.*']
aws-addons:
  base:
    required: []
  cloud-controller:
    required: ['ec2:AuthorizeSecurityGroupIngress', 'ec2:CreateSecurityGroup', 'ec2:CreateTags arn:*:ec2:*:*:security-group/*', 'ec2:DeleteSecurityGroup', 'ec2:DescribeAvailabilityZones',
      'ec2:DescribeInstanceTopology', 'ec2:DescribeInstances', 'ec2:DescribeRegions', 'ec2:DescribeRouteTables', 'ec2:DescribeSecurityGroups', 'ec2:DescribeSubnets',
      'ec2:DescribeVpcs', 'ec2:RevokeSecurityGroupIngress', 'elasticloadbalancing:AddTags', 'elasticloadbalancing:ApplySecurityGroupsToLoadBalancer', 'elasticloadbalancing:AttachLoadBalancerToSubnets',
      'elasticloadbalancing:ConfigureHealthCheck', 'elasticloadbalancing:CreateListener', 'elasticloadbalancing:CreateLoadBalancer', 'elasticloadbalancing:CreateLoadBalancerListeners',
      'elasticloadbalancing:CreateLoadBalancerPolicy', 'elasticloadbalancing:CreateTargetGroup', 'elasticloadbalancing:DeleteListener', 'elasticloadbalancing:DeleteLoadBalancer',
      'elasticloadbalancing:DeleteLoadBalancerListeners', 'elasticloadbalancing:DeleteTargetGroup', 'elasticloadbalancing:DeregisterInstancesFromLoadBalancer', 'elasticloadbalancing:DeregisterTargets',
      'elasticloadbalancing:DescribeListeners', 'elasticloadbalancing:DescribeLoadBalancerAttributes', 'elasticloadbalancing:DescribeLoadBalancerPolicies', 'elasticloadbalancing:DescribeLoadBalancers',
      'elasticloadbalancing:DescribeTargetGroupAttributes', 'elasticloadbalancing:DescribeTargetGroups', 'elasticloadbalancing:DescribeTargetHealth', 'elasticloadbalancing:DetachLoadBalancerFromSubnets',
      'elasticloadbalancing:ModifyListener', 'elasticloadbalancing:ModifyLoadBalancerAttributes', 'elasticloadbalancing:ModifyTargetGroup', 'elasticloadbalancing:ModifyTargetGroupAttributes',
      'elasticloadbalancing:RegisterInstancesWithLoadBalancer', 'elasticloadbalancing:RegisterTargets', 'elasticloadbalancing:SetLoadBalancerPoliciesForBackendServer',
      'elasticloadbalancing:SetLoadBalancerPoliciesOfListener']
  required: [base for any manifest, cloud-controller for chartName=aws-cloud-controller-manager, volumes for chartName=aws-ebs-csi-driver]
  volumes:
    required: ['ec2:AttachVolume', 'ec2:CreateTags arn:*:ec2:*:*:volume/* StringEquals/ec2:CreateAction=CreateVolume', 'ec2:CreateVolume', 'ec2:DeleteVolume arn:*:ec2:*:*:volume/*
        StringEquals/ec2:ResourceTag/ebs.csi.aws.com/cluster=true', 'ec2:DescribeAvailabilityZones', 'ec2:DescribeInstanceTypes', 'ec2:DescribeInstances', 'ec2:DescribeSnapshots',
      'ec2:DescribeVolumeStatus', 'ec2:DescribeVolumes', 'ec2:DescribeVolumesModifications', 'ec2:DetachVolume', 'ec2:ModifyVolume']
azure:
  aks:
    required: [Microsoft.ContainerService/locations/kubernetesversions/read, Microsoft.ContainerService/locations/operationresults/read, Microsoft.ContainerService/locations/operations/read,
      Microsoft.ContainerService/managedClusters/read, Microsoft.ContainerService/managedClusters/write, Microsoft.ContainerService/managedClusters/delete, Microsoft.ContainerService/managedClusters/listClusterAdminCredential/action,
      Microsoft.ContainerService/managedClusters/listClusterUserCredential/action, Microsoft.ContainerService/managedClusters/agentPools/read, Microsoft.ContainerService/managedClusters/agentPools/write,
      Microsoft.ContainerService/managedClusters/agentPools/delete, Microsoft.ContainerService/managedClusters/agentPools/deleteMachines/action, Microsoft.ContainerService/managedClusters/agentPools/machines/read,
      Microsoft.ContainerService/managedClusters/maintenanceConfigurations/read, Microsoft.ContainerService/managedClusters/maintenanceConfigurations/write, Microsoft.ContainerService/managedClusters/maintenanceConfigurations/delete,
      Microsoft.ContainerService/managedClusters/upgradeProfiles/read, Microsoft.ContainerService/register/action, Microsoft.Resources/subscriptions/providers/read]
  aks-addresses:
    required: [Microsoft.Network/publicIPAddresses/join/action, Microsoft.Network/publicIPPrefixes/join/action]
  aks-entra:
    required: [Microsoft.ContainerService/managedClusters/* data]
  aks-monitoring:
    required: [Microsoft.OperationalInsights/workspaces/read, Microsoft.OperationalInsights/workspaces/sharedkeys/read, Microsoft.OperationsManagement/solutions/read,
      Microsoft.OperationsManagement/solutions/write]
  aks-networks:
    required: [Microsoft.Network/locations/operationResults/read, Microsoft.Network/locations/operations/read, Microsoft.Network/virtualNetworks/write, Microsoft.Network/virtualNetworks/delete,
      Microsoft.Network/virtualNetworks/subnets/write, Microsoft.Network/virtualNetworks/subnets/delete]
  aks-other-links:
    required: []
  aks-placement:
    required: [Microsoft.Compute/proximityPlacementGroups/write]
  aks-routes:
    required: [Microsoft.Network/natGateways/join/action, Microsoft.Network/networkSecurityGroups/join/action, Microsoft.Network/routeTables/join/action]
  aks-subnets:
    required: [Microsoft.Network/virtualNetworks/subnets/join/action]
  base:
    required: [Microsoft.Compute/register/action, Microsoft.Compute/skus/read, Microsoft.Network/register/action, Microsoft.Network/virtualNetworks/read, Microsoft.Network/virtualNetworks/subnets/read,
      Microsoft.Resources/subscriptions/operationresults/read, Microsoft.Resources/subscriptions/resourceGroups/read, Microsoft.Resources/subscriptions/resourceGroups/write,
      Microsoft.Resources/subscriptions/resourceGroups/delete, Microsoft.Resources/subscriptions/resourceGroups/resources/read]
  bastion:
    required: [Microsoft.Network/bastionHosts/read, Microsoft.Network/bastionHosts/write, Microsoft.Network/bastionHosts/delete]
  check:
    required: [Microsoft.Authorization/permissions/read, Microsoft.Compute/locations/communityGalleries/images/read, Microsoft.Compute/locations/communityGalleries/images/versions/read,
      Microsoft.Compute/locations/publishers/artifacttypes/offers/skus/versions/read, Microsoft.Compute/locations/usages/read, Microsoft.Network/locations/usages/read]
  disk-keys:
    required: [Microsoft.Compute/diskEncryptionSets/read]
  identities:
    required: [Microsoft.ManagedIdentity/userAssignedIdentities/assign/action]
  machines:
    required: [Microsoft.Compute/availabilitySets/read, Microsoft.Compute/availabilitySets/write, Microsoft.Compute/availabilitySets/delete, Microsoft.Compute/disks/read,
      Microsoft.Compute/disks/delete, Microsoft.Compute/disks/write, Microsoft.Compute/locations/diskOperations/read, Microsoft.Compute/locations/operations/read,
      Microsoft.Compute/virtualMachineScaleSets/read, Microsoft.Compute/virtualMachines/read, Microsoft.Compute/virtualMachines/write, Microsoft.Compute/virtualMachines/delete,
      Microsoft.Compute/virtualMachines/retrieveBootDiagnosticsData/action, Microsoft.Network/loadBalancers/read, Microsoft.Network/loadBalancers/write, Microsoft.Network/loadBalancers/delete,
      Microsoft.Network/loadBalancers/backendAddressPools/join/action, Microsoft.Network/loadBalancers/frontendIPConfigurations/join/action, Microsoft.Network/loadBalancers/inboundNatRules/read,
      Microsoft.Network/loadBalancers/inboundNatRules/write, Microsoft.Network/loadBalancers/inboundNatRules/delete, Microsoft.Network/loadBalancers/inboundNatRules/join/action,
      Microsoft.Network/locations/operationResults/read, Microsoft.Network/locations/operations/read, Microsoft.Network/natGateways/read, Microsoft.Network/natGateways/write,
      Microsoft.Network/natGateways/delete, Microsoft.Network/natGateways/join/action, Microsoft.Network/networkInterfaces/read, Microsoft.Network/networkInterfaces/write,
      Microsoft.Network/networkInterfaces/delete, Microsoft.Network/networkInterfaces/join/action, Microsoft.Network/networkSecurityGroups/read, Microsoft.Network/networkSecurityGroups/write,
      Microsoft.Network/networkSecurityGroups/delete, Microsoft.Network/networkSecurityGroups/join/action, Microsoft.Network/publicIPAddresses/read, Microsoft.Network/publicIPAddresses/write,
      Microsoft.Network/publicIPAddresses/delete, Microsoft.Network/publicIPAddresses/join/action, Microsoft.Network/routeTables/read, Microsoft.Network/routeTables/write,
      Microsoft.Network/routeTables/delete, Microsoft.Network/routeTables/join/action, Microsoft.Network/virtualNetworks/write, Microsoft.Network/virtualNetworks/delete,
      Microsoft.Network/virtualNetworks/subnets/write, Microsoft.Network/virtualNetworks/subnets/delete, Microsoft.Network/virtualNetworks/subnets/join/action, Microsoft.Resources/tags/write]
  own-images:
    required: [Microsoft.Compute/galleries/images/read, Microsoft.Compute/galleries/images/versions/read, Microsoft.Compute/images/read]
  peerings:
    required: [Microsoft.Network/virtualNetworks/peer/action, Microsoft.Network/virtualNetworks/virtualNetworkPeerings/read, Microsoft.Network/virtualNetworks/virtualNetworkPeerings/write,
      Microsoft.Network/virtualNetworks/virtualNetworkPeerings/delete]
  pools:
    required: [Microsoft.Compute/virtualMachineScaleSets/write, Microsoft.Compute/virtualMachineScaleSets/delete, Microsoft.Compute/virtualMachineScaleSets/virtualMachines/read,
      Microsoft.Compute/virtualMachineScaleSets/virtualMachines/delete]
  private-dns:
    required: [Microsoft.Network/privateDnsOperationResults/read, Microsoft.Network/privateDnsOperationStatuses/read, Microsoft.Network/privateDnsZones/read, Microsoft.Network/privateDnsZones/write,
      Microsoft.Network/privateDnsZones/delete, Microsoft.Network/privateDnsZones/A/read, Microsoft.Network/privateDnsZones/A/write, Microsoft.Network/privateDnsZones/A/delete,
      Microsoft.Network/privateDnsZones/virtualNetworkLinks/read, Microsoft.Network/privateDnsZones/virtualNetworkLinks/write, Microsoft.Network/privateDnsZones/virtualNetworkLinks/delete,
      Microsoft.Network/virtualNetworks/join/action]
  required: [base for any manifest, machines for AzureCluster, machines for AzureMachine, machines for AzureMachinePool, machines for !aks, pools for AzureMachinePool,
    private-dns for type=Internal with machines, peerings for peerings, bastion for azureBastion, identities for userAssignedIdentities, identities for userAssignedIdentityResourceID,
    identities for kubeletUserAssignedIdentity, identities for identityProfile, role-assignments for identity=SystemAssigned with machines, own-images for image with
      machines, disk-keys for diskEncryptionSet, disk-keys for diskEncryptionSetReference, reservations for capacityReservationGroupID, reservations for capacityReservationGroupReference,
    aks for AzureASOManagedCluster, aks for AzureASOManagedControlPlane, aks for AzureASOManagedMachinePool, aks for AzureManagedCluster, aks for AzureManagedControlPlane,
    aks for AzureManagedMachinePool, aks-networks for AzureManagedControlPlane with aks, aks-networks for addressPrefix with aks, aks-networks for addressPrefixes
      with aks, aks-subnets for AzureManagedControlPlane with aks, aks-subnets for vnetSubnetReference with aks, aks-subnets for podSubnetReference with aks, aks-routes
      for natGateway with aks, aks-routes for networkSecurityGroup with aks, aks-routes for routeTable with aks, aks-addresses for outboundIPs with aks, aks-addresses
      for outboundIPPrefixes with aks, aks-addresses for nodePublicIPPrefixReference with aks, aks-addresses for nodePublicIPPrefixID with aks, aks-placement for
      proximityPlacementGroupReference with aks, aks-monitoring for logAnalyticsWorkspaceResourceID with aks, aks-monitoring for logAnalyticsWorkspaceResourceReference
      with aks, aks-other-links for applicationGatewayId with aks, aks-other-links for applicationGatewayIPConfigurations with aks, aks-other-links for applicationSecurityGroupsReferences
      with aks, aks-other-links for creationData with aks, aks-other-links for ddosProtectionPlan with aks, aks-other-links for dnsZoneResourceReferences with aks,
    aks-other-links for hostGroupReference with aks, aks-other-links for ipAllocations with aks, aks-other-links for keyVaultReference with aks, aks-other-links for
      keyVaultResourceID with aks, aks-other-links for keyVaultResourceReference with aks, aks-other-links for networkIdentifier with aks, aks-other-links for privateDNSZone
      with aks, aks-other-links for serviceEndpointPolicies with aks, aks-entra for disableLocalAccounts=true with aks, check for any manifest]
  reservations:
    required: [Microsoft.Compute/capacityReservationGroups/deploy/action]
  role-assignments:
    required: [Microsoft.Authorization/roleAssignments/read, Microsoft.Authorization/roleAssignments/write, Microsoft.Authorization/roleAssignments/delete]
azure-addons:
  base:
    required: []
  cloud-controller:
    required: [Microsoft.Compute/availabilitySets/read, Microsoft.Compute/virtualMachineScaleSets/read, Microsoft.Compute/virtualMachines/instanceView/read, Microsoft.Compute/virtualMachines/read,
      Microsoft.Network/loadBalancers/*, Microsoft.Network/locations/operationResults/read, Microsoft.Network/locations/operations/read, Microsoft.Network/networkInterfaces/read,
      Microsoft.Network/networkInterfaces/write, Microsoft.Network/networkSecurityGroups/join/action, Microsoft.Network/networkSecurityGroups/read, Microsoft.Network/networkSecurityGroups/write,
      Microsoft.Network/privateLinkServices/read, Microsoft.Network/publicIPAddresses/*, Microsoft.Network/virtualNetworks/read, Microsoft.Network/virtualNetworks/subnets/join/action,
      Microsoft.Network/virtualNetworks/subnets/read, Microsoft.Resources/subscriptions/providers/read]
  pools:
    required: [Microsoft.Compute/virtualMachineScaleSets/virtualMachines/instanceView/read, Microsoft.Compute/virtualMachineScaleSets/virtualMachines/networkInterfaces/ipConfigurations/publicIPAddresses/read,
      Microsoft.Compute/virtualMachineScaleSets/virtualMachines/networkInterfaces/read, Microsoft.Compute/virtualMachineScaleSets/virtualMachines/read, Microsoft.Compute/virtualMachineScaleSets/virtualMachines/write,
      Microsoft.Compute/virtualMachineScaleSets/write]
  required: [base for any manifest, cloud-controller for chartName=cloud-provider-azure, volumes for chartName=azuredisk-csi-driver]
  volumes:
    required: [Microsoft.Compute/disks/delete, Microsoft.Compute/disks/read, Microsoft.Compute/disks/write, Microsoft.Compute/locations/diskOperations/read, Microsoft.Compute/locations/operations/read,
      Microsoft.Compute/virtualMachineScaleSets/read, Microsoft.Compute/virtualMachines/attachDetachDataDisks/action, Microsoft.Compute/virtualMachines/read, Microsoft.Compute/virtualMachines/write,
      Microsoft.Network/networkInterfaces/join/action]
vsphere:
  base:
    required: [Datastore.AllocateSpace, Network.Assign, Resource.AssignVMToPool, VApp.ApplicationConfig, VirtualMachine.Config.AddNewDisk, VirtualMachine.Config.AddRemoveDevice,
      VirtualMachine.Config.AdvancedConfig, VirtualMachine.Config.CPUCount, VirtualMachine.Config.DiskExtend, VirtualMachine.Config.EditDevice, VirtualMachine.Config.Memory,
      VirtualMachine.Config.Resource, VirtualMachine.Config.Settings, VirtualMachine.Interact.PowerOff, VirtualMachine.Interact.PowerOn, VirtualMachine.Inventory.CreateFromExisting,
      VirtualMachine.Inventory.Delete, VirtualMachine.Provisioning.Clone, VirtualMachine.Provisioning.DeployTemplate]
  hardware-versions:
    required: [VirtualMachine.Config.UpgradeVirtualHardware]
  required: [base for any manifest, hardware-versions for hardwareVersion, storage-policies for storagePolicyName, tags for tagIDs, vm-groups for vmGroupName]
  storage-policies:
    required: [StorageProfile.View]
  tags:
    required: [InventoryService.Tagging.AttachTag, InventoryService.Tagging.ObjectAttachable]
  vm-groups:
    required: [Host.Inventory.EditCluster]
vsphere-addons:
  base:
    required: []
  cloud-controller:
    required: [System.Read]
  required: [base for any manifest, cloud-controller for chartName=vsphere-cpi, volumes for chartName=vsphere-csi]
  volumes:
    required: [Cns.Searchable, Datastore.FileManagement, StorageProfile.View, VirtualMachine.Config.AddExistingDisk, VirtualMachine.Config.AddRemoveDevice]
