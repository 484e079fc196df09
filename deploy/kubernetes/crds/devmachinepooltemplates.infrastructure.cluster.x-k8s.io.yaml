apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1beta2
  name: devmachinepooltemplates.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: DevMachinePoolTemplate
    categories:
      - cluster-api
    listKind: DevMachinePoolTemplateList
    plural: devmachinepooltemplates
    singular: devmachinepooltemplate
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1beta2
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
                      description: Spec of the DevMachinePools.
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
          required:
            - spec
          type: object
      served: true
      storage: true
