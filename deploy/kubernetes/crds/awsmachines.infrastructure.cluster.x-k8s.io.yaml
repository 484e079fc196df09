apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1_v1beta2
  name: awsmachines.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AWSMachine
    categories:
      - cluster-api
    listKind: AWSMachineList
    plural: awsmachines
    shortNames:
      - awsm
    singular: awsmachine
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.labels.cluster\.x-k8s\.io/cluster-name
          name: Cluster
          type: string
        - jsonPath: .status.instanceState
          name: State
          type: string
        - jsonPath: .status.ready
          name: Ready
          type: string
        - jsonPath: .spec.providerID
          name: InstanceID
          type: string
        - jsonPath: ".metadata.ownerReferences[?(@.kind==\"Machine\")].name"
          name: Machine
          type: string
      name: v1beta2
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                additionalSecurityGroups:
                  description: Additional security groups.
                  items:
                    properties:
                      filters:
                        description: Filters of the EC2 API that select the resource.
                        items:
                          properties:
                            name:
                              description: Name of the filter.
                              type: string
                            values:
                              description: Values of the filter.
                              items:
                                type: string
                              type: array
                          required:
                            - name
                            - values
                          type: object
                        type: array
                      id:
                        description: ID of the resource.
                        type: string
                    type: object
                  type: array
                additionalTags:
                  additionalProperties:
                    type: string
                  description: Additional tags for every AWS resource that the provider creates.
                  type: object
                ami:
                  description: Machine image.
                  properties:
                    eksLookupType:
                      description: Family of EKS-optimized images in which to look up the AMI.
                      enum:
                        - AmazonLinux
                        - AmazonLinuxGPU
                        - AmazonLinux2023
                        - AmazonLinux2023GPU
                      type: string
                    id:
                      description: ID of the image; looked up when absent.
                      type: string
                  type: object
                assignPrimaryIPv6:
                  description: Whether the primary interface gets a primary IPv6 address.
                  enum:
                    - enabled
                    - disabled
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
                cloudInit:
                  description: How cloud-init receives the bootstrap data.
                  properties:
                    insecureSkipSecretsManager:
                      description: Whether user data contains the bootstrap data itself instead of a reference to a secret.
                      type: boolean
                    secretCount:
                      description: Number of secrets that contain the bootstrap data; set by the provider.
                      format: int32
                      type: integer
                    secretPrefix:
                      description: Prefix of the secrets' names; set by the provider.
                      type: string
                    secureSecretsBackend:
                      description: Service that stores the bootstrap data for the instance. Default secrets-manager.
                      enum:
                        - secrets-manager
                        - ssm-parameter-store
                      type: string
                  type: object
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
                elasticIpPool:
                  description: Elastic IP pool that provides the public address.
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
                hostAffinity:
                  default: default
                  description: Whether a stopped instance stays on its dedicated host.
                  enum:
                    - default
                    - host
                  type: string
                hostID:
                  description: Dedicated host to launch on.
                  maxLength: 19
                  pattern: "^h-[0-9a-f]{17}$"
                  type: string
                iamInstanceProfile:
                  description: Name of the instance profile.
                  type: string
                ignition:
                  description: How Ignition receives the bootstrap data.
                  properties:
                    proxy:
                      description: Proxy for Ignition. Requires Ignition version 3.1 or later.
                      properties:
                        httpProxy:
                          description: Proxy for HTTP requests.
                          type: string
                        httpsProxy:
                          description: Proxy for HTTPS requests.
                          type: string
                        noProxy:
                          description: Hosts reached without proxy.
                          items:
                            maxLength: 2048
                            type: string
                          maxItems: 64
                          type: array
                      type: object
                    storageType:
                      default: ClusterObjectStore
                      description: Where the bootstrap data is stored for the instance.
                      enum:
                        - ClusterObjectStore
                        - UnencryptedUserData
                      type: string
                    tls:
                      description: Certificate authorities that Ignition trusts.
                      properties:
                        certificateAuthorities:
                          description: URLs of files with certificate authorities.
                          items:
                            maxLength: 65536
                            type: string
                          maxItems: 64
                          type: array
                      type: object
                    version:
                      description: Version of the Ignition format. Default 2.3.
                      enum:
                        - "2.3"
                        - "3.0"
                        - "3.1"
                        - "3.2"
                        - "3.3"
                        - "3.4"
                      type: string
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
                instanceID:
                  description: ID of the instance; set by the provider.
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
                instanceType:
                  description: "EC2 instance type, such as m5.large."
                  minLength: 2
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
                  enum:
                    - interface
                    - efa
                  type: string
                networkInterfaces:
                  description: IDs of existing network interfaces to use; two at most.
                  items:
                    type: string
                  maxItems: 2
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
                providerID:
                  description: "Identifier of the instance, aws:///zone/instance; set by the provider."
                  type: string
                publicIP:
                  description: Whether the instance gets a public address.
                  type: boolean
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
                securityGroupOverrides:
                  additionalProperties:
                    type: string
                  description: "Existing security groups to use, by role."
                  type: object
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
                subnet:
                  description: Subnet of the instance; chosen by failure domain when absent.
                  properties:
                    filters:
                      description: Filters of the EC2 API that select the resource.
                      items:
                        properties:
                          name:
                            description: Name of the filter.
                            type: string
                          values:
                            description: Values of the filter.
                            items:
                              type: string
                            type: array
                        required:
                          - name
                          - values
                        type: object
                      type: array
                    id:
                      description: ID of the resource.
                      type: string
                  type: object
                tenancy:
                  description: Whether other accounts may use the same hardware.
                  enum:
                    - default
                    - dedicated
                    - host
                  type: string
                uncompressedUserData:
                  description: Whether user data is sent without gzip.
                  type: boolean
              required:
                - instanceType
              type: object
              x-kubernetes-validations:
                - message: capacityReservationId may not be set when marketType is Spot
                  rule: '!has(self.capacityReservationId) || !has(self.marketType) || self.marketType != ''Spot'''
                - message: capacityReservationId cannot be set when spotMarketOptions is specified
                  rule: '!has(self.capacityReservationId) || !has(self.spotMarketOptions)'
            status:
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
                dedicatedHost:
                  description: The dedicated host on which the instance runs.
                  properties:
                    id:
                      description: ID of the dedicated host.
                      type: string
                  type: object
                failureMessage:
                  description: Message of a failure that needs manual repair.
                  type: string
                failureReason:
                  description: Code of a failure that needs manual repair.
                  type: string
                instanceState:
                  description: State of the instance.
                  type: string
                interruptible:
                  description: Whether AWS may interrupt the instance at any time.
                  type: boolean
                ready:
                  description: The instance is running.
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
