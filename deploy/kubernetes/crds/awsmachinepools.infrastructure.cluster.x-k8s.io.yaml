apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta2
  name: awsmachinepools.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AWSMachinePool
    categories:
      - cluster-api
    listKind: AWSMachinePoolList
    plural: awsmachinepools
    shortNames:
      - awsmp
    singular: awsmachinepool
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .status.ready
          name: Ready
          type: string
        - jsonPath: .status.replicas
          name: Replicas
          type: integer
        - jsonPath: .spec.minSize
          name: MinSize
          type: integer
        - jsonPath: .spec.maxSize
          name: MaxSize
          type: integer
        - jsonPath: .status.launchTemplateID
          name: LaunchTemplate ID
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
                  description: "Tags of the Auto Scaling group, the launch template and new instances, in addition to those of the AWSCluster."
                  type: object
                availabilityZoneSubnetType:
                  description: Type of the subnets to use in the availability zones. Default private.
                  enum:
                    - public
                    - private
                    - all
                  type: string
                availabilityZones:
                  description: "Zones of the instances. Default: the MachinePool's failure domains, else all zones of the cluster."
                  items:
                    type: string
                  maxItems: 100
                  type: array
                awsLaunchTemplate:
                  description: Configuration of the instances. A change replaces them.
                  properties:
                    additionalSecurityGroups:
                      description: "Additional security groups, by ID."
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
                    ami:
                      description: "The AMI. Default: the newest image for the Kubernetes version."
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
                    iamInstanceProfile:
                      description: Name of the IAM instance profile.
                      type: string
                    imageLookupBaseOS:
                      description: Operating system in the image's name.
                      type: string
                    imageLookupFormat:
                      description: "Pattern of the image's name, with {{.BaseOS}} and {{.K8sVersion}}."
                      type: string
                    imageLookupOrg:
                      description: Account that owns the image.
                      type: string
                    instanceMetadataOptions:
                      description: Options of the metadata service.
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
                      description: "Type of the instances, such as m5.large."
                      minLength: 2
                      type: string
                    name:
                      description: "Has no effect: the launch template is named after the Auto Scaling group."
                      type: string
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
                    privateDnsName:
                      description: Hostname type and private DNS records of the instances.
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
                    rootVolume:
                      description: The root volume.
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
                    spotMarketOptions:
                      description: Requests spot instances.
                      properties:
                        maxPrice:
                          description: Highest price per hour in US dollars; the on-demand price when absent.
                          type: string
                      type: object
                    sshKeyName:
                      description: "Name of the SSH key; empty for none. Default: the key of the AWSCluster."
                      type: string
                  required:
                    - instanceType
                  type: object
                capacityRebalance:
                  description: Capacity Rebalancing for spot instances. Only false is supported.
                  type: boolean
                defaultCoolDown:
                  description: "Time between two scaling activities of simple scaling policies, such as 5m. Default 300s."
                  format: duration
                  type: string
                defaultInstanceWarmup:
                  description: "Time until a new instance counts in the group's metrics, such as 5m. Default 300s."
                  format: duration
                  type: string
                ignition:
                  description: "How Ignition receives the bootstrap data. Default: as user data."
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
                lifecycleHooks:
                  description: Lifecycle hooks that pause an instance when it launches or terminates.
                  items:
                    properties:
                      defaultResult:
                        description: The result if the hook times out. Default ABANDON.
                        enum:
                          - CONTINUE
                          - ABANDON
                        type: string
                      heartbeatTimeout:
                        description: "How long an instance waits for the hook to complete, 30s to 2h. Default 1h."
                        format: duration
                        minLength: 1
                        type: string
                      lifecycleTransition:
                        description: Whether the hook pauses launching or terminating instances.
                        enum:
                          - autoscaling:EC2_INSTANCE_LAUNCHING
                          - autoscaling:EC2_INSTANCE_TERMINATING
                        type: string
                      name:
                        description: Name of the hook.
                        maxLength: 255
                        pattern: "^[A-Za-z0-9_/-]+$"
                        type: string
                      notificationMetadata:
                        description: Text that AWS adds to each notification.
                        maxLength: 4000
                        type: string
                      notificationTargetARN:
                        description: The SQS queue or SNS topic that AWS notifies.
                        maxLength: 255
                        type: string
                      roleARN:
                        description: The IAM role that AWS uses to notify the target.
                        maxLength: 255
                        type: string
                    required:
                      - lifecycleTransition
                      - name
                    type: object
                  maxItems: 50
                  type: array
                maxSize:
                  default: 1
                  description: Maximum number of replicas. Surge instances may exceed it during a rollout.
                  format: int32
                  maximum: 1000.0
                  minimum: 1.0
                  type: integer
                minSize:
                  default: 1
                  description: Minimum number of replicas.
                  format: int32
                  maximum: 1000.0
                  minimum: 0.0
                  type: integer
                mixedInstancesPolicy:
                  description: "Instance types and the share of spot instances, for new instances."
                  properties:
                    instancesDistribution:
                      description: The shares of on-demand and spot instances.
                      properties:
                        onDemandAllocationStrategy:
                          description: How AWS chooses an on-demand instance's type. Default prioritized.
                          enum:
                            - prioritized
                            - lowest-price
                          type: string
                        onDemandBaseCapacity:
                          description: The number of instances that always run on demand. Default 0.
                          format: int32
                          minimum: 0.0
                          type: integer
                        onDemandPercentageAboveBaseCapacity:
                          description: Percentage of on-demand instances above the base capacity. Default 100.
                          format: int32
                          maximum: 100.0
                          minimum: 0.0
                          type: integer
                        spotAllocationStrategy:
                          description: How AWS chooses a spot instance's type. Default lowest-price.
                          enum:
                            - lowest-price
                            - capacity-optimized
                            - capacity-optimized-prioritized
                            - price-capacity-optimized
                          type: string
                      type: object
                    overrides:
                      description: "Instance types that override the launch template's type, in order of preference."
                      items:
                        properties:
                          instanceType:
                            description: "An instance type, such as m5.large, of the image's architecture."
                            maxLength: 255
                            minLength: 2
                            type: string
                        required:
                          - instanceType
                        type: object
                      maxItems: 40
                      type: array
                  type: object
                providerID:
                  description: ARN of the Auto Scaling group; set by the provider.
                  type: string
                providerIDList:
                  description: The providerIDs of the instances; set by the provider.
                  items:
                    type: string
                  type: array
                refreshPreferences:
                  description: Settings for the rolling replacement of instances.
                  properties:
                    disable:
                      description: "If true, outdated instances are not replaced until their Machines are deleted."
                      type: boolean
                    instanceWarmup:
                      description: "Has no effect: a rollout waits until the new Machine is Available."
                      format: int64
                      type: integer
                    maxHealthyPercentage:
                      description: "Maximum number of instances during a rollout, as a percentage of the replicas. Default: one more than the replicas."
                      format: int32
                      maximum: 200.0
                      minimum: 100.0
                      type: integer
                    minHealthyPercentage:
                      description: Percentage of the replicas that must stay available during a rollout. Default 100.
                      format: int32
                      maximum: 100.0
                      minimum: 0.0
                      type: integer
                    strategy:
                      description: Rollout strategy. Only Rolling is supported.
                      enum:
                        - Rolling
                      type: string
                  type: object
                subnets:
                  description: "Subnets of the instances, by ID or by filters. They take precedence over zones. A subnet must match the filters of all entries."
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
                  maxItems: 100
                  type: array
              required:
                - awsLaunchTemplate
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
                instances:
                  description: The instances of the Auto Scaling group.
                  items:
                    properties:
                      instanceID:
                        description: ID of the instance.
                        type: string
                      version:
                        description: Kubernetes version with which the instance was launched.
                        type: string
                    type: object
                  type: array
                launchTemplateID:
                  description: ID of the launch template.
                  type: string
                launchTemplateVersion:
                  description: The version of the launch template that new instances get.
                  type: string
                ready:
                  description: The Auto Scaling group exists.
                  type: boolean
                replicas:
                  description: Number of instances.
                  format: int32
                  type: integer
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
