apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta1
  name: maasmachines.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: MaasMachine
    categories:
      - cluster-api
    listKind: MaasMachineList
    plural: maasmachines
    singular: maasmachine
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.labels.cluster\.x-k8s\.io/cluster-name
          name: Cluster
          type: string
        - jsonPath: .status.machineState
          name: State
          type: string
        - jsonPath: .status.ready
          name: Ready
          type: string
        - jsonPath: .spec.providerID
          name: ProviderID
          type: string
        - jsonPath: ".metadata.ownerReferences[?(@.kind==\"Machine\")].name"
          name: Machine
          type: string
      name: v1beta1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                deployInMemory:
                  default: false
                  description: Whether the system runs from memory and does not use the disks.
                  type: boolean
                failureDomain:
                  description: MAAS availability zone for the machine.
                  type: string
                image:
                  description: "Image to deploy: the name of a custom image, or system/series."
                  minLength: 1
                  type: string
                lxd:
                  description: Creates the machine as a virtual machine on a host.
                  properties:
                    enabled:
                      default: false
                      description: Whether the machine is a virtual machine.
                      type: boolean
                    vmConfig:
                      description: The virtual machine.
                      properties:
                        autoStart:
                          default: true
                          description: Whether the virtual machine starts with its host.
                          type: boolean
                        diskSize:
                          default: 60
                          description: Size of the disk in GB.
                          format: int32
                          type: integer
                        interfaceLinkModes:
                          additionalProperties:
                            type: string
                          description: "How MAAS links each interface, by its name: auto, dhcp, static or link_up."
                          type: object
                        network:
                          description: Network of the virtual machine.
                          type: string
                        storagePool:
                          description: Storage pool of the disk.
                          type: string
                      type: object
                  type: object
                minCPU:
                  description: Minimum number of CPUs.
                  format: int32
                  minimum: 0.0
                  type: integer
                minDiskSize:
                  description: "Minimum disk size, in GB."
                  format: int32
                  minimum: 0.0
                  type: integer
                minMemory:
                  description: "Minimum memory, in MB."
                  format: int32
                  minimum: 0.0
                  type: integer
                parent:
                  description: Virtual machine host of the machine.
                  type: string
                providerID:
                  description: "Identifier of the machine, maas:///zone/system-id; set by the provider."
                  type: string
                resourcePool:
                  description: Resource pool for the machine; any when absent.
                  type: string
                staticIP:
                  description: Fixed address of a virtual machine.
                  properties:
                    cidr:
                      description: Network of the address.
                      type: string
                    gateway:
                      description: Gateway of the network.
                      type: string
                    ip:
                      description: The address.
                      type: string
                    nameservers:
                      description: DNS servers.
                      items:
                        type: string
                      type: array
                  type: object
                systemID:
                  description: MAAS system ID of the machine; set by the provider.
                  type: string
                tags:
                  description: Tags that the machine must have.
                  items:
                    type: string
                  type: array
              required:
                - image
                - minCPU
                - minMemory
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
                  type: array
                  x-kubernetes-list-map-keys:
                    - type
                  x-kubernetes-list-type: map
                dnsAttached:
                  description: Whether the API server's DNS name points to this machine.
                  type: boolean
                failureMessage:
                  description: Message of a failure that needs manual repair.
                  type: string
                failureReason:
                  description: Code of a failure that needs manual repair.
                  type: string
                hostname:
                  description: Host name of the machine in MAAS.
                  type: string
                initialization:
                  description: "Progress of the initial provisioning. Once true, a field stays true."
                  properties:
                    provisioned:
                      description: The machine has been provisioned; stays true.
                      type: boolean
                  type: object
                machinePowered:
                  description: Whether the machine is powered on.
                  type: boolean
                machineState:
                  description: State of the machine in MAAS.
                  type: string
                ready:
                  default: false
                  description: The machine is deployed.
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
