apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta1
  name: azuremanagedcontrolplanes.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AzureManagedControlPlane
    categories:
      - cluster-api
    listKind: AzureManagedControlPlaneList
    plural: azuremanagedcontrolplanes
    shortNames:
      - amcp
    singular: azuremanagedcontrolplane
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
        - jsonPath: .status.version
          name: Version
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
                aadProfile:
                  description: Authentication with Microsoft Entra ID. Cannot be removed once set.
                  properties:
                    adminGroupObjectIDs:
                      description: Groups whose members administer the cluster.
                      items:
                        type: string
                      type: array
                    managed:
                      description: "Enables AKS-managed Entra ID authentication, with Azure RBAC in the cluster."
                      type: boolean
                  required:
                    - adminGroupObjectIDs
                    - managed
                  type: object
                additionalTags:
                  additionalProperties:
                    type: string
                  description: "Additional tags for the cluster, and for a resource group or network that the provider creates."
                  type: object
                addonProfiles:
                  description: "Add-ons that AKS runs. An entry can be disabled, but not removed."
                  items:
                    properties:
                      config:
                        additionalProperties:
                          type: string
                        description: Settings of the add-on.
                        type: object
                      enabled:
                        description: Whether the add-on runs.
                        type: boolean
                      name:
                        description: "Name of the AKS add-on, such as azurepolicy."
                        type: string
                    required:
                      - enabled
                      - name
                    type: object
                  type: array
                apiServerAccessProfile:
                  description: Limits the networks that reach the API server.
                  properties:
                    authorizedIPRanges:
                      description: IP ranges allowed to access a public API server; all when absent.
                      items:
                        type: string
                      type: array
                    enablePrivateCluster:
                      description: Gives the API server only a private address. Immutable.
                      type: boolean
                    enablePrivateClusterPublicFQDN:
                      description: Also creates a public FQDN for the private API server. Immutable.
                      type: boolean
                    privateDNSZone:
                      description: "System, None or the resource ID of your private DNS zone. Immutable."
                      type: string
                  type: object
                asoManagedClusterPatches:
                  description: "Not supported: declare such fields in an AzureASOManagedControlPlane."
                  items:
                    type: string
                  type: array
                autoUpgradeProfile:
                  description: Automatic upgrades by AKS.
                  properties:
                    upgradeChannel:
                      description: Channel for automatic upgrades by AKS. Set none to disable them.
                      enum:
                        - node-image
                        - none
                        - patch
                        - rapid
                        - stable
                      type: string
                  type: object
                autoscalerProfile:
                  description: Cluster autoscaler settings for all pools that set scaling.
                  properties:
                    balanceSimilarNodeGroups:
                      default: "false"
                      description: Keeps similar pools at the same size.
                      enum:
                        - "true"
                        - "false"
                      type: string
                    expander:
                      default: random
                      description: Strategy for choosing the pool to scale up.
                      enum:
                        - least-waste
                        - most-pods
                        - priority
                        - random
                      type: string
                    maxEmptyBulkDelete:
                      default: "10"
                      description: Maximum number of empty nodes that are deleted at the same time.
                      pattern: "^[0-9]+$"
                      type: string
                    maxGracefulTerminationSec:
                      default: "600"
                      description: Maximum seconds to wait for Pods to terminate.
                      pattern: "^[0-9]+$"
                      type: string
                    maxNodeProvisionTime:
                      default: 15m
                      description: Maximum time to wait for a new node to join.
                      pattern: "^[0-9]+m$"
                      type: string
                    maxTotalUnreadyPercentage:
                      default: "45"
                      description: Percentage of unready nodes above which autoscaling stops.
                      pattern: "^(100|[0-9]{1,2})$"
                      type: string
                    newPodScaleUpDelay:
                      default: 0s
                      description: Minimum age of a pending Pod before it triggers a scale-up.
                      format: duration
                      type: string
                    okTotalUnreadyCount:
                      default: "3"
                      description: Number of unready nodes that is tolerated regardless of their percentage.
                      pattern: "^[0-9]+$"
                      type: string
                    scaleDownDelayAfterAdd:
                      default: 10m
                      description: How long scale-down pauses after a node is added.
                      pattern: "^[0-9]+m$"
                      type: string
                    scaleDownDelayAfterDelete:
                      default: 10s
                      description: How long scale-down pauses after a node is deleted.
                      pattern: "^[0-9]+s$"
                      type: string
                    scaleDownDelayAfterFailure:
                      default: 3m
                      description: How long scale-down pauses after a failed scale-down.
                      pattern: "^[0-9]+m$"
                      type: string
                    scaleDownUnneededTime:
                      default: 10m
                      description: How long a node must be unneeded before it is removed.
                      pattern: "^[0-9]+m$"
                      type: string
                    scaleDownUnreadyTime:
                      default: 20m
                      description: How long an unready node must be unneeded before it is removed.
                      pattern: "^[0-9]+m$"
                      type: string
                    scaleDownUtilizationThreshold:
                      default: "0.5"
                      description: "Ratio of requests to capacity, 0 to 1, below which a node can be removed."
                      type: string
                    scanInterval:
                      default: 10s
                      description: Interval between scaling evaluations.
                      pattern: "^[0-9]+s$"
                      type: string
                    skipNodesWithLocalStorage:
                      default: "false"
                      description: Keeps nodes whose Pods have local volumes.
                      enum:
                        - "true"
                        - "false"
                      type: string
                    skipNodesWithSystemPods:
                      default: "true"
                      description: Keeps nodes with Pods of kube-system.
                      enum:
                        - "true"
                        - "false"
                      type: string
                  type: object
                azureEnvironment:
                  description: Azure cloud; AzurePublicCloud when absent. Immutable.
                  enum:
                    - AzurePublicCloud
                    - AzureChinaCloud
                    - AzureUSGovernmentCloud
                  type: string
                controlPlaneEndpoint:
                  description: Address of the API server. Set by the provider.
                  properties:
                    host:
                      description: Host name or address of the API server; empty until known.
                      type: string
                    port:
                      description: Port of the API server; 0 until known.
                      format: int32
                      type: integer
                  type: object
                disableLocalAccounts:
                  description: "Disables local accounts, allowing only Entra ID authentication. Immutable once set."
                  type: boolean
                dnsPrefix:
                  description: Prefix of the API server's hostname. Defaults to the object's name. Immutable.
                  pattern: "^[a-zA-Z0-9][a-zA-Z0-9-]{0,52}[a-zA-Z0-9]$"
                  type: string
                dnsServiceIP:
                  description: "IP address of the DNS Service; when absent, the address in the Service CIDR that ends in .10. Immutable."
                  type: string
                enablePreviewFeatures:
                  default: false
                  description: Only false is supported.
                  type: boolean
                extensions:
                  description: "Not supported: AKS cluster extensions."
                  items:
                    properties:
                      aksAssignedIdentityType:
                        description: Type of the identity that AKS assigns to the extension.
                        type: string
                      autoUpgradeMinorVersion:
                        description: Whether Azure installs new minor versions.
                        type: boolean
                      configurationSettings:
                        additionalProperties:
                          type: string
                        description: Settings of the extension.
                        type: object
                      extensionType:
                        description: Type of the extension.
                        type: string
                      identity:
                        description: Type of the extension's own identity.
                        type: string
                      name:
                        description: Name of the extension.
                        type: string
                      plan:
                        additionalProperties:
                          type: string
                        description: Marketplace plan of the extension.
                        type: object
                      releaseTrain:
                        description: Release train of the extension.
                        type: string
                      scope:
                        additionalProperties:
                          type: string
                        description: Namespace scope of the extension.
                        type: object
                      version:
                        description: Version of the extension.
                        type: string
                    type: object
                  type: array
                fleetsMember:
                  description: "Not supported: membership in an Azure Kubernetes fleet."
                  properties:
                    group:
                      description: Update group of the member.
                      type: string
                    managerName:
                      description: Name of the fleet.
                      type: string
                    managerResourceGroup:
                      description: Resource group of the fleet.
                      type: string
                    name:
                      description: Name of the member.
                      type: string
                  type: object
                httpProxyConfig:
                  description: HTTP proxy settings of the nodes. Immutable.
                  properties:
                    httpProxy:
                      description: URL of the proxy for HTTP.
                      type: string
                    httpsProxy:
                      description: URL of the proxy for HTTPS.
                      type: string
                    noProxy:
                      description: Hosts and IP ranges that nodes reach without the proxy.
                      items:
                        type: string
                      type: array
                    trustedCa:
                      description: "CA certificate of the proxy, in base64."
                      type: string
                  type: object
                identity:
                  description: The identity with which the control plane calls Azure.
                  properties:
                    type:
                      default: SystemAssigned
                      description: Whether AKS creates the identity (SystemAssigned) or you supply it (UserAssigned).
                      enum:
                        - SystemAssigned
                        - UserAssigned
                      type: string
                    userAssignedIdentityResourceID:
                      description: Resource ID of the identity; only with UserAssigned.
                      type: string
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
                kubeletUserAssignedIdentity:
                  description: Resource ID of the identity with which kubelets call Azure.
                  type: string
                loadBalancerProfile:
                  description: Outbound addresses and ports of the load balancer.
                  properties:
                    allocatedOutboundPorts:
                      description: Outbound ports allocated to each node; 0 lets Azure choose.
                      format: int32
                      maximum: 64000.0
                      minimum: 0.0
                      type: integer
                    idleTimeoutInMinutes:
                      description: Minutes until an idle connection is closed.
                      format: int32
                      maximum: 120.0
                      minimum: 4.0
                      type: integer
                    managedOutboundIPs:
                      description: Number of outbound IP addresses that AKS creates.
                      format: int32
                      maximum: 100.0
                      minimum: 1.0
                      type: integer
                    outboundIPPrefixes:
                      description: Resource IDs of your own public IP prefixes.
                      items:
                        type: string
                      type: array
                    outboundIPs:
                      description: Resource IDs of your own public IP addresses.
                      items:
                        type: string
                      type: array
                  type: object
                loadBalancerSKU:
                  default: Standard
                  description: SKU of the load balancer. Immutable.
                  enum:
                    - Basic
                    - Standard
                  type: string
                location:
                  description: "Azure region, such as westeurope. Immutable."
                  type: string
                machineTemplate:
                  additionalProperties:
                    type: string
                  description: "Must be empty: the control plane has no Machines."
                  type: object
                networkDataplane:
                  description: Network data plane that forwards packets. Immutable.
                  enum:
                    - azure
                    - cilium
                  type: string
                networkPlugin:
                  default: azure
                  description: CNI plugin of the cluster. Immutable.
                  enum:
                    - azure
                    - kubenet
                    - none
                  type: string
                networkPluginMode:
                  description: "With overlay, Pods do not use IP addresses from the subnet."
                  enum:
                    - overlay
                  type: string
                networkPolicy:
                  description: Engine that enforces NetworkPolicies. Immutable.
                  enum:
                    - azure
                    - calico
                    - cilium
                  type: string
                nodeResourceGroupName:
                  description: Resource group that AKS creates for nodes. Default MC_GROUP_NAME_LOCATION. Immutable.
                  type: string
                oidcIssuerProfile:
                  description: OIDC issuer that publishes the public keys for ServiceAccount tokens.
                  properties:
                    enabled:
                      default: false
                      description: Enables the OIDC issuer. It cannot be disabled afterward.
                      type: boolean
                  type: object
                outboundType:
                  description: How outbound traffic from the nodes is routed. Immutable.
                  enum:
                    - loadBalancer
                    - managedNATGateway
                    - userAssignedNATGateway
                    - userDefinedRouting
                  type: string
                resourceGroupName:
                  description: Resource group of the cluster. Defaults to the value of the cluster name label. Immutable.
                  type: string
                securityProfile:
                  description: "Security features. A feature can be disabled, but not removed."
                  properties:
                    azureKeyVaultKms:
                      description: Encrypts Secrets with your key. Requires an identity of type UserAssigned.
                      properties:
                        enabled:
                          description: Whether Secrets are encrypted with the key.
                          type: boolean
                        keyID:
                          description: URL of the key.
                          type: string
                        keyVaultNetworkAccess:
                          default: Public
                          description: Whether AKS reaches the key vault over a public or a private network.
                          enum:
                            - Public
                            - Private
                          type: string
                        keyVaultResourceID:
                          description: Resource ID of the key vault; only if keyVaultNetworkAccess is Private.
                          type: string
                      required:
                        - enabled
                        - keyID
                      type: object
                    defender:
                      description: Microsoft Defender.
                      properties:
                        logAnalyticsWorkspaceResourceID:
                          description: Resource ID of the Log Analytics workspace that receives Defender's findings.
                          type: string
                        securityMonitoring:
                          description: Threat detection.
                          properties:
                            enabled:
                              description: Whether the feature is enabled.
                              type: boolean
                          required:
                            - enabled
                          type: object
                      required:
                        - logAnalyticsWorkspaceResourceID
                        - securityMonitoring
                      type: object
                    imageCleaner:
                      description: Removes unused images from nodes.
                      properties:
                        enabled:
                          description: Whether the image cleaner is enabled.
                          type: boolean
                        intervalHours:
                          description: Hours between runs of the image cleaner.
                          format: int32
                          maximum: 2160.0
                          minimum: 24.0
                          type: integer
                      required:
                        - enabled
                      type: object
                    workloadIdentity:
                      description: Lets Pods authenticate to Azure. Requires oidcIssuerProfile.
                      properties:
                        enabled:
                          description: Whether the feature is enabled.
                          type: boolean
                      required:
                        - enabled
                      type: object
                  type: object
                sku:
                  description: Price tier of the control plane.
                  properties:
                    tier:
                      default: Free
                      description: The pricing tier. Paid is the former name of Standard.
                      enum:
                        - Free
                        - Paid
                        - Standard
                      type: string
                  type: object
                sshPublicKey:
                  description: "SSH key of the user azureuser, in base64. Without it nobody can log in. Immutable."
                  type: string
                subscriptionID:
                  description: Azure subscription. Immutable.
                  type: string
                version:
                  description: "Kubernetes version, such as v1.33.1. Downgrades are not allowed."
                  type: string
                virtualNetwork:
                  description: Virtual network of the nodes. The provider creates it if it does not exist.
                  properties:
                    cidrBlock:
                      description: "CIDR block of a new network. Default 10.0.0.0/8, with overlay 10.224.0.0/12. Immutable."
                      type: string
                    name:
                      description: Name of the network. Defaults to the object's name. Immutable.
                      type: string
                    resourceGroup:
                      description: Resource group of the network. Defaults to the cluster's resource group. Immutable.
                      type: string
                    subnet:
                      description: Default subnet for pools that do not specify one.
                      properties:
                        cidrBlock:
                          description: "CIDR block of a new subnet. Default 10.240.0.0/16, with overlay 10.224.0.0/16. Immutable."
                          type: string
                        name:
                          description: Name of the subnet. Defaults to the object's name. Immutable.
                          type: string
                        privateEndpoints:
                          description: "Not supported: private endpoints in the subnet."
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
                        serviceEndpoints:
                          description: "Service endpoints of the subnet, if the provider creates it."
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
                      type: object
                  type: object
              required:
                - identityRef
                - location
                - version
              type: object
            status:
              properties:
                autoUpgradeVersion:
                  description: Kubernetes version that the upgrade channel has reached.
                  type: string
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
                initialized:
                  description: The API server has been ready at least once.
                  type: boolean
                longRunningOperationStates:
                  description: "Unused: only the upstream Azure provider sets this list."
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
                oidcIssuerProfile:
                  description: The OIDC issuer of ServiceAccount tokens.
                  properties:
                    issuerURL:
                      description: Address of the issuer.
                      type: string
                  type: object
                ready:
                  description: The API server accepts requests.
                  type: boolean
                version:
                  description: Kubernetes version that the control plane runs.
                  type: string
              type: object
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
          required:
            - spec
          type: object
      served: true
      storage: true
      subresources:
        status: {}
