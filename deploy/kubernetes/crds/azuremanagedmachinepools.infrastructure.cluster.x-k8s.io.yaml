apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta1
  name: azuremanagedmachinepools.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AzureManagedMachinePool
    categories:
      - cluster-api
    listKind: AzureManagedMachinePoolList
    plural: azuremanagedmachinepools
    shortNames:
      - ammp
    singular: azuremanagedmachinepool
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
        - jsonPath: .spec.mode
          name: Mode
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
                  description: Tags of the pool's scale set.
                  type: object
                asoManagedClustersAgentPoolPatches:
                  description: "Not supported: declare such fields in an AzureASOManagedMachinePool."
                  items:
                    type: string
                  type: array
                availabilityZones:
                  description: Zones of the nodes. Immutable.
                  items:
                    type: string
                  type: array
                enableEncryptionAtHost:
                  description: Encrypts caches and temporary disks. Immutable.
                  type: boolean
                enableFIPS:
                  description: Uses an image that meets FIPS 140. Immutable.
                  type: boolean
                enableNodePublicIP:
                  description: Gives each node a public address. Immutable.
                  type: boolean
                enableUltraSSD:
                  description: Lets nodes attach ultra disks. Immutable.
                  type: boolean
                kubeletConfig:
                  description: Settings of the kubelet. Immutable.
                  properties:
                    allowedUnsafeSysctls:
                      description: "Unsafe sysctls that Pods may set, such as net.*."
                      items:
                        type: string
                      type: array
                    containerLogMaxFiles:
                      description: Maximum number of log files per container.
                      format: int32
                      minimum: 2.0
                      type: integer
                    containerLogMaxSizeMB:
                      description: Size at which a container log file is rotated.
                      format: int32
                      type: integer
                    cpuCfsQuota:
                      description: Enforces the CPU limits of containers.
                      type: boolean
                    cpuCfsQuotaPeriod:
                      description: "CPU CFS quota period in milliseconds, such as 100ms."
                      pattern: "^[0-9.]+ms$"
                      type: string
                    cpuManagerPolicy:
                      description: "CPU manager policy. With static, containers can get exclusive cores."
                      enum:
                        - none
                        - static
                      type: string
                    failSwapOn:
                      description: Whether the kubelet fails to start on a node with swap enabled.
                      type: boolean
                    imageGcHighThreshold:
                      description: "Disk usage, in percent, at which image garbage collection starts."
                      format: int32
                      maximum: 100.0
                      minimum: 0.0
                      type: integer
                    imageGcLowThreshold:
                      description: "Disk usage, in percent, at which image garbage collection stops."
                      format: int32
                      maximum: 100.0
                      minimum: 0.0
                      type: integer
                    podMaxPids:
                      description: Maximum number of processes per Pod; -1 means no limit.
                      format: int32
                      minimum: -1.0
                      type: integer
                    topologyManagerPolicy:
                      description: Placement of containers on NUMA nodes.
                      enum:
                        - none
                        - best-effort
                        - restricted
                        - single-numa-node
                      type: string
                  type: object
                kubeletDiskType:
                  description: Disk for images and temporary volumes. Immutable.
                  enum:
                    - OS
                    - Temporary
                  type: string
                linuxOSConfig:
                  description: Settings of Linux. Immutable.
                  properties:
                    swapFileSizeMB:
                      description: "Size of a swap file. Requires failSwapOn: false."
                      format: int32
                      minimum: 1.0
                      type: integer
                    sysctls:
                      description: Settings of the kernel.
                      properties:
                        fsAioMaxNr:
                          description: The value of fs.aio-max-nr.
                          format: int32
                          maximum: 6553500.0
                          minimum: 65536.0
                          type: integer
                        fsFileMax:
                          description: The value of fs.file-max.
                          format: int32
                          maximum: 12000500
                          minimum: 8192.0
                          type: integer
                        fsInotifyMaxUserWatches:
                          description: The value of fs.inotify.max_user_watches.
                          format: int32
                          maximum: 2097152.0
                          minimum: 781250.0
                          type: integer
                        fsNrOpen:
                          description: The value of fs.nr_open.
                          format: int32
                          maximum: 20000500
                          minimum: 8192.0
                          type: integer
                        kernelThreadsMax:
                          description: The value of kernel.threads-max.
                          format: int32
                          maximum: 513785.0
                          minimum: 20.0
                          type: integer
                        netCoreNetdevMaxBacklog:
                          description: The value of net.core.netdev_max_backlog.
                          format: int32
                          maximum: 3240000.0
                          minimum: 1000.0
                          type: integer
                        netCoreOptmemMax:
                          description: The value of net.core.optmem_max.
                          format: int32
                          maximum: 4194304.0
                          minimum: 20480.0
                          type: integer
                        netCoreRmemDefault:
                          description: The value of net.core.rmem_default.
                          format: int32
                          maximum: 134217728
                          minimum: 212992.0
                          type: integer
                        netCoreRmemMax:
                          description: The value of net.core.rmem_max.
                          format: int32
                          maximum: 134217728
                          minimum: 212992.0
                          type: integer
                        netCoreSomaxconn:
                          description: The value of net.core.somaxconn.
                          format: int32
                          maximum: 3240000.0
                          minimum: 4096.0
                          type: integer
                        netCoreWmemDefault:
                          description: The value of net.core.wmem_default.
                          format: int32
                          maximum: 134217728
                          minimum: 212992.0
                          type: integer
                        netCoreWmemMax:
                          description: The value of net.core.wmem_max.
                          format: int32
                          maximum: 134217728
                          minimum: 212992.0
                          type: integer
                        netIpv4IPLocalPortRange:
                          description: The value of net.ipv4.ip_local_port_range.
                          type: string
                        netIpv4NeighDefaultGcThresh1:
                          description: The value of net.ipv4.neigh.default.gc_thresh1.
                          format: int32
                          maximum: 80000.0
                          minimum: 128.0
                          type: integer
                        netIpv4NeighDefaultGcThresh2:
                          description: The value of net.ipv4.neigh.default.gc_thresh2.
                          format: int32
                          maximum: 90000.0
                          minimum: 512.0
                          type: integer
                        netIpv4NeighDefaultGcThresh3:
                          description: The value of net.ipv4.neigh.default.gc_thresh3.
                          format: int32
                          maximum: 100000.0
                          minimum: 1024.0
                          type: integer
                        netIpv4TCPFinTimeout:
                          description: The value of net.ipv4.tcp_fin_timeout.
                          format: int32
                          maximum: 120.0
                          minimum: 5.0
                          type: integer
                        netIpv4TCPKeepaliveProbes:
                          description: The value of net.ipv4.tcp_keepalive_probes.
                          format: int32
                          maximum: 15.0
                          minimum: 1.0
                          type: integer
                        netIpv4TCPKeepaliveTime:
                          description: The value of net.ipv4.tcp_keepalive_time.
                          format: int32
                          maximum: 432000.0
                          minimum: 30.0
                          type: integer
                        netIpv4TCPMaxSynBacklog:
                          description: The value of net.ipv4.tcp_max_syn_backlog.
                          format: int32
                          maximum: 3240000.0
                          minimum: 128.0
                          type: integer
                        netIpv4TCPMaxTwBuckets:
                          description: The value of net.ipv4.tcp_max_tw_buckets.
                          format: int32
                          maximum: 1440000.0
                          minimum: 8000.0
                          type: integer
                        netIpv4TCPTwReuse:
                          description: The value of net.ipv4.tcp_tw_reuse.
                          type: boolean
                        netIpv4TCPkeepaliveIntvl:
                          description: The value of net.ipv4.tcp_keepalive_intvl.
                          format: int32
                          maximum: 75.0
                          minimum: 1.0
                          type: integer
                        netNetfilterNfConntrackBuckets:
                          description: The value of net.netfilter.nf_conntrack_buckets.
                          format: int32
                          maximum: 147456.0
                          minimum: 65536.0
                          type: integer
                        netNetfilterNfConntrackMax:
                          description: The value of net.netfilter.nf_conntrack_max.
                          format: int32
                          maximum: 1048576.0
                          minimum: 131072.0
                          type: integer
                        vmMaxMapCount:
                          description: The value of vm.max_map_count.
                          format: int32
                          maximum: 262144.0
                          minimum: 65530.0
                          type: integer
                        vmSwappiness:
                          description: The value of vm.swappiness.
                          format: int32
                          maximum: 100.0
                          minimum: 0.0
                          type: integer
                        vmVfsCachePressure:
                          description: The value of vm.vfs_cache_pressure.
                          format: int32
                          maximum: 500.0
                          minimum: 1.0
                          type: integer
                      type: object
                    transparentHugePageDefrag:
                      description: When the kernel defragments memory for transparent huge pages.
                      enum:
                        - always
                        - defer
                        - defer+madvise
                        - madvise
                        - never
                      type: string
                    transparentHugePageEnabled:
                      description: When transparent huge pages are enabled.
                      enum:
                        - always
                        - madvise
                        - never
                      type: string
                  type: object
                maxPods:
                  description: Maximum number of Pods per node. Immutable.
                  format: int32
                  maximum: 250.0
                  minimum: 10.0
                  type: integer
                mode:
                  description: Mode of the pool. System pools run AKS system Pods; a cluster needs at least one.
                  enum:
                    - System
                    - User
                  type: string
                name:
                  description: Name of the pool in AKS. Defaults to the object's name. Immutable.
                  type: string
                nodeLabels:
                  additionalProperties:
                    type: string
                  description: Labels of the Nodes.
                  type: object
                nodePublicIPPrefixID:
                  description: Resource ID of the public IP prefix for the nodes' public addresses. Immutable.
                  type: string
                osDiskSizeGB:
                  description: Size of the OS disk; AKS chooses when absent or 0. Immutable.
                  format: int32
                  type: integer
                osDiskType:
                  default: Managed
                  description: Type of the OS disk. An ephemeral disk is stored on the physical host. Immutable.
                  enum:
                    - Ephemeral
                    - Managed
                  type: string
                osType:
                  default: Linux
                  description: Operating system. Immutable.
                  enum:
                    - Linux
                    - Windows
                  type: string
                providerIDList:
                  description: The providerIDs of the nodes. Set by the provider.
                  items:
                    type: string
                  type: array
                scaleDownMode:
                  default: Delete
                  description: Whether a VM is deallocated or deleted on scale-down.
                  enum:
                    - Deallocate
                    - Delete
                  type: string
                scaleSetPriority:
                  description: Priority of the VMs. Azure may evict Spot VMs. Immutable.
                  enum:
                    - Regular
                    - Spot
                  type: string
                scaling:
                  description: Lets the AKS cluster autoscaler set the number of nodes.
                  properties:
                    maxSize:
                      description: Maximum number of nodes.
                      format: int32
                      minimum: 0.0
                      type: integer
                    minSize:
                      description: Minimum number of nodes.
                      format: int32
                      minimum: 0.0
                      type: integer
                  type: object
                sku:
                  description: "Size of the virtual machines, such as Standard_D2s_v3. Immutable."
                  type: string
                spotMaxPrice:
                  anyOf:
                    - type: integer
                    - type: string
                  description: Maximum price per hour in US dollars; -1 means the on-demand price. Immutable.
                  pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                  x-kubernetes-int-or-string: true
                subnetName:
                  description: An existing subnet of the cluster's network; the control plane's when absent. Immutable.
                  pattern: "^[a-zA-Z0-9][a-zA-Z0-9._-]{0,78}[a-zA-Z0-9]$"
                  type: string
                taints:
                  description: Taints of the Nodes.
                  items:
                    properties:
                      effect:
                        description: Effect on Pods that do not tolerate it.
                        enum:
                          - NoSchedule
                          - NoExecute
                          - PreferNoSchedule
                        type: string
                      key:
                        description: Key of the taint.
                        type: string
                      value:
                        description: Value of the taint.
                        type: string
                    required:
                      - effect
                      - key
                      - value
                    type: object
                  type: array
              required:
                - mode
                - sku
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
                errorMessage:
                  description: "Unused: only the upstream Azure provider sets this field. See the conditions."
                  type: string
                errorReason:
                  description: "Unused: only the upstream Azure provider sets this field. See the conditions."
                  type: string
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
                ready:
                  description: The agent pool exists.
                  type: boolean
                replicas:
                  description: Number of nodes.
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
