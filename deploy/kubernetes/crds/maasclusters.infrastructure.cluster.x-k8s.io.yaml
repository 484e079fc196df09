apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta1
  name: maasclusters.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: MaasCluster
    categories:
      - cluster-api
    listKind: MaasClusterList
    plural: maasclusters
    singular: maascluster
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.labels.cluster\.x-k8s\.io/cluster-name
          name: Cluster
          type: string
        - jsonPath: .status.ready
          name: Ready
          type: string
        - jsonPath: .spec.controlPlaneEndpoint.host
          name: Endpoint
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
            status:
              properties:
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
                failureDomains:
                  description: Availability zones for Machines.
                  items:
                    properties:
                      attributes:
                        additionalProperties:
                          type: string
                        description: Further attributes that the infrastructure provider sets.
                        type: object
                      controlPlane:
                        description: Whether control plane Machines may run there.
                        type: boolean
                      name:
                        description: Name of the failure domain.
                        maxLength: 256
                        minLength: 1
                        type: string
                    required:
                      - name
                    type: object
                  type: array
                initialization:
                  description: "Progress of the initial provisioning. Once true, a field stays true."
                  properties:
                    provisioned:
                      description: The infrastructure has been provisioned; stays true.
                      type: boolean
                  type: object
                network:
                  description: Network resources that exist.
                  properties:
                    dnsName:
                      description: DNS name of the API server in MAAS.
                      type: string
                  type: object
                ready:
                  default: false
                  description: The infrastructure is provisioned.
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
