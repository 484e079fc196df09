apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
  name: deletionrequests.operations.clusterapi.io
spec:
  group: operations.clusterapi.io
  names:
    kind: DeletionRequest
    categories:
      - cluster-api
    listKind: DeletionRequestList
    plural: deletionrequests
    singular: deletionrequest
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.clusterName
          name: Cluster
          type: string
        - jsonPath: .status.deleteAt
          name: Delete at
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
          name: Ready
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
          name: Reason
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
                clusterName:
                  description: "Name of the Cluster, in this namespace."
                  maxLength: 63
                  minLength: 1
                  type: string
                clusterUID:
                  description: The Cluster's metadata.uid. Ensures that a later Cluster with the same name is not affected.
                  maxLength: 63
                  minLength: 1
                  type: string
                gracePeriod:
                  description: "Time from the creation of this request to the deletion, such as 24h or 7d."
                  maxLength: 63
                  minLength: 1
                  type: string
              required:
                - clusterName
                - clusterUID
                - gracePeriod
              type: object
            status:
              properties:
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
                deleteAt:
                  description: When the grace period ends.
                  format: date-time
                  type: string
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
