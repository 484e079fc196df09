apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta2
  name: machinedeployments.cluster.x-k8s.io
spec:
  group: cluster.x-k8s.io
  names:
    kind: MachineDeployment
    categories:
      - cluster-api
    listKind: MachineDeploymentList
    plural: machinedeployments
    shortNames:
      - md
    singular: machinedeployment
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.clusterName
          name: Cluster
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Available\")].status"
          name: Available
          type: string
        - jsonPath: .spec.replicas
          name: Desired
          type: integer
        - jsonPath: .status.replicas
          name: Current
          type: integer
        - jsonPath: .status.readyReplicas
          name: Ready
          type: integer
        - jsonPath: .status.availableReplicas
          name: Available
          type: integer
        - jsonPath: .status.upToDateReplicas
          name: Up-to-date
          type: integer
        - jsonPath: ".status.conditions[?(@.type==\"Paused\")].status"
          name: Paused
          priority: 10
          type: string
        - jsonPath: .status.phase
          name: Phase
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
        - jsonPath: .spec.template.spec.version
          name: Version
          type: string
      name: v1beta2
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                clusterName:
                  description: Name of the Cluster that this object belongs to. Immutable.
                  maxLength: 63
                  minLength: 1
                  type: string
                deletion:
                  description: Rules that choose the Machines to delete.
                  minProperties: 1
                  properties:
                    order:
                      description: Which Machines are deleted first when scaling down. Default Random.
                      enum:
                        - Random
                        - Newest
                        - Oldest
                      type: string
                  type: object
                machineNaming:
                  description: How Machines are named.
                  minProperties: 1
                  properties:
                    template:
                      description: "Go template of the name, with the variables .cluster.name, .machineSet.name and .random. The last one is required."
                      maxLength: 256
                      minLength: 1
                      type: string
                  type: object
                paused:
                  description: True pauses rollouts but not scaling.
                  type: boolean
                remediation:
                  description: How unhealthy Machines are replaced.
                  minProperties: 1
                  properties:
                    maxInFlight:
                      anyOf:
                        - type: integer
                        - type: string
                      description: "How many Machines may be remediated at the same time; a number or a percentage, rounded up. Default unlimited."
                      x-kubernetes-int-or-string: true
                  type: object
                replicas:
                  description: Desired number of Machines. Default 1.
                  format: int32
                  type: integer
                rollout:
                  description: When and how Machines are replaced.
                  minProperties: 1
                  properties:
                    after:
                      description: "Once this time has passed, Machines created before it are replaced."
                      format: date-time
                      type: string
                    strategy:
                      description: How Machines are replaced.
                      minProperties: 1
                      properties:
                        rollingUpdate:
                          description: Limits of a rolling update.
                          minProperties: 1
                          properties:
                            maxSurge:
                              anyOf:
                                - type: integer
                                - type: string
                              description: "How many Machines may exist beyond the desired number; a number or a percentage, rounded up. Default 1."
                              x-kubernetes-int-or-string: true
                            maxUnavailable:
                              anyOf:
                                - type: integer
                                - type: string
                              description: "How many of the desired Machines may be unavailable; a number or a percentage, rounded down. Default 0."
                              x-kubernetes-int-or-string: true
                          type: object
                        type:
                          description: RollingUpdate replaces Machines step by step; OnDelete replaces a Machine when a user deletes it. Default RollingUpdate.
                          enum:
                            - RollingUpdate
                            - OnDelete
                          type: string
                      required:
                        - type
                      type: object
                  type: object
                selector:
                  description: Selects the deployment's MachineSets; must match the template's labels.
                  properties:
                    matchExpressions:
                      items:
                        properties:
                          key:
                            type: string
                          operator:
                            type: string
                          values:
                            items:
                              type: string
                            type: array
                        required:
                          - key
                          - operator
                        type: object
                      type: array
                    matchLabels:
                      additionalProperties:
                        type: string
                      type: object
                  type: object
                  x-kubernetes-map-type: atomic
                template:
                  description: Template of the Machines.
                  properties:
                    metadata:
                      description: Labels and annotations of the objects created from this template.
                      minProperties: 1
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
                      description: Spec of the Machines.
                      properties:
                        bootstrap:
                          description: "Source of the bootstrap data, with which the instance becomes a Node."
                          properties:
                            configRef:
                              description: The object that generates the bootstrap data.
                              properties:
                                apiGroup:
                                  description: "API group of the object, without version."
                                  maxLength: 253
                                  minLength: 1
                                  pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                  type: string
                                kind:
                                  description: Kind of the object.
                                  maxLength: 63
                                  minLength: 1
                                  pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                                  type: string
                                name:
                                  description: Name of the object.
                                  maxLength: 253
                                  minLength: 1
                                  pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                  type: string
                              required:
                                - apiGroup
                                - kind
                                - name
                              type: object
                            dataSecretName:
                              description: "Name of the Secret that contains the bootstrap data, under the key value."
                              maxLength: 253
                              type: string
                          type: object
                        clusterName:
                          description: Name of the Cluster that this object belongs to. Immutable.
                          maxLength: 63
                          minLength: 1
                          type: string
                        deletion:
                          description: How the Machine is deleted.
                          minProperties: 1
                          properties:
                            nodeDeletionTimeoutSeconds:
                              description: "Maximum time for deleting the Node, in seconds from the first attempt; with 0 there is no limit. Default 10."
                              format: int32
                              minimum: 0.0
                              type: integer
                            nodeDrainTimeoutSeconds:
                              description: "Maximum time for draining the Node, in seconds; without a value or with 0 there is no limit."
                              format: int32
                              minimum: 0.0
                              type: integer
                            nodeVolumeDetachTimeoutSeconds:
                              description: "Maximum time to wait until volumes are detached from the Node, in seconds; without a value or with 0 there is no limit."
                              format: int32
                              minimum: 0.0
                              type: integer
                          type: object
                        failureDomain:
                          description: Failure domain for the instance.
                          maxLength: 256
                          minLength: 1
                          type: string
                        infrastructureRef:
                          description: The object that provides the instance.
                          properties:
                            apiGroup:
                              description: "API group of the object, without version."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                              type: string
                            kind:
                              description: Kind of the object.
                              maxLength: 63
                              minLength: 1
                              pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                              type: string
                            name:
                              description: Name of the object.
                              maxLength: 253
                              minLength: 1
                              pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                              type: string
                          required:
                            - apiGroup
                            - kind
                            - name
                          type: object
                        minReadySeconds:
                          description: How many seconds a Machine must be Ready before it is Available. Default 0.
                          format: int32
                          minimum: 0.0
                          type: integer
                        providerID:
                          description: Identifier of the instance at its provider; connects the Machine with its Node.
                          maxLength: 512
                          minLength: 1
                          type: string
                        readinessGates:
                          description: Further conditions that must be met before the Machine is Ready.
                          items:
                            properties:
                              conditionType:
                                description: Type of a condition of the object.
                                maxLength: 316
                                minLength: 1
                                pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$"
                                type: string
                              polarity:
                                description: "Required status of the condition: Positive for True (the default), Negative for False."
                                enum:
                                  - Positive
                                  - Negative
                                type: string
                            required:
                              - conditionType
                            type: object
                          maxItems: 32
                          minItems: 1
                          type: array
                          x-kubernetes-list-map-keys:
                            - conditionType
                          x-kubernetes-list-type: map
                        taints:
                          description: Taints of the Node.
                          items:
                            properties:
                              effect:
                                description: Effect of the taint on Pods that do not tolerate it.
                                enum:
                                  - NoSchedule
                                  - PreferNoSchedule
                                  - NoExecute
                                type: string
                              key:
                                description: Key of the taint.
                                maxLength: 317
                                minLength: 1
                                pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]$"
                                type: string
                              propagation:
                                description: "Always keeps the taint on the Node; OnInitialization sets it once, so that users can remove it."
                                enum:
                                  - Always
                                  - OnInitialization
                                type: string
                              value:
                                description: Value of the taint.
                                maxLength: 63
                                minLength: 1
                                pattern: "^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$"
                                type: string
                            required:
                              - effect
                              - key
                              - propagation
                            type: object
                          maxItems: 64
                          minItems: 1
                          type: array
                          x-kubernetes-list-map-keys:
                            - key
                            - effect
                          x-kubernetes-list-type: map
                        version:
                          description: "Kubernetes version, such as v1.33.1."
                          maxLength: 256
                          minLength: 1
                          type: string
                      required:
                        - bootstrap
                        - clusterName
                        - infrastructureRef
                      type: object
                  required:
                    - spec
                  type: object
              required:
                - clusterName
                - selector
                - template
              type: object
            status:
              minProperties: 1
              properties:
                availableReplicas:
                  description: Number of Machines with condition Available.
                  format: int32
                  type: integer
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
                        availableReplicas:
                          description: Number of Machines with condition Available.
                          format: int32
                          type: integer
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
                        readyReplicas:
                          description: Number of Machines with condition Ready.
                          format: int32
                          type: integer
                        unavailableReplicas:
                          description: Number of desired Machines that are not available yet.
                          format: int32
                          type: integer
                        updatedReplicas:
                          description: Number of Machines that match the template.
                          format: int32
                          type: integer
                      type: object
                  type: object
                observedGeneration:
                  description: Generation of the spec that this status describes.
                  format: int64
                  minimum: 1.0
                  type: integer
                phase:
                  description: "Phase of the MachineDeployment, for display. Programs should read the conditions."
                  enum:
                    - ScalingUp
                    - ScalingDown
                    - Running
                    - Failed
                    - Unknown
                  type: string
                readyReplicas:
                  description: Number of Machines with condition Ready.
                  format: int32
                  type: integer
                replicas:
                  description: Number of Machines.
                  format: int32
                  type: integer
                selector:
                  description: "The selector as a string, for the scale subresource."
                  maxLength: 4096
                  minLength: 1
                  type: string
                upToDateReplicas:
                  description: Number of Machines with condition UpToDate.
                  format: int32
                  type: integer
                versions:
                  description: "Kubernetes versions in use, with the number of Machines for each."
                  items:
                    properties:
                      replicas:
                        description: Number of Machines with this version.
                        format: int32
                        minimum: 1.0
                        type: integer
                      version:
                        description: Kubernetes version.
                        maxLength: 256
                        minLength: 1
                        type: string
                    required:
                      - version
                    type: object
                  maxItems: 100
                  minItems: 1
                  type: array
                  x-kubernetes-list-map-keys:
                    - version
                  x-kubernetes-list-type: map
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
        scale:
          labelSelectorPath: .status.selector
          specReplicasPath: .spec.replicas
          statusReplicasPath: .status.replicas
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
        scale:
          labelSelectorPath: .status.selector
          specReplicasPath: .spec.replicas
          statusReplicasPath: .status.replicas
        status: {}
