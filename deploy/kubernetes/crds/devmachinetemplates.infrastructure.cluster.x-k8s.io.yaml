apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1beta2
  name: devmachinetemplates.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: DevMachineTemplate
    categories:
      - cluster-api
    listKind: DevMachineTemplateList
    plural: devmachinetemplates
    singular: devmachinetemplate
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
                      description: Spec of the DevMachines.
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
          required:
            - spec
          type: object
      served: true
      storage: true
      subresources:
        status: {}
