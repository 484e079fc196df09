apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1beta2
  name: devmachines.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: DevMachine
    categories:
      - cluster-api
    listKind: DevMachineList
    plural: devmachines
    singular: devmachine
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.labels.cluster\.x-k8s\.io/cluster-name
          name: Cluster
          type: string
        - jsonPath: .spec.providerID
          name: Provider ID
          priority: 1
          type: string
        - jsonPath: .status.failureDomain
          name: Failure domain
          type: string
        - jsonPath: .status.initialization.provisioned
          name: Provisioned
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
                backend:
                  description: Backend that runs the machine.
                  properties:
                    docker:
                      description: The machine is a container of Docker or Podman.
                      properties:
                        bootstrapTimeout:
                          description: "Timeout for the bootstrap, such as 5m; not supported."
                          format: duration
                          type: string
                        customImage:
                          description: Image of the container; the node image of the Machine's version when absent.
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
                          description: Images to copy from the engine into the node; not supported.
                          items:
                            type: string
                          type: array
                      type: object
                    inMemory:
                      description: The machine is simulated in memory; not supported.
                      properties:
                        apiServer:
                          description: The simulated API server.
                          properties:
                            provisioning:
                              description: Simulated startup time of the component.
                              properties:
                                startupDuration:
                                  description: "Duration of the startup, such as 30s."
                                  format: duration
                                  type: string
                                startupJitter:
                                  description: "Fraction of startupDuration that is added at random, such as 0.2."
                                  type: string
                              required:
                                - startupDuration
                              type: object
                          type: object
                        etcd:
                          description: The simulated etcd member.
                          properties:
                            provisioning:
                              description: Simulated startup time of the component.
                              properties:
                                startupDuration:
                                  description: "Duration of the startup, such as 30s."
                                  format: duration
                                  type: string
                                startupJitter:
                                  description: "Fraction of startupDuration that is added at random, such as 0.2."
                                  type: string
                              required:
                                - startupDuration
                              type: object
                          type: object
                        node:
                          description: The simulated Node.
                          properties:
                            provisioning:
                              description: Simulated startup time of the component.
                              properties:
                                startupDuration:
                                  description: "Duration of the startup, such as 30s."
                                  format: duration
                                  type: string
                                startupJitter:
                                  description: "Fraction of startupDuration that is added at random, such as 0.2."
                                  type: string
                              required:
                                - startupDuration
                              type: object
                          type: object
                        vm:
                          description: The simulated virtual machine.
                          properties:
                            provisioning:
                              description: Simulated startup time of the component.
                              properties:
                                startupDuration:
                                  description: "Duration of the startup, such as 30s."
                                  format: duration
                                  type: string
                                startupJitter:
                                  description: "Fraction of startupDuration that is added at random, such as 0.2."
                                  type: string
                              required:
                                - startupDuration
                              type: object
                          type: object
                      type: object
                  type: object
                providerID:
                  description: "Identifier of the container, docker:////NAME; set by the provider."
                  maxLength: 512
                  minLength: 1
                  type: string
              required:
                - backend
              type: object
            status:
              properties:
                addresses:
                  description: Addresses of the container.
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
                failureDomain:
                  description: The failure domain that the Machine asked for.
                  maxLength: 256
                  minLength: 1
                  type: string
                initialization:
                  description: "Progress of the initial provisioning. Once true, a field stays true."
                  properties:
                    provisioned:
                      description: The container has been started; stays true.
                      type: boolean
                  type: object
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
