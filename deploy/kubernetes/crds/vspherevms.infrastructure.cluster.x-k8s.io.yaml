apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta2
  name: vspherevms.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: VSphereVM
    categories:
      - cluster-api
    listKind: VSphereVMList
    plural: vspherevms
    singular: vspherevm
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: ".metadata.labels['cluster\\.x-k8s\\.io/cluster-name']"
          name: Cluster
          type: string
        - jsonPath: .status.ready
          name: Ready
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Paused\")].status"
          name: Paused
          priority: 10
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1beta2
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                additionalDisksGiB:
                  description: Sizes in GiB of the template's additional disks.
                  items:
                    format: int32
                    type: integer
                  maxItems: 128
                  type: array
                biosUUID:
                  description: BIOS UUID; set by the provider.
                  maxLength: 1024
                  minLength: 1
                  type: string
                bootstrapRef:
                  description: Secret with the bootstrap data.
                  properties:
                    name:
                      description: Name of the Secret.
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                    - name
                  type: object
                cloneMode:
                  description: "linkedClone shares the disk of a snapshot, fullClone copies it. A template without a snapshot is always copied. Default linkedClone."
                  enum:
                    - fullClone
                    - linkedClone
                  type: string
                cryptoKeyID:
                  description: ID of the key that encrypts the virtual machine.
                  maxLength: 1024
                  minLength: 1
                  type: string
                cryptoProfile:
                  description: Name of the key provider.
                  maxLength: 1024
                  minLength: 1
                  type: string
                customVMXKeys:
                  additionalProperties:
                    type: string
                  description: Advanced options to set.
                  type: object
                dataDisks:
                  description: Disks to add to those of the template.
                  items:
                    properties:
                      name:
                        description: Name of the disk in this specification.
                        maxLength: 1024
                        minLength: 1
                        type: string
                      provisioningMode:
                        description: When the disk's space is allocated; depends on the storage policy when absent.
                        enum:
                          - Thin
                          - Thick
                          - EagerlyZeroed
                        type: string
                      sizeGiB:
                        description: Size in GiB.
                        format: int32
                        minimum: 1.0
                        type: integer
                    required:
                      - name
                      - sizeGiB
                    type: object
                  maxItems: 29
                  type: array
                  x-kubernetes-list-map-keys:
                    - name
                  x-kubernetes-list-type: map
                datacenter:
                  description: Name or inventory path of the datacenter; * selects the datacenter if there is only one.
                  maxLength: 2048
                  minLength: 1
                  type: string
                datastore:
                  description: Name or inventory path of the datastore; the one of the template when empty.
                  maxLength: 2048
                  type: string
                diskGiB:
                  description: Size of the first disk in GiB; the template's when absent. Cannot be smaller than that.
                  format: int32
                  minimum: 1.0
                  type: integer
                folder:
                  description: Name or inventory path of the folder; the datacenter's root VM folder when empty.
                  maxLength: 2048
                  type: string
                ftEncryptionMode:
                  description: Encryption mode for Fault Tolerance traffic.
                  enum:
                    - ftEncryptionDisabled
                    - ftEncryptionOpportunistic
                    - ftEncryptionRequired
                  type: string
                guestSoftPowerOffTimeoutSeconds:
                  description: "How long trySoft waits for the guest to shut down, in seconds. Default 300."
                  format: int32
                  minimum: 1.0
                  type: integer
                hardwareVersion:
                  description: "Virtual hardware version, such as vmx-19; the template's when absent."
                  maxLength: 128
                  minLength: 1
                  type: string
                memoryMiB:
                  description: Memory in MiB; the template's when absent.
                  format: int64
                  minimum: 1.0
                  type: integer
                migrateEncryption:
                  description: Encryption mode for vMotion migration.
                  enum:
                    - disabled
                    - opportunistic
                    - required
                  type: string
                nestedHV:
                  description: Whether nested virtualization is enabled.
                  type: boolean
                network:
                  description: Network devices and routes.
                  properties:
                    devices:
                      description: "Network devices, in order."
                      items:
                        properties:
                          addressesFromPools:
                            description: IP pools from which addresses are allocated.
                            items:
                              properties:
                                apiGroup:
                                  description: API group of the pool.
                                  maxLength: 253
                                  minLength: 1
                                  pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                  type: string
                                kind:
                                  description: Kind of the pool.
                                  maxLength: 63
                                  minLength: 1
                                  pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                                  type: string
                                name:
                                  description: Name of the pool.
                                  maxLength: 253
                                  minLength: 1
                                  pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                  type: string
                              required:
                                - apiGroup
                                - kind
                                - name
                              type: object
                            maxItems: 128
                            type: array
                          deviceName:
                            description: Name of the device in the guest.
                            maxLength: 1024
                            minLength: 1
                            type: string
                          dhcp4:
                            description: Whether to use DHCP for IPv4. Cannot be combined with IPv4 addresses in ipAddrs.
                            type: boolean
                          dhcp4Overrides:
                            description: Which settings the guest takes from DHCP for IPv4.
                            properties:
                              hostname:
                                description: Name sent to the DHCP server.
                                maxLength: 1024
                                type: string
                              routeMetric:
                                description: Metric of routes.
                                format: int32
                                minimum: 0.0
                                type: integer
                              sendHostname:
                                description: Whether the guest sends its host name.
                                type: boolean
                              useDNS:
                                description: Whether the guest uses the DHCP server's name servers.
                                type: boolean
                              useDomains:
                                description: "Use of the DHCP server's domain: true, false or route."
                                maxLength: 128
                                type: string
                              useHostname:
                                description: Whether the guest uses the host name from the DHCP server.
                                type: boolean
                              useMTU:
                                description: Whether the guest uses the MTU from the DHCP server.
                                type: boolean
                              useNTP:
                                description: Whether the guest uses the DHCP server's time servers.
                                type: boolean
                              useRoutes:
                                description: Whether the guest uses the routes from the DHCP server.
                                maxLength: 128
                                type: string
                            type: object
                          dhcp6:
                            description: Whether to use DHCP for IPv6. Cannot be combined with IPv6 addresses in ipAddrs.
                            type: boolean
                          dhcp6Overrides:
                            description: Which settings the guest takes from DHCP for IPv6.
                            properties:
                              hostname:
                                description: Name sent to the DHCP server.
                                maxLength: 1024
                                type: string
                              routeMetric:
                                description: Metric of routes.
                                format: int32
                                minimum: 0.0
                                type: integer
                              sendHostname:
                                description: Whether the guest sends its host name.
                                type: boolean
                              useDNS:
                                description: Whether the guest uses the DHCP server's name servers.
                                type: boolean
                              useDomains:
                                description: "Use of the DHCP server's domain: true, false or route."
                                maxLength: 128
                                type: string
                              useHostname:
                                description: Whether the guest uses the host name from the DHCP server.
                                type: boolean
                              useMTU:
                                description: Whether the guest uses the MTU from the DHCP server.
                                type: boolean
                              useNTP:
                                description: Whether the guest uses the DHCP server's time servers.
                                type: boolean
                              useRoutes:
                                description: Whether the guest uses the routes from the DHCP server.
                                maxLength: 128
                                type: string
                            type: object
                          gateway4:
                            description: IPv4 gateway.
                            maxLength: 64
                            minLength: 1
                            type: string
                          gateway6:
                            description: IPv6 gateway.
                            maxLength: 64
                            minLength: 1
                            type: string
                          ipAddrs:
                            description: Static addresses in CIDR notation.
                            items:
                              maxLength: 43
                              minLength: 1
                              type: string
                            maxItems: 128
                            type: array
                          macAddr:
                            description: MAC address; vCenter assigns one when absent.
                            maxLength: 23
                            minLength: 1
                            type: string
                          mtu:
                            description: Maximum transmission unit in bytes.
                            format: int64
                            type: integer
                          nameservers:
                            description: DNS servers.
                            items:
                              maxLength: 64
                              minLength: 1
                              type: string
                            maxItems: 128
                            type: array
                          networkName:
                            description: Name or inventory path of the network.
                            maxLength: 2048
                            minLength: 1
                            type: string
                          routes:
                            description: Static routes of the device.
                            items:
                              properties:
                                metric:
                                  description: Weight of the route.
                                  format: int32
                                  minimum: 0.0
                                  type: integer
                                to:
                                  description: "Destination, an address or range."
                                  maxLength: 43
                                  minLength: 1
                                  type: string
                                via:
                                  description: Gateway.
                                  maxLength: 39
                                  minLength: 1
                                  type: string
                              required:
                                - metric
                                - to
                                - via
                              type: object
                            maxItems: 512
                            type: array
                          searchDomains:
                            description: DNS search domains.
                            items:
                              maxLength: 1024
                              minLength: 1
                              type: string
                            maxItems: 128
                            type: array
                          skipIPAllocation:
                            description: "Whether the device gets its addresses from elsewhere, so that the provider does not wait for them."
                            type: boolean
                        required:
                          - networkName
                        type: object
                      maxItems: 128
                      type: array
                    routes:
                      description: Static routes of the machine.
                      items:
                        properties:
                          metric:
                            description: Weight of the route.
                            format: int32
                            minimum: 0.0
                            type: integer
                          to:
                            description: "Destination, an address or range."
                            maxLength: 43
                            minLength: 1
                            type: string
                          via:
                            description: Gateway.
                            maxLength: 39
                            minLength: 1
                            type: string
                        required:
                          - metric
                          - to
                          - via
                        type: object
                      maxItems: 512
                      type: array
                  required:
                    - devices
                  type: object
                numCPUs:
                  description: Virtual CPUs; the template's when absent.
                  format: int32
                  minimum: 2.0
                  type: integer
                numCoresPerSocket:
                  description: "Cores per socket; the template's when absent, 0 to let vSphere choose."
                  format: int32
                  minimum: 0.0
                  type: integer
                os:
                  description: "Operating system. Windows is not supported, and any other value means Linux."
                  maxLength: 128
                  minLength: 1
                  type: string
                pciDevices:
                  description: PCI devices to pass through.
                  items:
                    properties:
                      customLabel:
                        description: Hardware label.
                        maxLength: 1024
                        minLength: 1
                        type: string
                      deviceId:
                        description: Device ID.
                        format: int32
                        type: integer
                      vGPUProfile:
                        description: "vGPU profile, in place of the IDs."
                        maxLength: 1024
                        minLength: 1
                        type: string
                      vendorId:
                        description: Vendor ID.
                        format: int32
                        type: integer
                    type: object
                  maxItems: 128
                  type: array
                powerOffMode:
                  default: hard
                  description: "How the virtual machine is powered off: hard powers it off immediately, soft requests a guest shutdown and waits, and trySoft requests a guest shutdown and powers it off after a timeout."
                  enum:
                    - hard
                    - soft
                    - trySoft
                  type: string
                resourcePool:
                  description: Name or inventory path of the resource pool; can be empty if there is only one.
                  maxLength: 2048
                  type: string
                resources:
                  description: "Reservations, limits and shares."
                  minProperties: 1
                  properties:
                    limits:
                      description: Maximum amounts.
                      minProperties: 1
                      properties:
                        cpu:
                          anyOf:
                            - type: integer
                            - type: string
                          description: "CPU in Hz, rounded up to MHz."
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                          x-kubernetes-int-or-string: true
                        memory:
                          anyOf:
                            - type: integer
                            - type: string
                          description: "Memory in bytes, rounded up to MiB."
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                          x-kubernetes-int-or-string: true
                      type: object
                    requests:
                      description: Reserved amounts.
                      minProperties: 1
                      properties:
                        cpu:
                          anyOf:
                            - type: integer
                            - type: string
                          description: "CPU in Hz, rounded up to MHz."
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                          x-kubernetes-int-or-string: true
                        memory:
                          anyOf:
                            - type: integer
                            - type: string
                          description: "Memory in bytes, rounded up to MiB."
                          pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                          x-kubernetes-int-or-string: true
                      type: object
                    shares:
                      description: "Shares: relative priority when the ESXi host is short of a resource."
                      minProperties: 1
                      properties:
                        cpu:
                          description: CPU shares.
                          format: int32
                          minimum: 1.0
                          type: integer
                        memory:
                          description: Memory shares.
                          format: int32
                          minimum: 1.0
                          type: integer
                      type: object
                  type: object
                server:
                  description: Address of the vCenter; the cluster's when absent.
                  maxLength: 1024
                  minLength: 1
                  type: string
                snapshot:
                  description: Snapshot on which a linked clone is based; the current one when absent.
                  maxLength: 1024
                  minLength: 1
                  type: string
                storagePolicyName:
                  description: Name of a storage policy; empty for none.
                  maxLength: 1024
                  type: string
                tagIDs:
                  description: URNs of tags to attach.
                  items:
                    maxLength: 1024
                    minLength: 1
                    type: string
                  maxItems: 128
                  type: array
                template:
                  description: "Name, inventory path or UUID of the template for the clone."
                  maxLength: 2048
                  minLength: 1
                  type: string
                thumbprint:
                  description: "SHA-1 or SHA-256 fingerprint of the vCenter's certificate; when empty, a trusted CA must have signed it."
                  maxLength: 1024
                  type: string
              required:
                - network
                - template
              type: object
            status:
              minProperties: 1
              properties:
                addresses:
                  description: Addresses of the virtual machine.
                  items:
                    maxLength: 39
                    minLength: 1
                    type: string
                  maxItems: 128
                  type: array
                cloneMode:
                  description: Kind of clone.
                  enum:
                    - fullClone
                    - linkedClone
                  type: string
                conditions:
                  description: "Conditions of the object, one for each type."
                  items:
                    properties:
                      lastTransitionTime:
                        format: date-time
                        type: string
                      message:
                        maxLength: 32768
                        type: string
                      observedGeneration:
                        format: int64
                        minimum: 0.0
                        type: integer
                      reason:
                        maxLength: 1024
                        minLength: 1
                        pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"
                        type: string
                      status:
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        type: string
                      type:
                        maxLength: 316
                        pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$"
                        type: string
                      cause:
                        additionalProperties:
                          type: string
                        description: "Details for programs, where one reason covers several states."
                        type: object
                    required:
                      - lastTransitionTime
                      - message
                      - reason
                      - status
                      - type
                    type: object
                  maxItems: 32
                  type: array
                  x-kubernetes-list-map-keys:
                    - type
                  x-kubernetes-list-type: map
                deprecated:
                  description: Status fields for clients of v1beta1; they will be removed with that version.
                  properties:
                    v1beta1:
                      description: Status in the form of v1beta1.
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
                        failureMessage:
                          description: Message of a failure that needs manual repair.
                          maxLength: 10240
                          minLength: 1
                          type: string
                        failureReason:
                          description: Code of a failure that needs manual repair.
                          type: string
                      type: object
                  type: object
                host:
                  description: ESXi host of the virtual machine.
                  maxLength: 1024
                  minLength: 1
                  type: string
                moduleUUID:
                  description: Cluster module that keeps the machine on a different ESXi host from its peers.
                  maxLength: 2048
                  type: string
                network:
                  description: State of the virtual machine's network devices.
                  items:
                    properties:
                      connected:
                        description: Whether the device is connected.
                        type: boolean
                      ipAddrs:
                        description: Addresses that the guest reports.
                        items:
                          maxLength: 39
                          minLength: 1
                          type: string
                        maxItems: 128
                        type: array
                      macAddr:
                        description: MAC address.
                        maxLength: 17
                        minLength: 1
                        type: string
                      networkName:
                        description: Name of the network.
                        maxLength: 1024
                        minLength: 1
                        type: string
                    required:
                      - macAddr
                    type: object
                  maxItems: 128
                  type: array
                ready:
                  description: Whether the virtual machine runs and has its addresses.
                  type: boolean
                retryAfter:
                  description: Earliest time at which a failed task is retried.
                  format: date-time
                  type: string
                snapshot:
                  description: Snapshot on which the clone is based.
                  maxLength: 1024
                  minLength: 1
                  type: string
                taskRef:
                  description: Task in progress.
                  maxLength: 2048
                  minLength: 1
                  type: string
                vmRef:
                  description: Managed object reference.
                  maxLength: 2048
                  minLength: 1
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
