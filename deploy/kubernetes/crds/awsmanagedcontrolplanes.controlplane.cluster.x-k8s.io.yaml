apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta2
  name: awsmanagedcontrolplanes.controlplane.cluster.x-k8s.io
spec:
  group: controlplane.cluster.x-k8s.io
  names:
    kind: AWSManagedControlPlane
    categories:
      - cluster-api
    listKind: AWSManagedControlPlaneList
    plural: awsmanagedcontrolplanes
    shortNames:
      - awsmcp
    singular: awsmanagedcontrolplane
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.labels.cluster\.x-k8s\.io/cluster-name
          name: Cluster
          type: string
        - jsonPath: .status.ready
          name: Ready
          type: string
        - jsonPath: .spec.network.vpc.id
          name: VPC
          type: string
        - jsonPath: .spec.controlPlaneEndpoint.host
          name: Endpoint
          priority: 1
          type: string
        - jsonPath: .status.bastion.publicIp
          name: Bastion IP
          type: string
        - jsonPath: .status.version
          name: Version
          type: string
      name: v1beta2
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                accessConfig:
                  description: How IAM principals get access.
                  properties:
                    authenticationMode:
                      default: config_map
                      description: "Authentication mode. It can change only in the order config_map, api_and_config_map, api."
                      enum:
                        - config_map
                        - api_and_config_map
                        - api
                      type: string
                    bootstrapClusterCreatorAdminPermissions:
                      default: true
                      description: Whether the identity that creates the cluster is its administrator.
                      type: boolean
                  type: object
                accessEntries:
                  description: IAM principals with access to the cluster. Requires the authentication mode api or api_and_config_map.
                  items:
                    properties:
                      accessPolicies:
                        description: EKS access policies of the principal.
                        items:
                          properties:
                            accessScope:
                              description: Where the policy applies.
                              properties:
                                namespaces:
                                  description: "Namespaces of the workload cluster, for the type namespace."
                                  items:
                                    type: string
                                  minItems: 1
                                  type: array
                                type:
                                  default: cluster
                                  description: "The whole cluster, or some namespaces."
                                  enum:
                                    - cluster
                                    - namespace
                                  type: string
                              type: object
                            policyARN:
                              description: ARN of the access policy.
                              type: string
                          required:
                            - accessScope
                            - policyARN
                          type: object
                        maxItems: 20
                        type: array
                      kubernetesGroups:
                        description: Kubernetes groups of the principal.
                        items:
                          type: string
                        type: array
                      principalARN:
                        description: ARN of the IAM role or user.
                        type: string
                      type:
                        default: standard
                        description: Type of the access entry.
                        enum:
                          - standard
                          - ec2_linux
                          - ec2_windows
                          - fargate_linux
                          - ec2
                          - hybrid_linux
                          - hyperpod_linux
                        type: string
                      username:
                        description: Name of the Kubernetes user.
                        type: string
                    required:
                      - principalARN
                    type: object
                  maxItems: 200
                  type: array
                additionalTags:
                  additionalProperties:
                    type: string
                  description: Additional tags for every AWS resource that the provider creates.
                  type: object
                addons:
                  description: EKS add-ons.
                  items:
                    properties:
                      configuration:
                        description: "Settings of the add-on, as JSON or YAML."
                        type: string
                      conflictResolution:
                        default: overwrite
                        description: How EKS resolves conflicts with fields that were changed in the cluster.
                        enum:
                          - overwrite
                          - none
                          - preserve
                        type: string
                      name:
                        description: "Name of the add-on, such as vpc-cni."
                        maxLength: 100
                        minLength: 2
                        type: string
                      preserveOnDelete:
                        description: Whether the add-on's objects stay in the cluster when the add-on is deleted.
                        type: boolean
                      serviceAccountRoleARN:
                        description: IAM role of the add-on's service account.
                        type: string
                      version:
                        description: "Version of the add-on, such as v1.19.2-eksbuild.1."
                        type: string
                    required:
                      - name
                      - version
                    type: object
                  maxItems: 50
                  type: array
                associateOIDCProvider:
                  default: false
                  description: Whether IAM gets an OIDC provider for the cluster's service accounts.
                  type: boolean
                bastion:
                  description: Bastion host for SSH access to the VPC.
                  properties:
                    allowedCIDRBlocks:
                      description: "CIDR blocks from which SSH is allowed. Default: all addresses."
                      items:
                        type: string
                      type: array
                    ami:
                      description: ID of the machine image.
                      type: string
                    disableIngressRules:
                      description: Whether the bastion's security group has no rule for SSH.
                      type: boolean
                    enabled:
                      description: Whether to create a bastion.
                      type: boolean
                    instanceType:
                      description: EC2 instance type.
                      type: string
                  type: object
                bootstrapSelfManagedAddons:
                  default: true
                  description: "Whether a new cluster gets the VPC CNI, kube-proxy and CoreDNS."
                  type: boolean
                controlPlaneEndpoint:
                  description: Address of the API server; set from EKS.
                  properties:
                    host:
                      description: Host name or address of the API server; empty until known.
                      maxLength: 512
                      type: string
                    port:
                      description: Port of the API server; 0 until known.
                      format: int32
                      type: integer
                  type: object
                controlPlaneScalingConfig:
                  description: "Capacity of the control plane. Default: EKS scales it automatically."
                  properties:
                    tier:
                      default: standard
                      description: Scaling tier. AWS charges extra for each tier except standard.
                      enum:
                        - standard
                        - tier-xl
                        - tier-2xl
                        - tier-4xl
                        - tier-8xl
                      type: string
                  required:
                    - tier
                  type: object
                eksClusterName:
                  description: Name of the cluster in EKS. Default NAMESPACE_NAME. Immutable.
                  maxLength: 100
                  type: string
                encryptionConfig:
                  description: Encryption with a KMS key. Immutable once set.
                  properties:
                    provider:
                      description: ARN or alias of the KMS key.
                      type: string
                    resources:
                      description: The resources to encrypt. EKS supports only secrets.
                      items:
                        type: string
                      type: array
                  type: object
                endpointAccess:
                  description: The networks from which the API server can be reached.
                  properties:
                    private:
                      description: Whether the API server has addresses in the VPC. Default false.
                      type: boolean
                    public:
                      description: Whether the API server can be reached from the internet. Default true.
                      type: boolean
                    publicCIDRs:
                      description: "CIDR blocks that may access the public endpoint. Default: all addresses."
                      items:
                        type: string
                      type: array
                  type: object
                iamAuthenticatorConfig:
                  description: Additional entries for the aws-auth ConfigMap.
                  properties:
                    mapRoles:
                      description: Mappings from IAM roles to Kubernetes users.
                      items:
                        properties:
                          groups:
                            description: Kubernetes groups of the user.
                            items:
                              type: string
                            type: array
                          rolearn:
                            description: ARN of the role.
                            maxLength: 2048
                            minLength: 31
                            type: string
                          username:
                            description: Name of the Kubernetes user.
                            type: string
                        required:
                          - groups
                          - rolearn
                          - username
                        type: object
                      maxItems: 200
                      type: array
                    mapUsers:
                      description: Mappings from IAM users to Kubernetes users.
                      items:
                        properties:
                          groups:
                            description: Kubernetes groups of the user.
                            items:
                              type: string
                            type: array
                          userarn:
                            description: ARN of the IAM user.
                            maxLength: 2048
                            minLength: 31
                            type: string
                          username:
                            description: Name of the Kubernetes user.
                            type: string
                        required:
                          - groups
                          - userarn
                          - username
                        type: object
                      maxItems: 200
                      type: array
                  type: object
                identityRef:
                  description: "Identity used to call AWS. Default: the AWSClusterControllerIdentity named default."
                  properties:
                    kind:
                      description: Kind of the identity.
                      enum:
                        - AWSClusterControllerIdentity
                        - AWSClusterRoleIdentity
                        - AWSClusterStaticIdentity
                      type: string
                    name:
                      description: Name of the identity.
                      minLength: 1
                      type: string
                  required:
                    - kind
                    - name
                  type: object
                imageLookupBaseOS:
                  description: Operating system of the image to look up.
                  type: string
                imageLookupFormat:
                  description: "Name pattern of the machine image, with the variables {{.BaseOS}} and {{.K8sVersion}}."
                  type: string
                imageLookupOrg:
                  description: AWS account that owns the image.
                  type: string
                kubeProxy:
                  description: Settings of the DaemonSet kube-proxy.
                  properties:
                    disable:
                      default: false
                      description: Whether the provider deletes kube-proxy.
                      type: boolean
                  type: object
                logging:
                  description: Logs of the control plane that go to CloudWatch.
                  properties:
                    apiServer:
                      default: false
                      description: The log of the API server.
                      type: boolean
                    audit:
                      default: false
                      description: The audit log.
                      type: boolean
                    authenticator:
                      default: false
                      description: The log of the IAM authenticator.
                      type: boolean
                    controllerManager:
                      default: false
                      description: The log of the controller manager.
                      type: boolean
                    scheduler:
                      default: false
                      description: The log of the scheduler.
                      type: boolean
                  type: object
                network:
                  description: "VPC, subnets and security groups."
                  properties:
                    additionalControlPlaneIngressRules:
                      description: Additional ingress rules for the control plane's security group.
                      items:
                        properties:
                          cidrBlocks:
                            description: IPv4 ranges that the rule allows.
                            items:
                              type: string
                            type: array
                          description:
                            description: Purpose of the rule.
                            type: string
                          fromPort:
                            description: First port of the range.
                            format: int64
                            type: integer
                          ipv6CidrBlocks:
                            description: IPv6 ranges that the rule allows.
                            items:
                              type: string
                            type: array
                          natGatewaysIPsSource:
                            description: Whether the rule allows the addresses of the NAT gateways.
                            type: boolean
                          protocol:
                            description: Protocol.
                            enum:
                              - "-1"
                              - "4"
                              - tcp
                              - udp
                              - icmp
                              - "58"
                              - "50"
                            type: string
                          sourceSecurityGroupIds:
                            description: Security groups that the rule allows. Cannot be set with CIDR blocks.
                            items:
                              type: string
                            type: array
                          sourceSecurityGroupRoles:
                            description: Roles of security groups that the rule allows. Cannot be set with CIDR blocks.
                            items:
                              enum:
                                - bastion
                                - node
                                - controlplane
                                - apiserver-lb
                                - lb
                                - node-eks-additional
                              type: string
                            type: array
                          toPort:
                            description: Last port of the range.
                            format: int64
                            type: integer
                        required:
                          - description
                          - fromPort
                          - protocol
                          - toPort
                        type: object
                      type: array
                    additionalNodeIngressRules:
                      description: Additional ingress rules for the nodes' security group.
                      items:
                        properties:
                          cidrBlocks:
                            description: IPv4 ranges that the rule allows.
                            items:
                              type: string
                            type: array
                          description:
                            description: Purpose of the rule.
                            type: string
                          fromPort:
                            description: First port of the range.
                            format: int64
                            type: integer
                          ipv6CidrBlocks:
                            description: IPv6 ranges that the rule allows.
                            items:
                              type: string
                            type: array
                          natGatewaysIPsSource:
                            description: Whether the rule allows the addresses of the NAT gateways.
                            type: boolean
                          protocol:
                            description: Protocol.
                            enum:
                              - "-1"
                              - "4"
                              - tcp
                              - udp
                              - icmp
                              - "58"
                              - "50"
                            type: string
                          sourceSecurityGroupIds:
                            description: Security groups that the rule allows. Cannot be set with CIDR blocks.
                            items:
                              type: string
                            type: array
                          sourceSecurityGroupRoles:
                            description: Roles of security groups that the rule allows. Cannot be set with CIDR blocks.
                            items:
                              enum:
                                - bastion
                                - node
                                - controlplane
                                - apiserver-lb
                                - lb
                                - node-eks-additional
                              type: string
                            type: array
                          toPort:
                            description: Last port of the range.
                            format: int64
                            type: integer
                        required:
                          - description
                          - fromPort
                          - protocol
                          - toPort
                        type: object
                      type: array
                    cni:
                      description: Security group rules that the CNI plugin needs.
                      properties:
                        cniIngressRules:
                          description: "Ingress rules for traffic between nodes. Default: the rules for Calico."
                          items:
                            properties:
                              description:
                                description: Purpose of the rule.
                                type: string
                              fromPort:
                                description: First port of the range.
                                format: int64
                                type: integer
                              protocol:
                                description: Protocol.
                                type: string
                              toPort:
                                description: Last port of the range.
                                format: int64
                                type: integer
                            required:
                              - description
                              - fromPort
                              - protocol
                              - toPort
                            type: object
                          type: array
                      type: object
                    nodePortIngressRuleCidrBlocks:
                      description: CIDR blocks that may access NodePorts.
                      items:
                        type: string
                      type: array
                    securityGroupOverrides:
                      additionalProperties:
                        type: string
                      description: "Existing security groups to use, by role."
                      type: object
                    subnets:
                      description: "Subnets, existing or to be created. When absent, the provider creates subnets in each zone."
                      items:
                        properties:
                          availabilityZone:
                            description: Availability zone.
                            type: string
                          cidrBlock:
                            description: IPv4 range in CIDR notation.
                            type: string
                          id:
                            description: "ID of an existing subnet, or a name for a new one."
                            type: string
                          ipv6CidrBlock:
                            description: IPv6 range in CIDR notation.
                            type: string
                          isIpv6:
                            description: Whether the subnet has IPv6 addresses.
                            type: boolean
                          isPublic:
                            description: Whether the subnet has a route to the internet gateway.
                            type: boolean
                          natGatewayId:
                            description: ID of the subnet's NAT gateway.
                            type: string
                          parentZoneName:
                            description: Parent of the subnet's zone.
                            type: string
                          resourceID:
                            description: ID of the subnet in AWS.
                            type: string
                          routeTableId:
                            description: ID of the subnet's route table.
                            type: string
                          tags:
                            additionalProperties:
                              type: string
                            description: Tags by key.
                            type: object
                          zoneType:
                            description: Type of the subnet's zone.
                            enum:
                              - availability-zone
                              - local-zone
                              - wavelength-zone
                            type: string
                        required:
                          - id
                        type: object
                      type: array
                      x-kubernetes-list-map-keys:
                        - id
                      x-kubernetes-list-type: map
                    vpc:
                      description: The VPC.
                      properties:
                        availabilityZoneSelection:
                          default: Ordered
                          description: How zones are chosen if the region has more than availabilityZoneUsageLimit.
                          enum:
                            - Ordered
                            - Random
                          type: string
                        availabilityZoneUsageLimit:
                          default: 3
                          description: Maximum number of zones.
                          format: int32
                          minimum: 1.0
                          type: integer
                        carrierGatewayId:
                          description: "ID of the carrier gateway, for Wavelength zones."
                          type: string
                          x-kubernetes-validations:
                            - message: Carrier Gateway ID must start with 'cagw-'
                              rule: self.startsWith('cagw-')
                        cidrBlock:
                          description: IPv4 range in CIDR notation.
                          type: string
                        elasticIpPool:
                          description: Pool that provides public addresses.
                          properties:
                            publicIpv4Pool:
                              description: ID of your own address pool.
                              maxLength: 30
                              type: string
                            publicIpv4PoolFallbackOrder:
                              description: Source of the address when the pool is empty.
                              enum:
                                - amazon-pool
                                - none
                              type: string
                              x-kubernetes-validations:
                                - message: allowed values are 'none' and 'amazon-pool'
                                  rule: "self in ['none','amazon-pool']"
                          type: object
                        emptyRoutesDefaultVPCSecurityGroup:
                          description: Whether the provider removes all rules of the default security group.
                          type: boolean
                        id:
                          description: ID of an existing VPC; when absent the provider creates one. Immutable once set.
                          type: string
                        internetGatewayId:
                          description: ID of the internet gateway.
                          type: string
                        ipamPool:
                          description: IPAM pool that provides the CIDR block. Cannot be set with cidrBlock.
                          properties:
                            id:
                              description: ID of the pool.
                              type: string
                            name:
                              description: Name of the pool.
                              type: string
                            netmaskLength:
                              description: Prefix length of the range.
                              format: int64
                              type: integer
                          type: object
                        ipv6:
                          description: "IPv6 settings. If set, the network is dual stack."
                          properties:
                            cidrBlock:
                              description: IPv6 range in CIDR notation.
                              type: string
                            egressOnlyInternetGatewayId:
                              description: ID of the egress-only internet gateway.
                              type: string
                            ipamPool:
                              description: IPAM pool that provides the CIDR block.
                              properties:
                                id:
                                  description: ID of the pool.
                                  type: string
                                name:
                                  description: Name of the pool.
                                  type: string
                                netmaskLength:
                                  description: Prefix length of the range.
                                  format: int64
                                  type: integer
                              type: object
                            poolId:
                              description: ID of your own IPv6 address pool (BYOIP).
                              type: string
                          type: object
                        privateDnsHostnameTypeOnLaunch:
                          description: Type of host names in the subnets.
                          enum:
                            - ip-name
                            - resource-name
                          type: string
                        secondaryCidrBlocks:
                          description: Secondary CIDR blocks of the VPC.
                          items:
                            properties:
                              ipv4CidrBlock:
                                description: IPv4 range in CIDR notation.
                                minLength: 1
                                type: string
                            required:
                              - ipv4CidrBlock
                            type: object
                          type: array
                        subnetSchema:
                          default: PreferPrivate
                          description: Whether private or public subnets get the larger CIDR blocks.
                          enum:
                            - PreferPrivate
                            - PreferPublic
                          type: string
                        tags:
                          additionalProperties:
                            type: string
                          description: Tags by key.
                          type: object
                      type: object
                  type: object
                oidcIdentityProviderConfig:
                  description: An OIDC identity provider that authenticates users of the cluster.
                  properties:
                    clientId:
                      description: Audience of the tokens.
                      type: string
                    groupsClaim:
                      description: The claim with the user's groups.
                      type: string
                    groupsPrefix:
                      description: Prefix of the groups.
                      type: string
                    identityProviderConfigName:
                      description: Name of the configuration in EKS.
                      type: string
                    issuerUrl:
                      description: URL of the issuer.
                      type: string
                    requiredClaims:
                      additionalProperties:
                        type: string
                      description: Claims that each token must have.
                      type: object
                    tags:
                      additionalProperties:
                        type: string
                      description: Tags by key.
                      type: object
                    usernameClaim:
                      description: The claim with the user's name.
                      type: string
                    usernamePrefix:
                      description: Prefix of the user names.
                      type: string
                  type: object
                partition:
                  description: "AWS partition, such as aws or aws-cn."
                  type: string
                podIdentityAssociations:
                  description: "IAM roles of ServiceAccounts, through EKS Pod Identity. Pods get their credentials from the add-on eks-pod-identity-agent."
                  items:
                    properties:
                      roleARN:
                        description: ARN of an IAM role in the cluster's account that trusts pods.eks.amazonaws.com.
                        type: string
                      serviceAccountName:
                        description: Name of the ServiceAccount in the workload cluster.
                        type: string
                      serviceAccountNamespace:
                        default: default
                        description: Namespace of the ServiceAccount.
                        type: string
                      targetRoleARN:
                        description: "ARN of a role that roleARN then assumes, in any account."
                        type: string
                    required:
                      - roleARN
                      - serviceAccountName
                      - serviceAccountNamespace
                    type: object
                  maxItems: 200
                  type: array
                region:
                  description: AWS region. Immutable.
                  type: string
                restrictPrivateSubnets:
                  default: false
                  description: Whether the control plane uses only the private subnets.
                  type: boolean
                roleAdditionalPolicies:
                  description: "ARNs of additional IAM policies. If set, the provider creates the role. The policies must be listed in the setting capi.aws.role-policies."
                  items:
                    type: string
                  maxItems: 20
                  type: array
                roleName:
                  description: Existing IAM role of the cluster. Default eks-controlplane.cluster-api-provider-aws.sigs.k8s.io.
                  maxLength: 64
                  minLength: 2
                  type: string
                rolePath:
                  description: Path of a role that the provider creates. Not supported.
                  type: string
                rolePermissionsBoundary:
                  description: Permissions boundary of a role that the provider creates. Not supported.
                  type: string
                secondaryCidrBlock:
                  description: "Secondary CIDR block of the VPC for Pods, with a subnet in each zone."
                  type: string
                sshKeyName:
                  description: Name of the EC2 key pair; empty for none.
                  type: string
                tokenMethod:
                  default: iam-authenticator
                  description: The program that the user kubeconfig runs to get tokens.
                  enum:
                    - iam-authenticator
                    - aws-cli
                  type: string
                upgradePolicy:
                  description: "Whether the cluster enters extended support, or EKS upgrades it."
                  enum:
                    - extended
                    - standard
                  type: string
                version:
                  description: "Kubernetes version; EKS ignores the patch number. Default: EKS chooses."
                  pattern: "^v?[0-9]{1,3}\\.[0-9]{1,3}(\\.[0-9]{1,3})?$"
                  type: string
                vpcCni:
                  description: Settings of the DaemonSet aws-node.
                  properties:
                    disable:
                      default: false
                      description: Whether the provider deletes the VPC CNI.
                      type: boolean
                    env:
                      description: Environment variables of the container aws-node.
                      items:
                        properties:
                          name:
                            type: string
                          value:
                            type: string
                          valueFrom:
                            properties:
                              configMapKeyRef:
                                properties:
                                  key:
                                    type: string
                                  name:
                                    type: string
                                  optional:
                                    type: boolean
                                required:
                                  - key
                                type: object
                              fieldRef:
                                properties:
                                  apiVersion:
                                    type: string
                                  fieldPath:
                                    type: string
                                required:
                                  - fieldPath
                                type: object
                              fileKeyRef:
                                properties:
                                  key:
                                    type: string
                                  optional:
                                    type: boolean
                                  path:
                                    type: string
                                  volumeName:
                                    type: string
                                required:
                                  - key
                                  - path
                                  - volumeName
                                type: object
                              resourceFieldRef:
                                properties:
                                  containerName:
                                    type: string
                                  divisor:
                                    anyOf:
                                      - type: integer
                                      - type: string
                                    pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                                    x-kubernetes-int-or-string: true
                                  resource:
                                    type: string
                                required:
                                  - resource
                                type: object
                              secretKeyRef:
                                properties:
                                  key:
                                    type: string
                                  name:
                                    type: string
                                  optional:
                                    type: boolean
                                required:
                                  - key
                                type: object
                            type: object
                        required:
                          - name
                        type: object
                      type: array
                  type: object
              type: object
            status:
              properties:
                addons:
                  description: The installed add-ons.
                  items:
                    properties:
                      arn:
                        description: ARN of the add-on.
                        type: string
                      issues:
                        description: Problems that EKS reports.
                        items:
                          properties:
                            message:
                              description: Description of the problem.
                              type: string
                          type: object
                        type: array
                      name:
                        description: Name of the add-on.
                        type: string
                      serviceAccountRoleARN:
                        description: IAM role of the add-on's service account.
                        type: string
                      status:
                        description: "State of the add-on, as reported by EKS."
                        type: string
                      version:
                        description: The installed version.
                        type: string
                    type: object
                  type: array
                bastion:
                  description: The bastion instance.
                  properties:
                    addresses:
                      description: Addresses of the instance.
                      items:
                        properties:
                          address:
                            description: The address.
                            maxLength: 256
                            minLength: 1
                            type: string
                          type:
                            description: Type of the address.
                            enum:
                              - Hostname
                              - ExternalIP
                              - InternalIP
                              - ExternalDNS
                              - InternalDNS
                            type: string
                        required:
                          - address
                          - type
                        type: object
                      type: array
                    assignPrimaryIPv6:
                      description: Whether the primary interface gets a primary IPv6 address.
                      type: string
                    availabilityZone:
                      description: Availability zone.
                      type: string
                    capacityReservationId:
                      description: Capacity reservation to launch into.
                      type: string
                    capacityReservationPreference:
                      description: "Whether capacity reservations may, must or must not be used."
                      enum:
                        - ""
                        - None
                        - CapacityReservationsOnly
                        - Open
                      type: string
                    cpuOptions:
                      description: CPU features of the instance.
                      minProperties: 1
                      properties:
                        confidentialCompute:
                          description: Whether the instance's memory is encrypted (confidential computing).
                          enum:
                            - Disabled
                            - AMDEncryptedVirtualizationNestedPaging
                          type: string
                        nestedVirtualization:
                          description: Whether the instance can run virtual machines.
                          enum:
                            - enabled
                            - disabled
                          type: string
                      type: object
                    dynamicHostAllocation:
                      description: Allocate a dedicated host for the instance.
                      properties:
                        tags:
                          additionalProperties:
                            type: string
                          description: Tags by key.
                          type: object
                      type: object
                    ebsOptimized:
                      description: Whether the instance is EBS-optimized.
                      type: boolean
                    enaSupport:
                      description: Whether the instance has enhanced networking.
                      type: boolean
                    hostAffinity:
                      description: Whether a stopped instance stays on its dedicated host.
                      enum:
                        - default
                        - host
                      type: string
                    hostID:
                      description: Dedicated host to launch on.
                      type: string
                    iamProfile:
                      description: IAM instance profile of the instance.
                      type: string
                    id:
                      description: ID of the instance.
                      type: string
                    imageId:
                      description: Machine image of the instance.
                      type: string
                    instanceMetadataOptions:
                      description: Access to the instance metadata service.
                      properties:
                        httpEndpoint:
                          default: enabled
                          description: Whether the instance metadata service is enabled.
                          enum:
                            - enabled
                            - disabled
                          type: string
                        httpProtocolIpv6:
                          default: disabled
                          description: Whether the metadata service is reachable over IPv6.
                          enum:
                            - enabled
                            - disabled
                          type: string
                        httpPutResponseHopLimit:
                          default: 1
                          description: "Hop limit for responses of the metadata service, 1 to 64."
                          format: int64
                          maximum: 64.0
                          minimum: 1.0
                          type: integer
                        httpTokens:
                          default: optional
                          description: Whether a session token is required.
                          enum:
                            - optional
                            - required
                          type: string
                        instanceMetadataTags:
                          default: disabled
                          description: Whether the metadata service exposes the instance's tags.
                          enum:
                            - enabled
                            - disabled
                          type: string
                      type: object
                    instanceState:
                      description: State of the instance.
                      type: string
                    ipv6Address:
                      description: IPv6 address.
                      type: string
                    marketType:
                      description: Billing model of the instance.
                      enum:
                        - OnDemand
                        - Spot
                        - CapacityBlock
                      type: string
                    networkInterfaceType:
                      description: Type of the primary network interface.
                      type: string
                    networkInterfaces:
                      description: IDs of existing network interfaces to use; two at most.
                      items:
                        type: string
                      type: array
                    nonRootVolumes:
                      description: Additional volumes.
                      items:
                        properties:
                          deviceName:
                            description: "Device name, such as /dev/sdb; required for disks other than the root."
                            type: string
                          encrypted:
                            description: Whether the volume is encrypted.
                            type: boolean
                          encryptionKey:
                            description: KMS key; the account's default when absent.
                            type: string
                          iops:
                            description: Operations per second; required for io1 and io2.
                            format: int64
                            type: integer
                          size:
                            description: Size in GiB; at least 8.
                            format: int64
                            minimum: 8.0
                            type: integer
                          throughput:
                            description: Throughput in MiB/s; gp3 only.
                            format: int64
                            type: integer
                          type:
                            description: "Type of volume, such as gp3 or io2."
                            type: string
                        required:
                          - size
                        type: object
                      type: array
                    placementGroupName:
                      description: Placement group the instance joins.
                      type: string
                    placementGroupPartition:
                      description: "Partition of the placement group, 1 to 7."
                      format: int64
                      maximum: 7.0
                      minimum: 1.0
                      type: integer
                    privateDnsName:
                      description: Private DNS names of the instance.
                      properties:
                        enableResourceNameDnsAAAARecord:
                          description: Whether the resource name resolves to IPv6.
                          type: boolean
                        enableResourceNameDnsARecord:
                          description: Whether the resource name resolves to IPv4.
                          type: boolean
                        hostnameType:
                          description: Whether names derive from the IP address or the instance ID.
                          enum:
                            - ip-name
                            - resource-name
                          type: string
                      type: object
                    privateIp:
                      description: Private IPv4 address.
                      type: string
                    publicIPOnLaunch:
                      description: Whether the instance gets a public address on launch.
                      type: boolean
                    publicIp:
                      description: Public IPv4 address.
                      type: string
                    rootVolume:
                      description: Disk with the operating system.
                      properties:
                        deviceName:
                          description: "Device name, such as /dev/sdb; required for disks other than the root."
                          type: string
                        encrypted:
                          description: Whether the volume is encrypted.
                          type: boolean
                        encryptionKey:
                          description: KMS key; the account's default when absent.
                          type: string
                        iops:
                          description: Operations per second; required for io1 and io2.
                          format: int64
                          type: integer
                        size:
                          description: Size in GiB; at least 8.
                          format: int64
                          minimum: 8.0
                          type: integer
                        throughput:
                          description: Throughput in MiB/s; gp3 only.
                          format: int64
                          type: integer
                        type:
                          description: "Type of volume, such as gp3 or io2."
                          type: string
                      required:
                        - size
                      type: object
                    securityGroupIds:
                      description: Security groups of the instance.
                      items:
                        type: string
                      type: array
                    spotMarketOptions:
                      description: Run as a spot instance; on demand when absent.
                      properties:
                        maxPrice:
                          description: Highest price per hour in US dollars; the on-demand price when absent.
                          type: string
                      type: object
                    sshKeyName:
                      description: Name of the EC2 key pair; empty for none.
                      type: string
                    subnetId:
                      description: Subnet of the instance.
                      type: string
                    tags:
                      additionalProperties:
                        type: string
                      description: Tags by key.
                      type: object
                    tenancy:
                      description: Whether other accounts may use the same hardware.
                      type: string
                    type:
                      description: EC2 instance type.
                      type: string
                    userData:
                      description: "User data of the instance, in base64."
                      type: string
                    volumeIDs:
                      description: Volumes of the instance.
                      items:
                        type: string
                      type: array
                  required:
                    - id
                  type: object
                conditions:
                  description: "Conditions of the object, one for each type."
                  items:
                    properties:
                      cause:
                        additionalProperties:
                          type: string
                        description: "Details for programs, where one reason covers several states."
                        type: object
                      lastTransitionTime:
                        description: Time of the last change of status.
                        format: date-time
                        type: string
                      message:
                        description: Description of the cause.
                        maxLength: 10240
                        minLength: 1
                        type: string
                      reason:
                        description: Code of the cause.
                        maxLength: 256
                        minLength: 1
                        type: string
                      severity:
                        description: "Error, Warning or Info when the status is False; otherwise absent."
                        maxLength: 32
                        type: string
                      status:
                        description: "True, False or Unknown."
                        type: string
                      type:
                        description: Type of the condition.
                        maxLength: 256
                        minLength: 1
                        type: string
                    required:
                      - lastTransitionTime
                      - status
                      - type
                    type: object
                  type: array
                externalManagedControlPlane:
                  default: true
                  description: "Always true: the control plane has no Machines."
                  type: boolean
                failureDomains:
                  additionalProperties:
                    properties:
                      attributes:
                        additionalProperties:
                          type: string
                        description: Additional attributes.
                        type: object
                      controlPlane:
                        description: Whether control plane Machines may run in this zone.
                        type: boolean
                    type: object
                  description: "Availability zones for Machines, by name."
                  type: object
                initialized:
                  description: The kubeconfig exists.
                  type: boolean
                networkStatus:
                  description: Network resources that exist.
                  properties:
                    apiServerElb:
                      description: Load balancer of the API server.
                      properties:
                        arn:
                          description: ARN; classic load balancers have none.
                          type: string
                        attributes:
                          description: Attributes of a classic load balancer.
                          properties:
                            crossZoneLoadBalancing:
                              description: Whether the load balancer forwards to targets in all zones.
                              type: boolean
                            idleTimeout:
                              description: Nanoseconds after which an idle connection is closed.
                              format: int64
                              type: integer
                          type: object
                        availabilityZones:
                          description: Availability zones of the load balancer.
                          items:
                            type: string
                          type: array
                        dnsName:
                          description: DNS name.
                          type: string
                        elbAttributes:
                          additionalProperties:
                            type: string
                          description: Attributes by key.
                          type: object
                        elbListeners:
                          description: Listeners.
                          items:
                            properties:
                              port:
                                description: Port.
                                format: int64
                                type: integer
                              protocol:
                                description: Protocol.
                                type: string
                              targetGroup:
                                description: Target group of the listener.
                                properties:
                                  ipType:
                                    description: Address family of the targets.
                                    type: string
                                  name:
                                    description: Name of the target group.
                                    maxLength: 32
                                    type: string
                                  port:
                                    description: Port.
                                    format: int64
                                    type: integer
                                  protocol:
                                    description: Protocol.
                                    enum:
                                      - tcp
                                      - tls
                                      - udp
                                      - TCP
                                      - TLS
                                      - UDP
                                    type: string
                                  targetGroupHealthCheck:
                                    description: Health check of the targets.
                                    properties:
                                      intervalSeconds:
                                        description: Seconds between health checks.
                                        format: int64
                                        type: integer
                                      path:
                                        description: Path of an HTTP check.
                                        type: string
                                      port:
                                        description: Port.
                                        type: string
                                      protocol:
                                        description: Protocol.
                                        type: string
                                      thresholdCount:
                                        description: Consecutive successful checks that make a target healthy.
                                        format: int64
                                        type: integer
                                      timeoutSeconds:
                                        description: "Timeout of a health check, in seconds."
                                        format: int64
                                        type: integer
                                      unhealthyThresholdCount:
                                        description: Consecutive failed checks that make a target unhealthy.
                                        format: int64
                                        type: integer
                                    type: object
                                  vpcId:
                                    description: VPC of the targets.
                                    type: string
                                required:
                                  - name
                                  - port
                                  - protocol
                                  - vpcId
                                type: object
                            required:
                              - port
                              - protocol
                              - targetGroup
                            type: object
                          type: array
                        healthChecks:
                          description: Health check of a classic load balancer.
                          properties:
                            healthyThreshold:
                              description: Consecutive successful checks that make an instance healthy.
                              format: int64
                              type: integer
                            interval:
                              description: Nanoseconds between health checks.
                              format: int64
                              type: integer
                            target:
                              description: "Target of the check, protocol:port[/path]."
                              type: string
                            timeout:
                              description: "Timeout of a health check, in nanoseconds."
                              format: int64
                              type: integer
                            unhealthyThreshold:
                              description: Consecutive failed checks that make an instance unhealthy.
                              format: int64
                              type: integer
                          required:
                            - healthyThreshold
                            - interval
                            - target
                            - timeout
                            - unhealthyThreshold
                          type: object
                        listeners:
                          description: Listeners of a classic load balancer.
                          items:
                            properties:
                              instancePort:
                                description: Port of the instance.
                                format: int64
                                type: integer
                              instanceProtocol:
                                description: Protocol used to connect to the instance.
                                type: string
                              port:
                                description: Port.
                                format: int64
                                type: integer
                              protocol:
                                description: Protocol.
                                type: string
                            required:
                              - instancePort
                              - instanceProtocol
                              - port
                              - protocol
                            type: object
                          type: array
                        loadBalancerIPAddressType:
                          description: Address family for clients.
                          enum:
                            - ipv4
                            - dualstack
                            - dualstack-without-public-ipv4
                          type: string
                        loadBalancerType:
                          description: Type of load balancer.
                          enum:
                            - classic
                            - elb
                            - alb
                            - nlb
                          type: string
                        name:
                          description: Name.
                          type: string
                        scheme:
                          description: Whether the load balancer is internet-facing or internal.
                          type: string
                        securityGroupIds:
                          description: Security groups of the load balancer.
                          items:
                            type: string
                          type: array
                        subnetIds:
                          description: Subnets of the load balancer.
                          items:
                            type: string
                          type: array
                        tags:
                          additionalProperties:
                            type: string
                          description: Tags by key.
                          type: object
                      type: object
                    natGatewaysIPs:
                      description: Public addresses of the NAT gateways.
                      items:
                        type: string
                      type: array
                    secondaryAPIServerELB:
                      description: Second load balancer of the API server.
                      properties:
                        arn:
                          description: ARN; classic load balancers have none.
                          type: string
                        attributes:
                          description: Attributes of a classic load balancer.
                          properties:
                            crossZoneLoadBalancing:
                              description: Whether the load balancer forwards to targets in all zones.
                              type: boolean
                            idleTimeout:
                              description: Nanoseconds after which an idle connection is closed.
                              format: int64
                              type: integer
                          type: object
                        availabilityZones:
                          description: Availability zones of the load balancer.
                          items:
                            type: string
                          type: array
                        dnsName:
                          description: DNS name.
                          type: string
                        elbAttributes:
                          additionalProperties:
                            type: string
                          description: Attributes by key.
                          type: object
                        elbListeners:
                          description: Listeners.
                          items:
                            properties:
                              port:
                                description: Port.
                                format: int64
                                type: integer
                              protocol:
                                description: Protocol.
                                type: string
                              targetGroup:
                                description: Target group of the listener.
                                properties:
                                  ipType:
                                    description: Address family of the targets.
                                    type: string
                                  name:
                                    description: Name of the target group.
                                    maxLength: 32
                                    type: string
                                  port:
                                    description: Port.
                                    format: int64
                                    type: integer
                                  protocol:
                                    description: Protocol.
                                    enum:
                                      - tcp
                                      - tls
                                      - udp
                                      - TCP
                                      - TLS
                                      - UDP
                                    type: string
                                  targetGroupHealthCheck:
                                    description: Health check of the targets.
                                    properties:
                                      intervalSeconds:
                                        description: Seconds between health checks.
                                        format: int64
                                        type: integer
                                      path:
                                        description: Path of an HTTP check.
                                        type: string
                                      port:
                                        description: Port.
                                        type: string
                                      protocol:
                                        description: Protocol.
                                        type: string
                                      thresholdCount:
                                        description: Consecutive successful checks that make a target healthy.
                                        format: int64
                                        type: integer
                                      timeoutSeconds:
                                        description: "Timeout of a health check, in seconds."
                                        format: int64
                                        type: integer
                                      unhealthyThresholdCount:
                                        description: Consecutive failed checks that make a target unhealthy.
                                        format: int64
                                        type: integer
                                    type: object
                                  vpcId:
                                    description: VPC of the targets.
                                    type: string
                                required:
                                  - name
                                  - port
                                  - protocol
                                  - vpcId
                                type: object
                            required:
                              - port
                              - protocol
                              - targetGroup
                            type: object
                          type: array
                        healthChecks:
                          description: Health check of a classic load balancer.
                          properties:
                            healthyThreshold:
                              description: Consecutive successful checks that make an instance healthy.
                              format: int64
                              type: integer
                            interval:
                              description: Nanoseconds between health checks.
                              format: int64
                              type: integer
                            target:
                              description: "Target of the check, protocol:port[/path]."
                              type: string
                            timeout:
                              description: "Timeout of a health check, in nanoseconds."
                              format: int64
                              type: integer
                            unhealthyThreshold:
                              description: Consecutive failed checks that make an instance unhealthy.
                              format: int64
                              type: integer
                          required:
                            - healthyThreshold
                            - interval
                            - target
                            - timeout
                            - unhealthyThreshold
                          type: object
                        listeners:
                          description: Listeners of a classic load balancer.
                          items:
                            properties:
                              instancePort:
                                description: Port of the instance.
                                format: int64
                                type: integer
                              instanceProtocol:
                                description: Protocol used to connect to the instance.
                                type: string
                              port:
                                description: Port.
                                format: int64
                                type: integer
                              protocol:
                                description: Protocol.
                                type: string
                            required:
                              - instancePort
                              - instanceProtocol
                              - port
                              - protocol
                            type: object
                          type: array
                        loadBalancerIPAddressType:
                          description: Address family for clients.
                          enum:
                            - ipv4
                            - dualstack
                            - dualstack-without-public-ipv4
                          type: string
                        loadBalancerType:
                          description: Type of load balancer.
                          enum:
                            - classic
                            - elb
                            - alb
                            - nlb
                          type: string
                        name:
                          description: Name.
                          type: string
                        scheme:
                          description: Whether the load balancer is internet-facing or internal.
                          type: string
                        securityGroupIds:
                          description: Security groups of the load balancer.
                          items:
                            type: string
                          type: array
                        subnetIds:
                          description: Subnets of the load balancer.
                          items:
                            type: string
                          type: array
                        tags:
                          additionalProperties:
                            type: string
                          description: Tags by key.
                          type: object
                      type: object
                    securityGroups:
                      additionalProperties:
                        properties:
                          id:
                            description: ID of the security group.
                            type: string
                          ingressRule:
                            description: Ingress rules of the security group.
                            items:
                              properties:
                                cidrBlocks:
                                  description: IPv4 ranges that the rule allows.
                                  items:
                                    type: string
                                  type: array
                                description:
                                  description: Purpose of the rule.
                                  type: string
                                fromPort:
                                  description: First port of the range.
                                  format: int64
                                  type: integer
                                ipv6CidrBlocks:
                                  description: IPv6 ranges that the rule allows.
                                  items:
                                    type: string
                                  type: array
                                natGatewaysIPsSource:
                                  description: Whether the rule allows the addresses of the NAT gateways.
                                  type: boolean
                                protocol:
                                  description: Protocol.
                                  enum:
                                    - "-1"
                                    - "4"
                                    - tcp
                                    - udp
                                    - icmp
                                    - "58"
                                    - "50"
                                  type: string
                                sourceSecurityGroupIds:
                                  description: Security groups that the rule allows. Cannot be set with CIDR blocks.
                                  items:
                                    type: string
                                  type: array
                                sourceSecurityGroupRoles:
                                  description: Roles of security groups that the rule allows. Cannot be set with CIDR blocks.
                                  items:
                                    enum:
                                      - bastion
                                      - node
                                      - controlplane
                                      - apiserver-lb
                                      - lb
                                      - node-eks-additional
                                    type: string
                                  type: array
                                toPort:
                                  description: Last port of the range.
                                  format: int64
                                  type: integer
                              required:
                                - description
                                - fromPort
                                - protocol
                                - toPort
                              type: object
                            type: array
                          name:
                            description: Name of the security group.
                            type: string
                          tags:
                            additionalProperties:
                              type: string
                            description: Tags by key.
                            type: object
                        required:
                          - id
                          - name
                        type: object
                      description: Security groups by role.
                      type: object
                  type: object
                observedGeneration:
                  description: The generation that this status describes.
                  format: int64
                  type: integer
                oidcProvider:
                  description: The OIDC provider in IAM.
                  properties:
                    arn:
                      description: ARN of the OIDC provider.
                      type: string
                    trustPolicy:
                      description: Template of a trust policy for the IAM roles of ServiceAccounts.
                      type: string
                  type: object
                ready:
                  default: false
                  description: The cluster is ready for nodes.
                  type: boolean
                version:
                  description: "The running Kubernetes version, with the prefix v and a patch number."
                  type: string
              required:
                - ready
              type: object
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
          type: object
      served: true
      storage: true
      subresources:
        status: {}
