apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
  name: maintenancewindows.operations.clusterapi.io
spec:
  group: operations.clusterapi.io
  names:
    kind: MaintenanceWindow
    categories:
      - cluster-api
    listKind: MaintenanceWindowList
    plural: maintenancewindows
    singular: maintenancewindow
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .status.open
          name: Open
          type: boolean
        - jsonPath: .status.opensAt
          name: Opens
          type: string
        - jsonPath: .status.closesAt
          name: Closes
          type: string
        - jsonPath: .spec.timeZone
          name: Zone
          priority: 10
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
                exclusions:
                  description: "Freezes: periods in which no Machine replacement may start. They override every window of a selected Cluster."
                  items:
                    properties:
                      from:
                        description: "Start of the freeze, such as 2027-12-20T00:00:00+01:00."
                        format: date-time
                        type: string
                      to:
                        description: End of the freeze.
                        format: date-time
                        type: string
                    required:
                      - from
                      - to
                    type: object
                  maxItems: 100
                  type: array
                timeZone:
                  description: "Time zone of the windows, such as Europe/Berlin. Default UTC."
                  maxLength: 63
                  minLength: 1
                  type: string
                windows:
                  description: "Weekly periods in which Machine replacements may start. If empty, only the exclusions apply."
                  items:
                    properties:
                      days:
                        description: "Days on which the window opens. Default: every day."
                        items:
                          enum:
                            - Mon
                            - Tue
                            - Wed
                            - Thu
                            - Fri
                            - Sat
                            - Sun
                          type: string
                        maxItems: 7
                        minItems: 1
                        type: array
                      duration:
                        description: "How long the window stays open, in elapsed time, from 1m to 7d."
                        maxLength: 63
                        minLength: 1
                        type: string
                      start:
                        description: "Local time at which the window opens, such as 02:00."
                        maxLength: 8
                        minLength: 1
                        type: string
                    required:
                      - duration
                      - start
                    type: object
                  maxItems: 32
                  type: array
              required:
                - clusterSelector
              type: object
            status:
              properties:
                closesAt:
                  description: When the window closes next. Absent if it stays open.
                  format: date-time
                  type: string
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
                open:
                  description: Whether the window currently allows a Machine replacement to start.
                  type: boolean
                opensAt:
                  description: When the window opens next. Absent if it stays open.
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
