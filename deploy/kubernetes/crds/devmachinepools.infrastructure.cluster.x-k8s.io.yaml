apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1beta2
  name: devmachinepools.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: DevMachinePool
    categories:
      - cluster-api
    listKind: DevMachinePoolList
    plural: devmachinepools
    singular: devmachinepool
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.labels.cluster\.x-k8s\.io/cluster-name
          name: Cluster
          type: string
        - jsonPath: .status.ready
          name: Ready
          type: string
        - jsonPath: .status.replicas
          name: Replicas
          type: integer
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1beta2
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                backend:
                  description: Backend that runs the instances. A change replaces them.
                  properties:
                    docker:
                      description: Each instance is a container of Docker or Podman.
                      properties:
                        customImage:
                          description: Image of the containers; the node image of the MachinePool's version when absent.
                          type: string
                        extraMounts:
                          description: Paths to mount from the container engine's host. The operator has to allow each path.
                          items:
                            properties:
                              containerPath:
                                description: Path in the container.
                                type: string
                              hostPath:
                                description: Path on the container engine's host.
                                type: string
                              readOnly:
                                description: Whether the mount is read-only.
                                type: boolean
                            type: object
                          maxItems: 100
                          type: array
                        preLoadImages:
                          description: Images to copy from the engine into the nodes; not supported.
                          items:
                            type: string
                          type: array
                      type: object
                  type: object
                providerID:
                  description: Identifier of the pool. The provider writes it.
                  maxLength: 512
                  minLength: 1
                  type: string
                providerIDList:
                  description: The providerIDs of the containers. The provider writes them.
                  items:
                    type: string
                  maxItems: 10000
                  type: array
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
                ready:
                  description: The provider has begun to run the pool; stays true.
                  type: boolean
                replicas:
                  description: Number of containers.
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
