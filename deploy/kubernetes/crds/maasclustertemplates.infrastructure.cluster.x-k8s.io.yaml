apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta1
  name: maasclustertemplates.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: MaasClusterTemplate
    categories:
      - cluster-api
    listKind: MaasClusterTemplateList
    plural: maasclustertemplates
    singular: maasclustertemplate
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
                      description: Spec of the MaasClusters.
                      properties:
                        controlPlaneEndpoint:
                          description: Address of the API server; set by the provider when absent.
                          properties:
                            host:
                              description: Host name or address of the API server; empty until known.
                              maxLength: 512
                              type: string
                            port:
                              description: Port of the API server; 0 until known.
                              format: int32
                              type: integer
                          required:
                            - host
                            - port
                          type: object
                        dnsDomain:
                          description: MAAS domain for the API server's DNS name.
                          minLength: 1
                          type: string
                        failureDomains:
                          description: MAAS availability zones for control plane Machines.
                          items:
                            type: string
                          type: array
                        lxdConfig:
                          description: Virtual machine hosts on control plane machines.
                          properties:
                            enabled:
                              default: false
                              description: Whether control plane machines become virtual machine hosts.
                              type: boolean
                            networkBridge:
                              description: Bridge of the virtual machines; nicParent is preferred.
                              type: string
                            nicParent:
                              description: Interface or bridge of the host to which the virtual machines are attached.
                              type: string
                            nicType:
                              description: Kind of network interface of the virtual machines.
                              enum:
                                - bridge
                                - macvlan
                              type: string
                            resourcePool:
                              description: Resource pool of the virtual machine hosts.
                              type: string
                            skipNetworkUpdate:
                              default: true
                              description: Whether existing networks stay unchanged.
                              type: boolean
                            storageBackend:
                              default: zfs
                              description: "Storage backend, such as zfs or dir."
                              type: string
                            storageSize:
                              default: "50"
                              description: Size of the storage pool in GB.
                              type: string
                            zone:
                              description: Availability zone of the virtual machine hosts.
                              type: string
                          type: object
                      required:
                        - dnsDomain
                      type: object
                  required:
                    - spec
                  type: object
              required:
                - template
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
