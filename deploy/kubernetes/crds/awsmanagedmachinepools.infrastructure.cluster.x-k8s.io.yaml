apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta2
  name: awsmanagedmachinepools.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AWSManagedMachinePool
    categories:
      - cluster-api
    listKind: AWSManagedMachinePoolList
    plural: awsmanagedmachinepools
    shortNames:
      - awsmmp
    singular: awsmanagedmachinepool
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .status.ready
          name: Ready
          type: string
        - jsonPath: .status.replicas
          name: Replicas
          type: integer
      name: v1beta2
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                additionalTags:
                  additionalProperties:
                    type: string
                  description: "Tags of the node group and the launch template, in addition to those of the control plane."
                  type: object
                amiType:
                  description: "Family of the image. Default: chosen by EKS for the Kubernetes version. Immutable."
                  enum:
                    - AL2_x86_64
                    - AL2_x86_64_GPU
                    - AL2_ARM_64
                    - CUSTOM
                    - BOTTLEROCKET_ARM_64
                    - BOTTLEROCKET_x86_64
                    - BOTTLEROCKET_ARM_64_FIPS
                    - BOTTLEROCKET_x86_64_FIPS
                    - BOTTLEROCKET_ARM_64_NVIDIA
                    - BOTTLEROCKET_x86_64_NVIDIA
                    - AL2023_x86_64_STANDARD
                    - AL2023_ARM_64_STANDARD
                    - AL2023_x86_64_NEURON
                    - AL2023_x86_64_NVIDIA
                    - AL2023_ARM_64_NVIDIA
                  type: string
                amiVersion:
                  description: "Release of the image, such as 1.34.2-20260101. A change replaces the instances."
                  minLength: 2
                  type: string
                availabilityZoneSubnetType:
                  description: Type of the subnets to use in the availability zones. Default private. Immutable.
                  enum:
                    - public
                    - private
                    - all
                  type: string
                availabilityZones:
                  description: "Zones of the instances. Default: the MachinePool's failure domains, else all zones. Immutable."
                  items:
                    type: string
                  maxItems: 100
                  type: array
                awsLaunchTemplate:
                  description: Configuration of the instances. A change replaces them. It cannot be added or removed later.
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
                capacityType:
                  default: onDemand
                  description: Whether the instances are on-demand or spot instances. Immutable.
                  enum:
                    - onDemand
                    - spot
                  type: string
                diskSize:
                  description: Size of the root volume in GiB. Cannot be set with awsLaunchTemplate. Immutable.
                  format: int32
                  minimum: 1.0
                  type: integer
                eksNodegroupName:
                  description: "Name in EKS. Default: the namespace and the name, joined by _. Immutable."
                  maxLength: 63
                  type: string
                instanceType:
                  description: Type of the instances. Cannot be set with awsLaunchTemplate. Default t3.medium. Immutable.
                  type: string
                labels:
                  additionalProperties:
                    type: string
                  description: Labels of the Nodes.
                  type: object
                nodeRepairConfig:
                  description: Automatic Node repair by EKS.
                  properties:
                    enabled:
                      default: false
                      description: Whether EKS replaces unhealthy Nodes.
                      type: boolean
                  type: object
                providerIDList:
                  description: The providerIDs of the instances; set by the provider.
                  items:
                    type: string
                  type: array
                remoteAccess:
                  description: SSH access to the instances. Cannot be set with awsLaunchTemplate. Immutable.
                  properties:
                    public:
                      description: Whether SSH is allowed from any address.
                      type: boolean
                    sourceSecurityGroups:
                      description: "Security groups that may connect, besides the cluster's and the bastion's."
                      items:
                        type: string
                      maxItems: 50
                      type: array
                    sshKeyName:
                      description: "Name of the SSH key. Default: the key of the control plane."
                      type: string
                  type: object
                roleAdditionalPolicies:
                  description: "ARNs of additional IAM policies. If set, the provider creates the role. The policies must be listed in the setting capi.aws.role-policies."
                  items:
                    type: string
                  maxItems: 20
                  type: array
                roleName:
                  description: "The existing IAM role of the nodes. Default: eks-nodegroup.cluster-api-provider-aws.sigs.k8s.io. Immutable."
                  type: string
                scaling:
                  description: Minimum and maximum number of replicas.
                  properties:
                    maxSize:
                      description: "Maximum number of replicas. Default: follows the MachinePool's replica count."
                      format: int32
                      maximum: 1000.0
                      minimum: 1.0
                      type: integer
                    minSize:
                      description: Minimum number of replicas. Default 0.
                      format: int32
                      maximum: 1000.0
                      minimum: 0.0
                      type: integer
                  type: object
                subnetIDs:
                  description: Subnets of the instances. They take precedence over zones. Immutable.
                  items:
                    type: string
                  maxItems: 100
                  type: array
                taints:
                  description: Taints of the Nodes.
                  items:
                    properties:
                      effect:
                        description: Effect on Pods that do not tolerate the taint.
                        enum:
                          - no-schedule
                          - no-execute
                          - prefer-no-schedule
                        type: string
                      key:
                        description: Key of the taint.
                        maxLength: 63
                        minLength: 1
                        type: string
                      value:
                        description: Value of the taint; may be empty.
                        maxLength: 63
                        type: string
                    required:
                      - effect
                      - key
                      - value
                    type: object
                  maxItems: 50
                  type: array
                updateConfig:
                  description: "How many Nodes EKS replaces at once. Default: one."
                  properties:
                    maxUnavailable:
                      description: Maximum number of unavailable Nodes. Cannot be set with maxUnavailablePercentage.
                      format: int32
                      maximum: 100.0
                      minimum: 1.0
                      type: integer
                    maxUnavailablePercentage:
                      description: Maximum percentage of unavailable Nodes.
                      format: int32
                      maximum: 100.0
                      minimum: 1.0
                      type: integer
                  type: object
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
                launchTemplateID:
                  description: ID of the launch template.
                  type: string
                launchTemplateVersion:
                  description: The latest version of the launch template.
                  type: string
                ready:
                  description: EKS has created the node group.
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
          type: object
      served: true
      storage: true
      subresources:
        status: {}
