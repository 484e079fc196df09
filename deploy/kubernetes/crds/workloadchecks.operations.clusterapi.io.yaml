apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
  name: workloadchecks.operations.clusterapi.io
spec:
  group: operations.clusterapi.io
  names:
    kind: WorkloadCheck
    categories:
      - cluster-api
    listKind: WorkloadCheckList
    plural: workloadchecks
    singular: workloadcheck
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
          name: Ready
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
          name: Reason
          type: string
        - jsonPath: .status.clusters
          name: Clusters
          type: integer
        - jsonPath: ".status.conditions[?(@.type==\"CoversClusters\")].reason"
          name: Coverage
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
          name: Message
          priority: 10
          type: string
      name: v1alpha1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                clusterSelector:
                  description: Selects Clusters of this namespace. An empty selector selects all.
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
                correctionsAfter:
                  description: "If a change has made this check fail for this long, such as 1h, a later change may replace the Machines that the failed change created. Other Machines still wait. By default only a revert may. Do not set it for storage systems."
                  maxLength: 63
                  minLength: 1
                  type: string
                rules:
                  description: All rules must pass. The checks that select one Cluster may have 16 rules together.
                  items:
                    properties:
                      apiVersion:
                        description: "API version of the objects, such as apps/v1."
                        maxLength: 317
                        minLength: 1
                        type: string
                      expression:
                        description: "CEL expression that must be true for each selected object, which is in the variable object. Read a field that may be absent as in object.?status.readyReplicas.orValue(0)."
                        maxLength: 4096
                        minLength: 1
                        type: string
                      kind:
                        description: "Kind of the objects, such as Deployment. Secrets and tokens are not allowed."
                        maxLength: 63
                        minLength: 1
                        type: string
                      minObjects:
                        description: The rule fails if it selects fewer objects. Default 1.
                        format: int32
                        maximum: 3000.0
                        minimum: 0.0
                        type: integer
                      name:
                        description: Selects only the objects with this name.
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        description: "Namespace of the objects in the workload cluster. Default: all."
                        maxLength: 63
                        minLength: 1
                        type: string
                      selector:
                        description: "Selects objects by their labels. A rule may select 3,000 objects."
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
                      - apiVersion
                      - expression
                      - kind
                    type: object
                  maxItems: 16
                  minItems: 1
                  type: array
                stableFor:
                  description: "How long the rules must pass without interruption after a replacement before the next one starts, up to 30m. Allow for the time that the objects need to report a problem. Default 30s."
                  maxLength: 63
                  minLength: 1
                  type: string
              required:
                - clusterSelector
                - rules
              type: object
            status:
              properties:
                clusters:
                  description: Number of Clusters that this object covers. The condition CoversClusters is False if there is none.
                  format: int32
                  type: integer
                conditions:
                  description: "Conditions of the object, such as Ready, Reconciling and Stalled."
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
                observedGeneration:
                  description: The generation that the conditions reflect; -1 before the first.
                  format: int64
                  type: integer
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
