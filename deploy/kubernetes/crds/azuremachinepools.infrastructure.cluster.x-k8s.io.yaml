apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta1
  name: azuremachinepools.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AzureMachinePool
    categories:
      - cluster-api
    listKind: AzureMachinePoolList
    plural: azuremachinepools
    shortNames:
      - amp
    singular: azuremachinepool
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .status.replicas
          name: Replicas
          type: string
        - jsonPath: .status.ready
          name: Ready
          type: string
        - jsonPath: .status.provisioningState
          name: State
          type: string
        - jsonPath: .spec.providerID
          name: VMSS ID
          priority: 1
          type: string
        - jsonPath: .spec.template.vmSize
          name: VM Size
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
                  description: "Tags of the scale set, in addition to those of the AzureCluster."
                  type: object
                identity:
                  description: Type of managed identity of the instances.
                  enum:
                    - None
                    - SystemAssigned
                    - UserAssigned
                  type: string
                location:
                  description: Azure region; must match that of the AzureCluster.
                  type: string
                orchestrationMode:
                  description: How Azure manages the instances. Flexible is not supported.
                  enum:
                    - Flexible
                    - Uniform
                  type: string
                platformFaultDomainCount:
                  description: Number of fault domains over which the instances are spread.
                  format: int32
                  maximum: 5.0
                  minimum: 1.0
                  type: integer
                providerID:
                  description: Identifier of the scale set. Set by the provider.
                  type: string
                providerIDList:
                  description: The providerIDs of the instances. Set by the provider.
                  items:
                    type: string
                  type: array
                roleAssignmentName:
                  description: "Deprecated: name of the role assignment; use systemAssignedIdentityRole."
                  type: string
                strategy:
                  description: How outdated instances are replaced.
                  properties:
                    rollingUpdate:
                      description: The limits of a rollout.
                      properties:
                        deletePolicy:
                          description: Which instances are deleted first. Only Oldest is supported.
                          enum:
                            - Random
                            - Newest
                            - Oldest
                          type: string
                        maxSurge:
                          anyOf:
                            - type: integer
                            - type: string
                          description: "Extra instances that a rollout may add: a number or a percentage. Default 1."
                          x-kubernetes-int-or-string: true
                        maxUnavailable:
                          anyOf:
                            - type: integer
                            - type: string
                          description: "Replicas that may be unavailable: a number or a percentage. Default 0."
                          x-kubernetes-int-or-string: true
                      type: object
                    type:
                      description: The kind of strategy.
                      enum:
                        - RollingUpdate
                      type: string
                  type: object
                systemAssignedIdentityRole:
                  description: "Role of the scale set's managed identity, if identity is SystemAssigned."
                  properties:
                    definitionID:
                      description: The role. Default Contributor.
                      type: string
                    name:
                      description: "Name of the assignment, a UUID."
                      type: string
                    scope:
                      description: Scope of the role assignment. Defaults to the subscription.
                      type: string
                  type: object
                template:
                  description: Settings of the instances. Changing them replaces the instances.
                  properties:
                    acceleratedNetworking:
                      description: "Deprecated: use networkInterfaces."
                      type: boolean
                    additionalCapabilities:
                      description: Capabilities that the instances get.
                      properties:
                        ultraSSDEnabled:
                          description: Whether ultra disks may be attached.
                          type: boolean
                      type: object
                    dataDisks:
                      description: Additional disks of each instance.
                      items:
                        properties:
                          cachingType:
                            description: Caching. Default ReadWrite.
                            enum:
                              - None
                              - ReadOnly
                              - ReadWrite
                            type: string
                          diskSizeGB:
                            description: Size in GB.
                            format: int32
                            type: integer
                          lun:
                            description: "Logical unit number, 0 to 63. Assigned when absent."
                            format: int32
                            type: integer
                          managedDisk:
                            description: Storage of the disk.
                            properties:
                              diskEncryptionSet:
                                description: Disk encryption set.
                                properties:
                                  id:
                                    description: Azure's identifier.
                                    type: string
                                type: object
                              securityProfile:
                                description: Encryption of a confidential machine's disk.
                                properties:
                                  diskEncryptionSet:
                                    description: Disk encryption set.
                                    properties:
                                      id:
                                        description: Azure's identifier.
                                        type: string
                                    type: object
                                  securityEncryptionType:
                                    description: Which data is encrypted.
                                    enum:
                                      - VMGuestStateOnly
                                      - DiskWithVMGuestState
                                    type: string
                                type: object
                              storageAccountType:
                                description: "Type of storage, such as Premium_LRS."
                                type: string
                            type: object
                          nameSuffix:
                            description: Suffix that is appended to the machine's name to form the disk's name.
                            type: string
                        required:
                          - diskSizeGB
                          - nameSuffix
                        type: object
                      type: array
                    diagnostics:
                      description: Where Azure stores the serial console log.
                      properties:
                        boot:
                          description: Boot diagnostics.
                          properties:
                            storageAccountType:
                              description: Where the diagnostics are stored.
                              enum:
                                - Managed
                                - UserManaged
                                - Disabled
                              type: string
                            userManaged:
                              description: Your own storage account.
                              properties:
                                storageAccountURI:
                                  description: URI of the storage account.
                                  maxLength: 1024
                                  pattern: ^https://
                                  type: string
                              required:
                                - storageAccountURI
                              type: object
                          required:
                            - storageAccountType
                          type: object
                      type: object
                    disableVMBootstrapExtension:
                      description: "Has no effect: the provider never installs the VM bootstrap extension."
                      type: boolean
                    image:
                      description: VM image; the upstream reference image for the MachinePool's version when absent.
                      properties:
                        computeGallery:
                          description: An image of a compute gallery.
                          properties:
                            gallery:
                              description: Name of the gallery.
                              minLength: 1
                              type: string
                            name:
                              description: Name of the image.
                              minLength: 1
                              type: string
                            plan:
                              description: Purchase plan of the image.
                              properties:
                                offer:
                                  description: Offer that contains the image.
                                  minLength: 1
                                  type: string
                                publisher:
                                  description: Publisher of the image.
                                  minLength: 1
                                  type: string
                                sku:
                                  description: SKU of the offer.
                                  minLength: 1
                                  type: string
                              required:
                                - offer
                                - publisher
                                - sku
                              type: object
                            resourceGroup:
                              description: Resource group of the gallery; a community gallery when absent.
                              type: string
                            subscriptionID:
                              description: Subscription of the gallery; a community gallery when absent.
                              type: string
                            version:
                              description: Version of the image.
                              minLength: 1
                              type: string
                          required:
                            - gallery
                            - name
                            - version
                          type: object
                        id:
                          description: Azure resource ID of a managed image.
                          type: string
                        marketplace:
                          description: An image of the marketplace.
                          properties:
                            offer:
                              description: Offer that contains the image.
                              minLength: 1
                              type: string
                            publisher:
                              description: Publisher of the image.
                              minLength: 1
                              type: string
                            sku:
                              description: SKU of the offer.
                              minLength: 1
                              type: string
                            thirdPartyImage:
                              default: false
                              description: Whether the image needs a purchase plan of its publisher.
                              type: boolean
                            version:
                              description: Version of the image.
                              minLength: 1
                              type: string
                          required:
                            - offer
                            - publisher
                            - sku
                            - version
                          type: object
                        sharedGallery:
                          description: "Deprecated: an image of a shared gallery."
                          properties:
                            gallery:
                              description: Name of the gallery.
                              minLength: 1
                              type: string
                            name:
                              description: Name of the image.
                              minLength: 1
                              type: string
                            offer:
                              description: Offer of the plan.
                              type: string
                            publisher:
                              description: Publisher of the plan.
                              type: string
                            resourceGroup:
                              description: Resource group of the gallery.
                              minLength: 1
                              type: string
                            sku:
                              description: Plan.
                              type: string
                            subscriptionID:
                              description: Subscription of the gallery.
                              minLength: 1
                              type: string
                            version:
                              description: Version of the image.
                              minLength: 1
                              type: string
                          required:
                            - gallery
                            - name
                            - resourceGroup
                            - subscriptionID
                            - version
                          type: object
                      type: object
                    networkInterfaces:
                      description: "The network interfaces of each instance, the primary one first."
                      items:
                        properties:
                          acceleratedNetworking:
                            description: Whether accelerated networking is enabled; depends on the size when absent.
                            type: boolean
                          privateIPConfigs:
                            description: Number of private addresses. Default 1.
                            format: int32
                            type: integer
                          subnetName:
                            description: Name of the subnet.
                            type: string
                        type: object
                      type: array
                    osDisk:
                      description: The disk of the operating system.
                      properties:
                        cachingType:
                          description: Caching. Default None.
                          enum:
                            - None
                            - ReadOnly
                            - ReadWrite
                          type: string
                        diffDiskSettings:
                          description: "If set, the OS disk is ephemeral and is stored on the VM's physical host."
                          properties:
                            option:
                              description: Only Local.
                              enum:
                                - Local
                              type: string
                            placement:
                              description: Placement of the ephemeral disk on the physical host.
                              enum:
                                - CacheDisk
                                - NvmeDisk
                                - ResourceDisk
                              type: string
                          required:
                            - option
                          type: object
                        diskSizeGB:
                          description: Size in GB; that of the image when absent.
                          format: int32
                          type: integer
                        managedDisk:
                          description: Storage of the disk.
                          properties:
                            diskEncryptionSet:
                              description: Disk encryption set.
                              properties:
                                id:
                                  description: Azure's identifier.
                                  type: string
                              type: object
                            securityProfile:
                              description: Encryption of a confidential machine's disk.
                              properties:
                                diskEncryptionSet:
                                  description: Disk encryption set.
                                  properties:
                                    id:
                                      description: Azure's identifier.
                                      type: string
                                  type: object
                                securityEncryptionType:
                                  description: Which data is encrypted.
                                  enum:
                                    - VMGuestStateOnly
                                    - DiskWithVMGuestState
                                  type: string
                              type: object
                            storageAccountType:
                              description: "Type of storage, such as Premium_LRS."
                              type: string
                          type: object
                        osType:
                          default: Linux
                          description: Linux or Windows.
                          type: string
                      required:
                        - osType
                      type: object
                    securityProfile:
                      description: Encryption and trusted launch.
                      properties:
                        encryptionAtHost:
                          description: Whether encryption at host is enabled.
                          type: boolean
                        securityType:
                          description: "Security type of the machine, such as TrustedLaunch."
                          enum:
                            - ConfidentialVM
                            - TrustedLaunch
                          type: string
                        uefiSettings:
                          description: "UEFI settings: secure boot and virtual TPM."
                          properties:
                            secureBootEnabled:
                              description: Whether secure boot is enabled.
                              type: boolean
                            vTpmEnabled:
                              description: Whether the machine has a virtual TPM.
                              type: boolean
                          type: object
                      type: object
                    spotVMOptions:
                      description: Runs the instances as Spot VMs.
                      properties:
                        evictionPolicy:
                          description: What happens to an evicted machine.
                          enum:
                            - Deallocate
                            - Delete
                          type: string
                        maxPrice:
                          anyOf:
                            - type: integer
                            - type: string
                          description: Maximum price per hour in US dollars; the on-demand price when absent.
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                          x-kubernetes-int-or-string: true
                      type: object
                    sshPublicKey:
                      description: "SSH public key of the user capi, in base64. When empty, nobody can log in."
                      type: string
                    subnetName:
                      description: "Deprecated: use networkInterfaces."
                      type: string
                    terminateNotificationTimeout:
                      description: Minutes of advance notice that Azure gives before it terminates an instance.
                      format: int32
                      maximum: 15.0
                      minimum: 5.0
                      type: integer
                    vmSize:
                      description: "Size of the instances, such as Standard_D2s_v3."
                      type: string
                  required:
                    - osDisk
                    - vmSize
                  type: object
                userAssignedIdentities:
                  description: "The identities of the instances, if identity is UserAssigned."
                  items:
                    properties:
                      providerID:
                        description: "Azure resource ID of the identity, with the prefix azure://."
                        type: string
                    required:
                      - providerID
                    type: object
                  type: array
                zoneBalance:
                  description: "Whether zones must stay strictly balanced, even if Azure then cannot start an instance."
                  type: boolean
              required:
                - location
                - template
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
                  description: The instances of the scale set.
                  items:
                    properties:
                      instanceID:
                        description: ID of the instance in the scale set.
                        type: string
                      instanceName:
                        description: Hostname of the instance.
                        type: string
                      latestModelApplied:
                        description: Whether the instance is up to date. Renewing the join token does not affect this.
                        type: boolean
                      providerID:
                        description: The providerID of the instance's Node.
                        type: string
                      provisioningState:
                        description: Azure's provisioning state of the instance.
                        type: string
                      version:
                        description: Kubernetes version that the instance was created with.
                        type: string
                    type: object
                  type: array
                provisioningState:
                  description: Azure's provisioning state of the scale set.
                  type: string
                ready:
                  description: The scale set exists.
                  type: boolean
                replicas:
                  description: Number of running instances.
                  format: int32
                  type: integer
                version:
                  description: Kubernetes version of new instances.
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
