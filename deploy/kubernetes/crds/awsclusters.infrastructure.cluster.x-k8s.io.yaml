apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1_v1beta2
  name: awsclusters.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AWSCluster
    categories:
      - cluster-api
    listKind: AWSClusterList
    plural: awsclusters
    shortNames:
      - awsc
    singular: awscluster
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
        - jsonPath: .spec.controlPlaneEndpoint
          name: Endpoint
          priority: 1
          type: string
        - jsonPath: .status.bastion.publicIp
          name: Bastion IP
          type: string
        - jsonPath: .status.bastion.ipv6Address
          name: Bastion IPv6
          type: string
      name: v1beta2
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                additionalTags:
                  additionalProperties:
                    type: string
                  description: Additional tags for every AWS resource that the provider creates.
                  type: object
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
                controlPlaneEndpoint:
                  description: Address of the API server; set from the load balancer. Immutable once set.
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
                controlPlaneLoadBalancer:
                  description: Load balancer of the API server.
                  properties:
                    additionalListeners:
                      description: Additional listeners. Not supported for classic load balancers.
                      items:
                        properties:
                          healthCheck:
                            description: Health check of the targets.
                            properties:
                              intervalSeconds:
                                description: Seconds between health checks.
                                format: int64
                                maximum: 300.0
                                minimum: 5.0
                                type: integer
                              path:
                                description: Path of an HTTP check.
                                type: string
                              port:
                                description: Port.
                                type: string
                              protocol:
                                description: Protocol.
                                enum:
                                  - TCP
                                  - HTTP
                                  - HTTPS
                                type: string
                              thresholdCount:
                                description: Consecutive successful checks that make a target healthy.
                                format: int64
                                maximum: 10.0
                                minimum: 2.0
                                type: integer
                              timeoutSeconds:
                                description: "Timeout of a health check, in seconds."
                                format: int64
                                maximum: 120.0
                                minimum: 2.0
                                type: integer
                              unhealthyThresholdCount:
                                description: Consecutive failed checks that make a target unhealthy.
                                format: int64
                                maximum: 10.0
                                minimum: 2.0
                                type: integer
                            type: object
                          port:
                            description: Port.
                            format: int64
                            maximum: 65535.0
                            minimum: 1.0
                            type: integer
                          protocol:
                            default: TCP
                            description: Protocol.
                            enum:
                              - TCP
                            type: string
                          targetGroupIPType:
                            description: Address family of the targets.
                            enum:
                              - ipv4
                              - ipv6
                            type: string
                        required:
                          - port
                        type: object
                      type: array
                      x-kubernetes-list-map-keys:
                        - port
                      x-kubernetes-list-type: map
                    additionalSecurityGroups:
                      description: IDs of additional security groups.
                      items:
                        type: string
                      type: array
                    crossZoneLoadBalancing:
                      description: Whether each node of the load balancer forwards to targets in all zones.
                      type: boolean
                    disableHostsRewrite:
                      description: Whether control plane nodes reach the endpoint through the load balancer instead of locally.
                      type: boolean
                    dnsResolutionCheck:
                      description: Whether the load balancer's DNS name must resolve before the cluster is ready.
                      enum:
                        - None
                        - Enabled
                      type: string
                    healthCheck:
                      description: Health check of the targets.
                      properties:
                        intervalSeconds:
                          description: Seconds between health checks.
                          format: int64
                          maximum: 300.0
                          minimum: 5.0
                          type: integer
                        thresholdCount:
                          description: Consecutive successful checks that make a target healthy.
                          format: int64
                          maximum: 10.0
                          minimum: 2.0
                          type: integer
                        timeoutSeconds:
                          description: "Timeout of a health check, in seconds."
                          format: int64
                          maximum: 120.0
                          minimum: 2.0
                          type: integer
                        unhealthyThresholdCount:
                          description: Consecutive failed checks that make a target unhealthy.
                          format: int64
                          maximum: 10.0
                          minimum: 2.0
                          type: integer
                      type: object
                    healthCheckProtocol:
                      description: Protocol of the health check. Immutable for network load balancers.
                      enum:
                        - TCP
                        - SSL
                        - HTTP
                        - HTTPS
                        - TLS
                        - UDP
                      type: string
                    ingressRules:
                      description: Rules of the load balancer's security group.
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
                    loadBalancerType:
                      default: classic
                      description: Type of the load balancer; disabled creates none.
                      enum:
                        - classic
                        - elb
                        - alb
                        - nlb
                        - disabled
                      type: string
                    name:
                      description: Name of the load balancer; derived from the cluster's name when absent. Immutable.
                      maxLength: 32
                      pattern: "^[A-Za-z0-9]([A-Za-z0-9]{0,31}|[-A-Za-z0-9]{0,30}[A-Za-z0-9])$"
                      type: string
                    preserveClientIP:
                      description: Whether targets see the client's address.
                      type: boolean
                    scheme:
                      default: internet-facing
                      description: Whether the load balancer is internet-facing or internal. Immutable.
                      enum:
                        - internet-facing
                        - internal
                      type: string
                    subnets:
                      description: IDs or names of the load balancer's subnets.
                      items:
                        type: string
                      type: array
                    targetGroupIPType:
                      description: Address family of the targets.
                      enum:
                        - ipv4
                        - ipv6
                      type: string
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
                  description: "Operating system of the image to look up, such as ubuntu-24.04."
                  type: string
                imageLookupFormat:
                  description: "Name pattern of the machine image, with the variables {{.BaseOS}} and {{.K8sVersion}}."
                  type: string
                imageLookupOrg:
                  description: AWS account that owns the image.
                  type: string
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
                partition:
                  description: "AWS partition, such as aws or aws-cn."
                  type: string
                region:
                  description: AWS region. Immutable.
                  type: string
                s3Bucket:
                  description: S3 bucket for bootstrap data in Ignition format.
                  properties:
                    bestEffortDeleteObjects:
                      description: Whether a failed deletion of an object is ignored.
                      type: boolean
                    controlPlaneIAMInstanceProfile:
                      description: "Instance profile of control plane instances, which may read the bucket."
                      type: string
                    name:
                      description: Name of the bucket.
                      maxLength: 63
                      minLength: 3
                      pattern: "^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$"
                      type: string
                    nodesIAMInstanceProfiles:
                      description: "Instance profiles of worker instances, which may read the bucket."
                      items:
                        type: string
                      type: array
                    presignedURLDuration:
                      description: "How long a presigned URL is valid, such as 1h. If set, instances read the bucket by URL."
                      format: duration
                      type: string
                  required:
                    - name
                  type: object
                secondaryControlPlaneLoadBalancer:
                  description: "A second load balancer of the API server, such as an internal one."
                  properties:
                    additionalListeners:
                      description: Additional listeners. Not supported for classic load balancers.
                      items:
                        properties:
                          healthCheck:
                            description: Health check of the targets.
                            properties:
                              intervalSeconds:
                                description: Seconds between health checks.
                                format: int64
                                maximum: 300.0
                                minimum: 5.0
                                type: integer
                              path:
                                description: Path of an HTTP check.
                                type: string
                              port:
                                description: Port.
                                type: string
                              protocol:
                                description: Protocol.
                                enum:
                                  - TCP
                                  - HTTP
                                  - HTTPS
                                type: string
                              thresholdCount:
                                description: Consecutive successful checks that make a target healthy.
                                format: int64
                                maximum: 10.0
                                minimum: 2.0
                                type: integer
                              timeoutSeconds:
                                description: "Timeout of a health check, in seconds."
                                format: int64
                                maximum: 120.0
                                minimum: 2.0
                                type: integer
                              unhealthyThresholdCount:
                                description: Consecutive failed checks that make a target unhealthy.
                                format: int64
                                maximum: 10.0
                                minimum: 2.0
                                type: integer
                            type: object
                          port:
                            description: Port.
                            format: int64
                            maximum: 65535.0
                            minimum: 1.0
                            type: integer
                          protocol:
                            default: TCP
                            description: Protocol.
                            enum:
                              - TCP
                            type: string
                          targetGroupIPType:
                            description: Address family of the targets.
                            enum:
                              - ipv4
                              - ipv6
                            type: string
                        required:
                          - port
                        type: object
                      type: array
                      x-kubernetes-list-map-keys:
                        - port
                      x-kubernetes-list-type: map
                    additionalSecurityGroups:
                      description: IDs of additional security groups.
                      items:
                        type: string
                      type: array
                    crossZoneLoadBalancing:
                      description: Whether each node of the load balancer forwards to targets in all zones.
                      type: boolean
                    disableHostsRewrite:
                      description: Whether control plane nodes reach the endpoint through the load balancer instead of locally.
                      type: boolean
                    dnsResolutionCheck:
                      description: Whether the load balancer's DNS name must resolve before the cluster is ready.
                      enum:
                        - None
                        - Enabled
                      type: string
                    healthCheck:
                      description: Health check of the targets.
                      properties:
                        intervalSeconds:
                          description: Seconds between health checks.
                          format: int64
                          maximum: 300.0
                          minimum: 5.0
                          type: integer
                        thresholdCount:
                          description: Consecutive successful checks that make a target healthy.
                          format: int64
                          maximum: 10.0
                          minimum: 2.0
                          type: integer
                        timeoutSeconds:
                          description: "Timeout of a health check, in seconds."
                          format: int64
                          maximum: 120.0
                          minimum: 2.0
                          type: integer
                        unhealthyThresholdCount:
                          description: Consecutive failed checks that make a target unhealthy.
                          format: int64
                          maximum: 10.0
                          minimum: 2.0
                          type: integer
                      type: object
                    healthCheckProtocol:
                      description: Protocol of the health check. Immutable for network load balancers.
                      enum:
                        - TCP
                        - SSL
                        - HTTP
                        - HTTPS
                        - TLS
                        - UDP
                      type: string
                    ingressRules:
                      description: Rules of the load balancer's security group.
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
                    loadBalancerType:
                      default: classic
                      description: Type of the load balancer; disabled creates none.
                      enum:
                        - classic
                        - elb
                        - alb
                        - nlb
                        - disabled
                      type: string
                    name:
                      description: Name of the load balancer; derived from the cluster's name when absent. Immutable.
                      maxLength: 32
                      pattern: "^[A-Za-z0-9]([A-Za-z0-9]{0,31}|[-A-Za-z0-9]{0,30}[A-Za-z0-9])$"
                      type: string
                    preserveClientIP:
                      description: Whether targets see the client's address.
                      type: boolean
                    scheme:
                      default: internet-facing
                      description: Whether the load balancer is internet-facing or internal. Immutable.
                      enum:
                        - internet-facing
                        - internal
                      type: string
                    subnets:
                      description: IDs or names of the load balancer's subnets.
                      items:
                        type: string
                      type: array
                    targetGroupIPType:
                      description: Address family of the targets.
                      enum:
                        - ipv4
                        - ipv6
                      type: string
                  type: object
                sshKeyName:
                  description: Name of the EC2 key pair; empty for none.
                  type: string
              type: object
            status:
              properties:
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
                ready:
                  default: false
                  description: The infrastructure is provisioned.
                  type: boolean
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
    - deprecated: true
      name: v1beta1
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
      served: true
      storage: false
      subresources:
        status: {}
