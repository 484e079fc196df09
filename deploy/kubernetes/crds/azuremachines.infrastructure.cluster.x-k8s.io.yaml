apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta1
  name: azuremachines.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AzureMachine
    categories:
      - cluster-api
    listKind: AzureMachineList
    plural: azuremachines
    singular: azuremachine
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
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
        - jsonPath: .status.vmState
          name: State
          type: string
        - jsonPath: .metadata.labels.cluster\.x-k8s\.io/cluster-name
          name: Cluster
          type: string
        - jsonPath: ".metadata.ownerReferences[?(@.kind==\"Machine\")].name"
          name: Machine
          priority: 1
          type: string
        - jsonPath: .spec.providerID
          name: VM ID
          priority: 1
          type: string
        - jsonPath: .spec.vmSize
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
                acceleratedNetworking:
                  description: "Deprecated: use networkInterfaces."
                  type: boolean
                additionalCapabilities:
                  description: Optional capabilities of the virtual machine.
                  properties:
                    ultraSSDEnabled:
                      description: Whether ultra disks may be attached.
                      type: boolean
                  type: object
                additionalTags:
                  additionalProperties:
                    type: string
                  description: Additional tags for the machine's resources.
                  type: object
                allocatePublicIP:
                  description: Whether the machine gets a public address.
                  type: boolean
                capacityReservationGroupID:
                  description: Capacity reservation group of the machine.
                  type: string
                dataDisks:
                  description: Additional disks.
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
                  x-kubernetes-list-map-keys:
                    - nameSuffix
                  x-kubernetes-list-type: map
                diagnostics:
                  description: Boot diagnostics of the machine.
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
                disableExtensionOperations:
                  description: Whether extensions are disabled. Default false.
                  type: boolean
                disableVMBootstrapExtension:
                  description: Whether to omit the VM extension that reports the bootstrap result. Default false.
                  type: boolean
                dnsServers:
                  description: DNS servers of the machine.
                  items:
                    type: string
                  type: array
                enableIPForwarding:
                  description: Whether the machine may forward traffic.
                  type: boolean
                failureDomain:
                  description: Availability zone for the virtual machine.
                  type: string
                identity:
                  description: Type of managed identity of the machine. Default None.
                  enum:
                    - None
                    - SystemAssigned
                    - UserAssigned
                  type: string
                image:
                  description: Machine image; the default image of the Kubernetes version when absent.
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
                  description: Network interfaces; the first is the primary one.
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
                  description: Disk of the operating system.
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
                providerID:
                  description: "Identifier of the virtual machine, as in the Node's providerID; set by the provider."
                  type: string
                roleAssignmentName:
                  description: "Deprecated: name of the role assignment; use systemAssignedIdentityRole."
                  type: string
                securityProfile:
                  description: Encryption at the host and trusted launch.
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
                  description: "Run as a spot instance, which Azure may evict."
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
                  description: "SSH public key of the user capi, in base64. When empty, the provider sets a random key that nobody can use."
                  type: string
                subnetName:
                  description: "Deprecated: use networkInterfaces."
                  type: string
                systemAssignedIdentityRole:
                  description: Role of the machine's system-assigned identity.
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
                userAssignedIdentities:
                  description: Managed identities of the machine.
                  items:
                    properties:
                      providerID:
                        description: "Azure resource ID of the identity, with the prefix azure://."
                        type: string
                    required:
                      - providerID
                    type: object
                  type: array
                virtualMachineScaleSetID:
                  description: Scale set of the machine.
                  type: string
                vmExtensions:
                  description: Extensions to install.
                  items:
                    properties:
                      name:
                        description: Name.
                        type: string
                      protectedSettings:
                        additionalProperties:
                          type: string
                        description: Secret settings of the extension.
                        type: object
                      publisher:
                        description: Publisher of the extension.
                        type: string
                      settings:
                        additionalProperties:
                          type: string
                        description: Settings of the extension.
                        type: object
                      version:
                        description: Version of the extension.
                        type: string
                    required:
                      - name
                      - publisher
                      - version
                    type: object
                  type: array
                vmSize:
                  description: "Size of the virtual machine, such as Standard_D2s_v3."
                  type: string
              required:
                - osDisk
                - vmSize
              type: object
            status:
              properties:
                addresses:
                  description: Addresses of the machine.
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
                failureMessage:
                  description: Message of a failure that needs manual repair.
                  type: string
                failureReason:
                  description: Code of a failure that needs manual repair.
                  type: string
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
                  description: The virtual machine is running.
                  type: boolean
                vmState:
                  description: Azure's provisioning state of the machine.
                  type: string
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
