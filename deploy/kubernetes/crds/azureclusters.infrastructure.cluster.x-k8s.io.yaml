apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta1
  name: azureclusters.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AzureCluster
    categories:
      - cluster-api
    listKind: AzureClusterList
    plural: azureclusters
    singular: azurecluster
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.labels.cluster\.x-k8s\.io/cluster-name
          name: Cluster
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
          name: Ready
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
          name: Reason
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
          name: Message
          priority: 1
          type: string
        - jsonPath: .spec.resourceGroup
          name: Resource Group
          type: string
        - jsonPath: .spec.subscriptionID
          name: SubscriptionID
          priority: 1
          type: string
        - jsonPath: .spec.location
          name: Location
          type: string
        - jsonPath: .spec.controlPlaneEndpoint.host
          name: Endpoint
          priority: 1
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1beta1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                additionalTags:
                  additionalProperties:
                    type: string
                  description: Additional tags for every Azure resource that the provider creates.
                  type: object
                armEndpoint:
                  description: Address of Azure Resource Manager; only with azureEnvironment AzureStackCloud.
                  type: string
                azureEnvironment:
                  description: Azure cloud. Default AzurePublicCloud. Immutable.
                  enum:
                    - AzurePublicCloud
                    - AzureChinaCloud
                    - AzureUSGovernmentCloud
                    - AzureStackCloud
                  type: string
                bastionSpec:
                  description: Azure Bastion for SSH access into the network.
                  properties:
                    azureBastion:
                      description: An Azure Bastion.
                      properties:
                        enableTunneling:
                          description: Whether native clients may use tunnels. Default false.
                          type: boolean
                        name:
                          description: Name of the bastion. Defaults to the cluster's name plus -azure-bastion.
                          type: string
                        publicIP:
                          description: Public IP address of the bastion.
                          properties:
                            dnsName:
                              description: Full DNS name.
                              type: string
                            ipTags:
                              description: IP tags of the address.
                              items:
                                properties:
                                  tag:
                                    description: Value of the tag.
                                    type: string
                                  type:
                                    description: Type of the tag.
                                    type: string
                                required:
                                  - tag
                                  - type
                                type: object
                              type: array
                            name:
                              description: Name.
                              type: string
                          required:
                            - name
                          type: object
                        sku:
                          description: Tier of the bastion. Default Basic.
                          enum:
                            - Basic
                            - Standard
                          type: string
                        subnet:
                          description: "Subnet of the bastion. Default AzureBastionSubnet, 10.255.255.224/27."
                          properties:
                            cidrBlocks:
                              description: "Address ranges. Default 10.0.0.0/16 for the control plane, 10.n.0.0/16 for nodes."
                              items:
                                type: string
                              type: array
                            id:
                              description: Azure resource ID; set by the provider.
                              type: string
                            name:
                              description: Name.
                              type: string
                            natGateway:
                              description: NAT gateway for outbound traffic.
                              properties:
                                id:
                                  description: Azure resource ID; set by the provider.
                                  type: string
                                ip:
                                  description: Public IP address of the NAT gateway.
                                  properties:
                                    dnsName:
                                      description: Full DNS name.
                                      type: string
                                    ipTags:
                                      description: IP tags of the address.
                                      items:
                                        properties:
                                          tag:
                                            description: Value of the tag.
                                            type: string
                                          type:
                                            description: Type of the tag.
                                            type: string
                                        required:
                                          - tag
                                          - type
                                        type: object
                                      type: array
                                    name:
                                      description: Name.
                                      type: string
                                  required:
                                    - name
                                  type: object
                                name:
                                  description: Name of the NAT gateway. Defaults to the cluster's name plus -node-natgw-n.
                                  type: string
                                zones:
                                  description: Zone of the address; Azure chooses one when absent.
                                  items:
                                    type: string
                                  type: array
                              type: object
                            privateEndpoints:
                              description: "Private endpoints: Azure services with an address in the subnet."
                              items:
                                properties:
                                  applicationSecurityGroups:
                                    description: Application security groups of the endpoint.
                                    items:
                                      type: string
                                    type: array
                                  customNetworkInterfaceName:
                                    description: Name of its network interface.
                                    type: string
                                  location:
                                    description: Region.
                                    type: string
                                  manualApproval:
                                    description: Whether the owner of the service must approve the connection.
                                    type: boolean
                                  name:
                                    description: Name of the endpoint.
                                    type: string
                                  privateIPAddresses:
                                    description: Private IP addresses of the endpoint.
                                    items:
                                      type: string
                                    type: array
                                  privateLinkServiceConnections:
                                    description: Connections to services.
                                    items:
                                      properties:
                                        groupIDs:
                                          description: Group IDs of the service's subresources to connect to.
                                          items:
                                            type: string
                                          type: array
                                        name:
                                          description: Name of the connection.
                                          type: string
                                        privateLinkServiceID:
                                          description: Azure resource ID of the service.
                                          type: string
                                        requestMessage:
                                          description: Message for the person who approves the connection.
                                          maxLength: 140
                                          type: string
                                      type: object
                                    type: array
                                required:
                                  - name
                                type: object
                              type: array
                              x-kubernetes-list-map-keys:
                                - name
                              x-kubernetes-list-type: map
                            role:
                              description: Role of the machines that use the subnet.
                              enum:
                                - node
                                - control-plane
                                - bastion
                                - cluster
                                - all
                              type: string
                            routeTable:
                              description: Route table of the subnet.
                              properties:
                                id:
                                  description: Azure resource ID; set by the provider.
                                  type: string
                                name:
                                  description: Name of the route table. Defaults to the cluster's name plus -node-routetable.
                                  type: string
                              type: object
                            securityGroup:
                              description: Network security group of the subnet.
                              properties:
                                id:
                                  description: Azure resource ID; set by the provider.
                                  type: string
                                name:
                                  description: Name of the security group. Defaults to the cluster's name plus -controlplane-nsg or -node-nsg.
                                  type: string
                                securityRules:
                                  description: Rules of the security group.
                                  items:
                                    properties:
                                      action:
                                        default: Allow
                                        description: Allow or Deny. Default Allow.
                                        enum:
                                          - Allow
                                          - Deny
                                        type: string
                                      description:
                                        description: Purpose of the rule.
                                        type: string
                                      destination:
                                        description: "Destination, as an address range or a service tag."
                                        type: string
                                      destinationPorts:
                                        description: Destination ports; * for all.
                                        type: string
                                      direction:
                                        description: Inbound or Outbound.
                                        enum:
                                          - Inbound
                                          - Outbound
                                        type: string
                                      name:
                                        description: Name of the rule.
                                        type: string
                                      priority:
                                        description: "Priority, 100 to 4096; lower numbers are applied first. Assigned from 2200 on when absent."
                                        format: int32
                                        type: integer
                                      protocol:
                                        description: Protocol; * for all.
                                        enum:
                                          - '*'
                                          - Tcp
                                          - Udp
                                          - Icmp
                                        type: string
                                      source:
                                        description: "Source, as an address range or a service tag."
                                        type: string
                                      sourcePorts:
                                        description: Source ports; * for all.
                                        type: string
                                      sources:
                                        description: "Sources, as address ranges or service tags."
                                        items:
                                          type: string
                                        type: array
                                    required:
                                      - description
                                      - direction
                                      - name
                                      - protocol
                                    type: object
                                  type: array
                                  x-kubernetes-list-map-keys:
                                    - name
                                  x-kubernetes-list-type: map
                                tags:
                                  additionalProperties:
                                    type: string
                                  description: Tags of the resource; set by the provider.
                                  type: object
                              type: object
                            serviceEndpoints:
                              description: "Service endpoints: Azure services that the subnet reaches directly."
                              items:
                                properties:
                                  locations:
                                    description: Regions of the service.
                                    items:
                                      type: string
                                    type: array
                                  service:
                                    description: "Name of the service, such as Microsoft.Storage."
                                    type: string
                                required:
                                  - locations
                                  - service
                                type: object
                              type: array
                              x-kubernetes-list-map-keys:
                                - service
                              x-kubernetes-list-type: map
                          required:
                            - name
                            - role
                          type: object
                      type: object
                  type: object
                cloudProviderConfigOverrides:
                  description: "Values of azure.json, the configuration of the cloud provider inside the cluster."
                  properties:
                    backOffs:
                      description: Retries of failed API calls.
                      properties:
                        cloudProviderBackoff:
                          description: Whether failed API calls are retried.
                          type: boolean
                        cloudProviderBackoffDuration:
                          description: "Initial retry delay, in seconds."
                          format: int32
                          type: integer
                        cloudProviderBackoffExponent:
                          anyOf:
                            - type: integer
                            - type: string
                          description: Factor by which the retry delay grows.
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                          x-kubernetes-int-or-string: true
                        cloudProviderBackoffJitter:
                          anyOf:
                            - type: integer
                            - type: string
                          description: Jitter of the retry delay.
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                          x-kubernetes-int-or-string: true
                        cloudProviderBackoffRetries:
                          description: Maximum number of retries.
                          format: int32
                          type: integer
                      type: object
                    rateLimits:
                      description: Rate limits by resource.
                      items:
                        properties:
                          config:
                            description: The limit.
                            properties:
                              cloudProviderRateLimit:
                                description: Whether the rate of calls is limited.
                                type: boolean
                              cloudProviderRateLimitBucket:
                                description: Maximum burst of reads.
                                format: int32
                                type: integer
                              cloudProviderRateLimitBucketWrite:
                                description: Maximum burst of writes.
                                format: int32
                                type: integer
                              cloudProviderRateLimitQPS:
                                anyOf:
                                  - type: integer
                                  - type: string
                                description: Reads per second.
                                pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                                x-kubernetes-int-or-string: true
                              cloudProviderRateLimitQPSWrite:
                                anyOf:
                                  - type: integer
                                  - type: string
                                description: Writes per second.
                                pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                                x-kubernetes-int-or-string: true
                            type: object
                          name:
                            description: Name of the rate limit.
                            enum:
                              - defaultRateLimit
                              - routeRateLimit
                              - subnetsRateLimit
                              - interfaceRateLimit
                              - routeTableRateLimit
                              - loadBalancerRateLimit
                              - publicIPAddressRateLimit
                              - securityGroupRateLimit
                              - virtualMachineRateLimit
                              - storageAccountRateLimit
                              - diskRateLimit
                              - snapshotRateLimit
                              - virtualMachineScaleSetRateLimit
                              - virtualMachineSizesRateLimit
                              - availabilitySetRateLimit
                            type: string
                        required:
                          - name
                        type: object
                      type: array
                  type: object
                controlPlaneEnabled:
                  description: Whether to create the resources that a control plane needs. Default true.
                  type: boolean
                controlPlaneEndpoint:
                  description: Address of the API server; set from the load balancer. Immutable once set.
                  properties:
                    host:
                      description: Host name or address of the API server; empty until known.
                      type: string
                    port:
                      description: Port of the API server; 0 until known.
                      format: int32
                      type: integer
                  type: object
                extendedLocation:
                  description: Edge zone of the region. Immutable.
                  properties:
                    name:
                      description: Name of the edge zone.
                      type: string
                    type:
                      description: Type of the extended location.
                      enum:
                        - EdgeZone
                      type: string
                  required:
                    - name
                    - type
                  type: object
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
                  description: "Zones for the control plane, by name; all zones of the region when absent."
                  type: object
                identityRef:
                  description: The AzureClusterIdentity used to authenticate to Azure.
                  properties:
                    apiVersion:
                      description: API version of the object.
                      type: string
                    fieldPath:
                      description: Path of a field of the object.
                      type: string
                    kind:
                      description: Kind of the object.
                      type: string
                    name:
                      description: Name of the object.
                      type: string
                    namespace:
                      description: Namespace of the object; that of the cluster when absent.
                      type: string
                    resourceVersion:
                      description: Resource version of the object.
                      type: string
                    uid:
                      description: UID of the object.
                      type: string
                  type: object
                location:
                  description: "Azure region, such as westeurope. Immutable."
                  type: string
                networkSpec:
                  description: "Virtual network, subnets and load balancers."
                  properties:
                    additionalAPIServerLBPorts:
                      description: Additional ports of the API server's load balancer.
                      items:
                        properties:
                          name:
                            description: Name of the rule.
                            type: string
                          port:
                            description: Port of the load balancer and of the machines.
                            format: int32
                            type: integer
                        required:
                          - name
                          - port
                        type: object
                      type: array
                      x-kubernetes-list-map-keys:
                        - name
                      x-kubernetes-list-type: map
                    apiServerLB:
                      description: Load balancer of the API server. Default public.
                      properties:
                        availabilityZones:
                          description: "Zones of a private address, or of an outbound load balancer's addresses. Immutable."
                          items:
                            type: string
                          type: array
                        backendPool:
                          description: Pool of machines behind the load balancer.
                          properties:
                            name:
                              description: Name of the backend pool. Defaults to the load balancer's name plus -backendPool or -outboundBackendPool.
                              type: string
                          type: object
                        frontendIPs:
                          description: Frontend IP addresses of the load balancer.
                          items:
                            properties:
                              name:
                                description: Name.
                                type: string
                              privateIP:
                                description: The address in the subnet.
                                type: string
                              publicIP:
                                description: The public address.
                                properties:
                                  dnsName:
                                    description: Full DNS name.
                                    type: string
                                  ipTags:
                                    description: IP tags of the address.
                                    items:
                                      properties:
                                        tag:
                                          description: Value of the tag.
                                          type: string
                                        type:
                                          description: Type of the tag.
                                          type: string
                                      required:
                                        - tag
                                        - type
                                      type: object
                                    type: array
                                  name:
                                    description: Name.
                                    type: string
                                required:
                                  - name
                                type: object
                            required:
                              - name
                            type: object
                          type: array
                          x-kubernetes-list-map-keys:
                            - name
                          x-kubernetes-list-type: map
                        frontendIPsCount:
                          description: Number of frontend IP addresses of an outbound load balancer. Cannot be decreased.
                          format: int32
                          type: integer
                        id:
                          description: Azure resource ID; set by the provider.
                          type: string
                        idleTimeoutInMinutes:
                          description: "Minutes until an idle connection is closed, 4 to 30. Immutable."
                          format: int32
                          type: integer
                        name:
                          description: Name. Immutable.
                          type: string
                        sku:
                          description: Tier; only Standard. Immutable.
                          type: string
                        type:
                          description: Public or Internal. Immutable.
                          type: string
                      type: object
                    controlPlaneOutboundLB:
                      description: Load balancer for outbound traffic of a private control plane.
                      properties:
                        availabilityZones:
                          description: "Zones of a private address, or of an outbound load balancer's addresses. Immutable."
                          items:
                            type: string
                          type: array
                        backendPool:
                          description: Pool of machines behind the load balancer.
                          properties:
                            name:
                              description: Name of the backend pool. Defaults to the load balancer's name plus -backendPool or -outboundBackendPool.
                              type: string
                          type: object
                        frontendIPs:
                          description: Frontend IP addresses of the load balancer.
                          items:
                            properties:
                              name:
                                description: Name.
                                type: string
                              privateIP:
                                description: The address in the subnet.
                                type: string
                              publicIP:
                                description: The public address.
                                properties:
                                  dnsName:
                                    description: Full DNS name.
                                    type: string
                                  ipTags:
                                    description: IP tags of the address.
                                    items:
                                      properties:
                                        tag:
                                          description: Value of the tag.
                                          type: string
                                        type:
                                          description: Type of the tag.
                                          type: string
                                      required:
                                        - tag
                                        - type
                                      type: object
                                    type: array
                                  name:
                                    description: Name.
                                    type: string
                                required:
                                  - name
                                type: object
                            required:
                              - name
                            type: object
                          type: array
                          x-kubernetes-list-map-keys:
                            - name
                          x-kubernetes-list-type: map
                        frontendIPsCount:
                          description: Number of frontend IP addresses of an outbound load balancer. Cannot be decreased.
                          format: int32
                          type: integer
                        id:
                          description: Azure resource ID; set by the provider.
                          type: string
                        idleTimeoutInMinutes:
                          description: "Minutes until an idle connection is closed, 4 to 30. Immutable."
                          format: int32
                          type: integer
                        name:
                          description: Name. Immutable.
                          type: string
                        sku:
                          description: Tier; only Standard. Immutable.
                          type: string
                        type:
                          description: Public or Internal. Immutable.
                          type: string
                      type: object
                    nodeOutboundLB:
                      description: Load balancer for outbound traffic of nodes without a NAT gateway. Created by default with IPv6.
                      properties:
                        availabilityZones:
                          description: "Zones of a private address, or of an outbound load balancer's addresses. Immutable."
                          items:
                            type: string
                          type: array
                        backendPool:
                          description: Pool of machines behind the load balancer.
                          properties:
                            name:
                              description: Name of the backend pool. Defaults to the load balancer's name plus -backendPool or -outboundBackendPool.
                              type: string
                          type: object
                        frontendIPs:
                          description: Frontend IP addresses of the load balancer.
                          items:
                            properties:
                              name:
                                description: Name.
                                type: string
                              privateIP:
                                description: The address in the subnet.
                                type: string
                              publicIP:
                                description: The public address.
                                properties:
                                  dnsName:
                                    description: Full DNS name.
                                    type: string
                                  ipTags:
                                    description: IP tags of the address.
                                    items:
                                      properties:
                                        tag:
                                          description: Value of the tag.
                                          type: string
                                        type:
                                          description: Type of the tag.
                                          type: string
                                      required:
                                        - tag
                                        - type
                                      type: object
                                    type: array
                                  name:
                                    description: Name.
                                    type: string
                                required:
                                  - name
                                type: object
                            required:
                              - name
                            type: object
                          type: array
                          x-kubernetes-list-map-keys:
                            - name
                          x-kubernetes-list-type: map
                        frontendIPsCount:
                          description: Number of frontend IP addresses of an outbound load balancer. Cannot be decreased.
                          format: int32
                          type: integer
                        id:
                          description: Azure resource ID; set by the provider.
                          type: string
                        idleTimeoutInMinutes:
                          description: "Minutes until an idle connection is closed, 4 to 30. Immutable."
                          format: int32
                          type: integer
                        name:
                          description: Name. Immutable.
                          type: string
                        sku:
                          description: Tier; only Standard. Immutable.
                          type: string
                        type:
                          description: Public or Internal. Immutable.
                          type: string
                      type: object
                    privateDNSZone:
                      description: Whether to create a private DNS zone.
                      enum:
                        - System
                        - None
                      type: string
                    privateDNSZoneName:
                      description: Name of the private DNS zone of an internal API server. Defaults to the Cluster's name plus .capz.io. Immutable.
                      type: string
                    privateDNSZoneResourceGroup:
                      description: Resource group of the private DNS zone. Immutable.
                      type: string
                    subnets:
                      description: "Subnets: one for the control plane and at least one for nodes."
                      items:
                        properties:
                          cidrBlocks:
                            description: "Address ranges. Default 10.0.0.0/16 for the control plane, 10.n.0.0/16 for nodes."
                            items:
                              type: string
                            type: array
                          id:
                            description: Azure resource ID; set by the provider.
                            type: string
                          name:
                            description: Name.
                            type: string
                          natGateway:
                            description: NAT gateway for outbound traffic.
                            properties:
                              id:
                                description: Azure resource ID; set by the provider.
                                type: string
                              ip:
                                description: Public IP address of the NAT gateway.
                                properties:
                                  dnsName:
                                    description: Full DNS name.
                                    type: string
                                  ipTags:
                                    description: IP tags of the address.
                                    items:
                                      properties:
                                        tag:
                                          description: Value of the tag.
                                          type: string
                                        type:
                                          description: Type of the tag.
                                          type: string
                                      required:
                                        - tag
                                        - type
                                      type: object
                                    type: array
                                  name:
                                    description: Name.
                                    type: string
                                required:
                                  - name
                                type: object
                              name:
                                description: Name of the NAT gateway. Defaults to the cluster's name plus -node-natgw-n.
                                type: string
                              zones:
                                description: Zone of the address; Azure chooses one when absent.
                                items:
                                  type: string
                                type: array
                            type: object
                          privateEndpoints:
                            description: "Private endpoints: Azure services with an address in the subnet."
                            items:
                              properties:
                                applicationSecurityGroups:
                                  description: Application security groups of the endpoint.
                                  items:
                                    type: string
                                  type: array
                                customNetworkInterfaceName:
                                  description: Name of its network interface.
                                  type: string
                                location:
                                  description: Region.
                                  type: string
                                manualApproval:
                                  description: Whether the owner of the service must approve the connection.
                                  type: boolean
                                name:
                                  description: Name of the endpoint.
                                  type: string
                                privateIPAddresses:
                                  description: Private IP addresses of the endpoint.
                                  items:
                                    type: string
                                  type: array
                                privateLinkServiceConnections:
                                  description: Connections to services.
                                  items:
                                    properties:
                                      groupIDs:
                                        description: Group IDs of the service's subresources to connect to.
                                        items:
                                          type: string
                                        type: array
                                      name:
                                        description: Name of the connection.
                                        type: string
                                      privateLinkServiceID:
                                        description: Azure resource ID of the service.
                                        type: string
                                      requestMessage:
                                        description: Message for the person who approves the connection.
                                        maxLength: 140
                                        type: string
                                    type: object
                                  type: array
                              required:
                                - name
                              type: object
                            type: array
                            x-kubernetes-list-map-keys:
                              - name
                            x-kubernetes-list-type: map
                          role:
                            description: Role of the machines that use the subnet.
                            enum:
                              - node
                              - control-plane
                              - bastion
                              - cluster
                              - all
                            type: string
                          routeTable:
                            description: Route table of the subnet.
                            properties:
                              id:
                                description: Azure resource ID; set by the provider.
                                type: string
                              name:
                                description: Name of the route table. Defaults to the cluster's name plus -node-routetable.
                                type: string
                            type: object
                          securityGroup:
                            description: Network security group of the subnet.
                            properties:
                              id:
                                description: Azure resource ID; set by the provider.
                                type: string
                              name:
                                description: Name of the security group. Defaults to the cluster's name plus -controlplane-nsg or -node-nsg.
                                type: string
                              securityRules:
                                description: Rules of the security group.
                                items:
                                  properties:
                                    action:
                                      default: Allow
                                      description: Allow or Deny. Default Allow.
                                      enum:
                                        - Allow
                                        - Deny
                                      type: string
                                    description:
                                      description: Purpose of the rule.
                                      type: string
                                    destination:
                                      description: "Destination, as an address range or a service tag."
                                      type: string
                                    destinationPorts:
                                      description: Destination ports; * for all.
                                      type: string
                                    direction:
                                      description: Inbound or Outbound.
                                      enum:
                                        - Inbound
                                        - Outbound
                                      type: string
                                    name:
                                      description: Name of the rule.
                                      type: string
                                    priority:
                                      description: "Priority, 100 to 4096; lower numbers are applied first. Assigned from 2200 on when absent."
                                      format: int32
                                      type: integer
                                    protocol:
                                      description: Protocol; * for all.
                                      enum:
                                        - '*'
                                        - Tcp
                                        - Udp
                                        - Icmp
                                      type: string
                                    source:
                                      description: "Source, as an address range or a service tag."
                                      type: string
                                    sourcePorts:
                                      description: Source ports; * for all.
                                      type: string
                                    sources:
                                      description: "Sources, as address ranges or service tags."
                                      items:
                                        type: string
                                      type: array
                                  required:
                                    - description
                                    - direction
                                    - name
                                    - protocol
                                  type: object
                                type: array
                                x-kubernetes-list-map-keys:
                                  - name
                                x-kubernetes-list-type: map
                              tags:
                                additionalProperties:
                                  type: string
                                description: Tags of the resource; set by the provider.
                                type: object
                            type: object
                          serviceEndpoints:
                            description: "Service endpoints: Azure services that the subnet reaches directly."
                            items:
                              properties:
                                locations:
                                  description: Regions of the service.
                                  items:
                                    type: string
                                  type: array
                                service:
                                  description: "Name of the service, such as Microsoft.Storage."
                                  type: string
                              required:
                                - locations
                                - service
                              type: object
                            type: array
                            x-kubernetes-list-map-keys:
                              - service
                            x-kubernetes-list-type: map
                        required:
                          - name
                          - role
                        type: object
                      type: array
                      x-kubernetes-list-map-keys:
                        - name
                      x-kubernetes-list-type: map
                    vnet:
                      description: The virtual network.
                      properties:
                        cidrBlocks:
                          description: Address ranges. Default 10.0.0.0/8. Immutable.
                          items:
                            type: string
                          type: array
                        id:
                          description: Azure resource ID; set by the provider.
                          type: string
                        name:
                          description: Name of the network. Defaults to the cluster's name plus -vnet. Immutable.
                          type: string
                        peerings:
                          description: Peerings with other networks.
                          items:
                            properties:
                              forwardPeeringProperties:
                                description: Settings of the peering from this network to the other.
                                properties:
                                  allowForwardedTraffic:
                                    description: Whether forwarded traffic from the other network is allowed.
                                    type: boolean
                                  allowGatewayTransit:
                                    description: Whether the other network may use the gateways of this one.
                                    type: boolean
                                  allowVirtualNetworkAccess:
                                    description: Whether the networks can reach each other.
                                    type: boolean
                                  useRemoteGateways:
                                    description: Whether this network uses the gateways of the other one.
                                    type: boolean
                                type: object
                              remoteVnetName:
                                description: Name of the other network.
                                type: string
                              resourceGroup:
                                description: Resource group of the other network.
                                type: string
                              reversePeeringProperties:
                                description: Settings of the peering from the other network to this one.
                                properties:
                                  allowForwardedTraffic:
                                    description: Whether forwarded traffic from the other network is allowed.
                                    type: boolean
                                  allowGatewayTransit:
                                    description: Whether the other network may use the gateways of this one.
                                    type: boolean
                                  allowVirtualNetworkAccess:
                                    description: Whether the networks can reach each other.
                                    type: boolean
                                  useRemoteGateways:
                                    description: Whether this network uses the gateways of the other one.
                                    type: boolean
                                type: object
                            required:
                              - remoteVnetName
                            type: object
                          type: array
                        resourceGroup:
                          description: Resource group of an existing virtual network. Defaults to the cluster's resource group.
                          type: string
                        tags:
                          additionalProperties:
                            type: string
                          description: Tags of the resource; set by the provider.
                          type: object
                      type: object
                  type: object
                resourceGroup:
                  description: Resource group of the cluster's resources. Defaults to the cluster's name. Immutable.
                  type: string
                subscriptionID:
                  description: Azure subscription. Immutable.
                  type: string
              type: object
            status:
              properties:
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
                longRunningOperationStates:
                  description: Azure operations in progress.
                  items:
                    properties:
                      data:
                        description: URL at which Azure reports the operation's progress.
                        type: string
                      name:
                        description: Name of the changed resource.
                        type: string
                      resourceGroup:
                        description: Resource group of the changed resource.
                        type: string
                      serviceName:
                        description: Provider component that started the operation.
                        type: string
                      type:
                        description: "PUT, PATCH or DELETE."
                        type: string
                    required:
                      - data
                      - name
                      - serviceName
                      - type
                    type: object
                  type: array
                ready:
                  description: The infrastructure is provisioned.
                  type: boolean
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
