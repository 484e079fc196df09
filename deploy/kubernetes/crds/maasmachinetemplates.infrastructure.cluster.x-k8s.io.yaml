apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta1
  name: maasmachinetemplates.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: MaasMachineTemplate
    categories:
      - cluster-api
    listKind: MaasMachineTemplateList
    plural: maasmachinetemplates
    singular: maasmachinetemplate
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1beta1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                template:
                  description: The objects created from this template.
                  properties:
                    metadata:
                      description: Labels and annotations of the objects created from this template.
                      properties:
                        annotations:
                          additionalProperties:
                            type: string
                          description: Annotations to set.
                          type: object
                        labels:
                          additionalProperties:
                            type: string
                          description: Labels to set.
                          type: object
                      type: object
                    spec:
                      description: Spec of the MaasMachines.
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
                  required:
                    - spec
                  type: object
              required:
                - template
              type: object
            status:
              properties:
                capacity:
                  additionalProperties:
                    anyOf:
                      - type: integer
                      - type: string
                    pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                    x-kubernetes-int-or-string: true
                  description: "Resources of a node from this template, for scaling from zero."
                  type: object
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
