apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta2
  name: machinehealthchecks.cluster.x-k8s.io
spec:
  group: cluster.x-k8s.io
  names:
    kind: MachineHealthCheck
    categories:
      - cluster-api
    listKind: MachineHealthCheckList
    plural: machinehealthchecks
    shortNames:
      - mhc
      - mhcs
    singular: machinehealthcheck
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.clusterName
          name: Cluster
          type: string
        - jsonPath: .status.expectedMachines
          name: Replicas
          type: integer
        - jsonPath: .status.currentHealthy
          name: Healthy
          type: integer
        - jsonPath: ".status.conditions[?(@.type==\"Paused\")].status"
          name: Paused
          priority: 10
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
                checks:
                  description: "Further checks that make a Machine unhealthy. A Machine without its Node, or with the annotation cluster.x-k8s.io/remediate-machine, is always unhealthy."
                  minProperties: 1
                  properties:
                    nodeStartupTimeoutSeconds:
                      description: "A Machine is unhealthy if it has no Node after this many seconds, counted from the moment when it could have joined. At least 30; 0 disables the check. Default 600."
                      format: int32
                      minimum: 0.0
                      type: integer
                    unhealthyExpressions:
                      description: CEL expressions; each of them alone makes the Machine unhealthy.
                      items:
                        properties:
                          expression:
                            description: "CEL expression that is true for an unhealthy Machine. The variables machine and node have the methods has_condition(type, status[, reason]) and has_condition_since(type, status[, reason], duration). Without a Node, an expression that uses node is false."
                            maxLength: 1024
                            minLength: 1
                            type: string
                          message:
                            description: Shown in the Machine's condition HealthCheckSucceeded.
                            maxLength: 256
                            minLength: 1
                            type: string
                        required:
                          - expression
                          - message
                        type: object
                      maxItems: 10
                      minItems: 1
                      type: array
                    unhealthyMachineConditions:
                      description: Conditions of the Machine; each of them alone makes it unhealthy.
                      items:
                        properties:
                          status:
                            description: The status that is unhealthy.
                            enum:
                              - "True"
                              - "False"
                              - Unknown
                            type: string
                          timeoutSeconds:
                            description: How many seconds the condition may keep that status.
                            format: int32
                            minimum: 0.0
                            type: integer
                          type:
                            description: "Type of the condition. Ready, Available, HealthCheckSucceeded, OwnerRemediated and ExternallyRemediated are not allowed, since they depend on this check."
                            maxLength: 316
                            minLength: 1
                            pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$"
                            type: string
                        required:
                          - status
                          - timeoutSeconds
                          - type
                        type: object
                      maxItems: 100
                      minItems: 1
                      type: array
                    unhealthyNodeConditions:
                      description: Conditions of the Node; each of them alone makes the Machine unhealthy.
                      items:
                        properties:
                          status:
                            description: "The status that is unhealthy: True, False or Unknown."
                            minLength: 1
                            type: string
                          timeoutSeconds:
                            description: How many seconds the condition may keep that status.
                            format: int32
                            minimum: 0.0
                            type: integer
                          type:
                            description: "Type of the condition, such as Ready."
                            minLength: 1
                            type: string
                        required:
                          - status
                          - timeoutSeconds
                          - type
                        type: object
                      maxItems: 100
                      minItems: 1
                      type: array
                  type: object
                clusterName:
                  description: Name of the Cluster that this object belongs to. Immutable.
                  maxLength: 63
                  minLength: 1
                  type: string
                remediation:
                  description: "When unhealthy Machines are replaced, and by which controller."
                  minProperties: 1
                  properties:
                    templateRef:
                      description: Template of a remediation request. An external controller then remediates the Machine instead of its owner.
                      properties:
                        apiVersion:
                          description: "API version of the template, as group/version."
                          maxLength: 317
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                          type: string
                        kind:
                          description: Kind of the template.
                          maxLength: 63
                          minLength: 1
                          pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                          type: string
                        name:
                          description: Name of the template.
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                          type: string
                      required:
                        - apiVersion
                        - kind
                        - name
                      type: object
                    triggerIf:
                      description: Unhealthy Machines are replaced only if their number meets this condition. Default always.
                      minProperties: 1
                      properties:
                        unhealthyInRange:
                          description: "Machines are replaced only while the number of unhealthy ones is in this range, such as [3-5]. Overrides unhealthyLessThanOrEqualTo."
                          maxLength: 32
                          minLength: 1
                          pattern: "^\\[[0-9]+-[0-9]+\\]$"
                          type: string
                        unhealthyLessThanOrEqualTo:
                          anyOf:
                            - type: integer
                            - type: string
                          description: "Machines are replaced only while at most this many are unhealthy; a number, or a percentage of the checked Machines. Default 100%."
                          x-kubernetes-int-or-string: true
                      type: object
                  type: object
                selector:
                  description: Labels of the Machines to check; must not be empty.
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
              required:
                - clusterName
                - selector
              type: object
            status:
              minProperties: 1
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
                  maxItems: 32
                  type: array
                  x-kubernetes-list-map-keys:
                    - type
                  x-kubernetes-list-type: map
                currentHealthy:
                  description: Number of healthy Machines.
                  format: int32
                  minimum: 0.0
                  type: integer
                deprecated:
                  description: Status fields for clients of v1beta1; they will be removed with that version.
                  properties:
                    v1beta1:
                      description: Status in the form of v1beta1.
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
                      type: object
                  type: object
                expectedMachines:
                  description: Number of checked Machines.
                  format: int32
                  minimum: 0.0
                  type: integer
                observedGeneration:
                  description: Generation of the spec that this status describes.
                  format: int64
                  minimum: 1.0
                  type: integer
                remediationsAllowed:
                  description: How many more Machines may become unhealthy before remediation stops.
                  format: int32
                  minimum: 0.0
                  type: integer
                targets:
                  description: Names of the checked Machines.
                  items:
                    type: string
                  maxItems: 10000
                  type: array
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
    - deprecated: true
      name: v1beta1
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
      served: true
      storage: false
      subresources:
        status: {}
