apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
  name: etcdsnapshotschedules.operations.clusterapi.io
spec:
  group: operations.clusterapi.io
  names:
    kind: EtcdSnapshotSchedule
    categories:
      - cluster-api
    listKind: EtcdSnapshotScheduleList
    plural: etcdsnapshotschedules
    singular: etcdsnapshotschedule
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.storeName
          name: Store
          type: string
        - jsonPath: .spec.every
          name: Every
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
                beforeUpgrade:
                  description: Holds each upgrade of a control plane until a snapshot is verified. Default true.
                  type: boolean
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
                defragment:
                  description: When etcd members are defragmented. Requires at least three members and a database of at least 100 MiB.
                  properties:
                    unusedPercent:
                      description: Unused percentage of a member's database at which the member is defragmented.
                      format: int32
                      maximum: 99.0
                      minimum: 1.0
                      type: integer
                  required:
                    - unusedPercent
                  type: object
                every:
                  description: "Time between two snapshots of a Cluster, such as 1h or 1d."
                  maxLength: 63
                  minLength: 1
                  type: string
                keep:
                  description: "Which snapshots to keep. If absent or empty: 24 hourly, 7 daily and 4 weekly. Otherwise an omitted period keeps none."
                  properties:
                    daily:
                      description: Number of days for which the newest snapshot is kept.
                      format: int32
                      maximum: 1000.0
                      minimum: 0.0
                      type: integer
                    hourly:
                      description: Number of hours for which the newest snapshot is kept.
                      format: int32
                      maximum: 1000.0
                      minimum: 0.0
                      type: integer
                    last:
                      description: Number of most recent snapshots to keep. Default 1.
                      format: int32
                      maximum: 1000.0
                      minimum: 1.0
                      type: integer
                    weekly:
                      description: Number of weeks for which the newest snapshot is kept.
                      format: int32
                      maximum: 1000.0
                      minimum: 0.0
                      type: integer
                  type: object
                storeName:
                  description: "Name of the SnapshotStore, in this namespace."
                  maxLength: 253
                  minLength: 1
                  type: string
              required:
                - clusterSelector
                - every
                - storeName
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
