apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
  name: rolloutpolicies.operations.clusterapi.io
spec:
  group: operations.clusterapi.io
  names:
    kind: RolloutPolicy
    categories:
      - cluster-api
    listKind: RolloutPolicyList
    plural: rolloutpolicies
    singular: rolloutpolicy
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .status.currentStage
          name: Stage
          type: string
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
                gates:
                  description: "Conditions of a healthy Cluster. Default: Available is True."
                  items:
                    properties:
                      status:
                        description: "Required status of the condition: True (the default) or False."
                        enum:
                          - "True"
                          - "False"
                        type: string
                      type:
                        description: Type of a condition of the Cluster.
                        maxLength: 316
                        minLength: 1
                        type: string
                    required:
                      - type
                    type: object
                  maxItems: 16
                  minItems: 1
                  type: array
                images:
                  description: How Machines get the images that a provider looks up.
                  properties:
                    hold:
                      description: Whether Clusters keep their pinned images although newer ones exist. Default false.
                      type: boolean
                    pin:
                      description: "Whether scaling and repairs keep a Cluster's image, and a newer image rolls out through the stages. Default false."
                      type: boolean
                    skip:
                      description: Names of images that no Cluster may boot. Clusters that run one of them replace it.
                      items:
                        type: string
                      maxItems: 100
                      type: array
                  type: object
                maxFailures:
                  description: Number of Clusters that may fail without stopping the rollout. Default 0.
                  format: int32
                  maximum: 100.0
                  minimum: 0.0
                  type: integer
                maxMachineAge:
                  description: "Replaces Machines before they reach this age, such as 30d; at least 1d. The replacement passes through the stages and maintenance windows. By default, Machines have no maximum age."
                  maxLength: 63
                  minLength: 1
                  type: string
                progressDeadline:
                  description: Time within which a Cluster must complete its change and become healthy. Default 2h.
                  maxLength: 63
                  minLength: 1
                  type: string
                stages:
                  description: The stages in their order. A Cluster belongs to the first one that selects it.
                  items:
                    properties:
                      approval:
                        description: "Automatic (the default) or Manual. With Manual, each change waits for approval."
                        enum:
                          - Automatic
                          - Manual
                        type: string
                      clusterSelector:
                        description: Selects Clusters. An empty selector selects all that are not in an earlier stage.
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
                      maxConcurrent:
                        anyOf:
                          - type: integer
                          - type: string
                        description: "Maximum number of Clusters that change at once: 1 to 500, or a percentage, rounded up. Default 1."
                        x-kubernetes-int-or-string: true
                      name:
                        description: Name of the stage.
                        maxLength: 63
                        minLength: 1
                        type: string
                      soak:
                        description: "How long the stage must be healthy before the next begins, such as 4h or 2d."
                        maxLength: 63
                        minLength: 1
                        type: string
                    required:
                      - clusterSelector
                      - name
                    type: object
                  maxItems: 20
                  minItems: 1
                  type: array
              required:
                - stages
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
                currentStage:
                  description: The first stage that is not complete.
                  maxLength: 63
                  minLength: 1
                  type: string
                finishedAt:
                  description: When the last rollout ended. Absent while a rollout is in progress.
                  format: date-time
                  type: string
                images:
                  description: "The pinned images, for each stage and image lookup."
                  items:
                    properties:
                      failed:
                        description: The last images with which a Cluster of the stage failed.
                        items:
                          type: string
                        type: array
                      initial:
                        description: "The image for a Cluster that does not use this lookup yet. While it is absent, its Machines wait."
                        type: string
                      lookup:
                        description: The search by which a provider finds the images.
                        type: string
                      message:
                        description: "What the stage does with this lookup, or waits for."
                        type: string
                      proved:
                        description: "The last images with which the stage stayed healthy for its soak time, latest first."
                        items:
                          type: string
                        type: array
                      stage:
                        description: Name of the stage.
                        type: string
                      target:
                        description: The image to which the stage's Clusters are updated.
                        type: string
                    type: object
                  maxItems: 500
                  type: array
                observedGeneration:
                  description: The generation that the conditions reflect; -1 before the first.
                  format: int64
                  type: integer
                permits:
                  description: The Clusters that are currently permitted to roll out their change.
                  items:
                    properties:
                      change:
                        description: ID of the permitted change.
                        type: string
                      grantedAt:
                        description: When the permit was issued.
                        format: date-time
                        type: string
                      name:
                        description: Name of the Cluster.
                        type: string
                      namespace:
                        description: Namespace of the Cluster.
                        type: string
                      refresh:
                        description: Whether the change replaces Machines for their age or image.
                        type: boolean
                      repair:
                        description: "Whether the change is meant to repair a broken Cluster, so that pre-flight checks do not hold it."
                        type: boolean
                      stage:
                        description: Stage of the Cluster.
                        type: string
                      ticket:
                        description: The Cluster's rollout request for which this permit was issued.
                        type: string
                    type: object
                  type: array
                problems:
                  description: "The first 20 Clusters that failed, are unhealthy, or are held by a pre-flight finding."
                  items:
                    properties:
                      message:
                        description: Description of the problem.
                        type: string
                      name:
                        description: Name of the Cluster.
                        type: string
                      namespace:
                        description: Namespace of the Cluster.
                        type: string
                      reason:
                        description: "DeadlineExceeded, GateFailed, PreflightFailed or PolicyConflict."
                        type: string
                      stage:
                        description: Stage of the Cluster.
                        type: string
                    type: object
                  maxItems: 20
                  type: array
                stages:
                  description: The stages in their order.
                  items:
                    properties:
                      changeToApprove:
                        description: ID of the changes that are awaiting approval. An approval must specify this ID.
                        type: string
                      clusters:
                        description: "Number of Clusters in the stage: the sum of upToDate, held, rolling, failed and skipped."
                        format: int32
                        type: integer
                      failed:
                        description: Clusters that missed the deadline.
                        format: int32
                        type: integer
                      held:
                        description: Clusters whose change is held.
                        format: int32
                        type: integer
                      limit:
                        description: Clusters that may change at once.
                        format: int32
                        type: integer
                      message:
                        description: What the stage is doing or waiting for.
                        type: string
                      name:
                        description: Name of the stage.
                        type: string
                      phase:
                        description: "Empty, Waiting, AwaitingApproval, Rolling, Soaking, Failed or Complete."
                        type: string
                      rolling:
                        description: Clusters that are rolling out their change.
                        format: int32
                        type: integer
                      skipped:
                        description: Clusters that the rollout skips.
                        format: int32
                        type: integer
                      soakUntil:
                        description: "When the soak time ends, if the stage stays healthy."
                        format: date-time
                        type: string
                      upToDate:
                        description: Clusters without a pending change.
                        format: int32
                        type: integer
                    type: object
                  maxItems: 20
                  type: array
                startedAt:
                  description: When the running or last rollout began.
                  format: date-time
                  type: string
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
