apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta1
  name: azuremanagedclusters.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AzureManagedCluster
    categories:
      - cluster-api
    listKind: AzureManagedClusterList
    plural: azuremanagedclusters
    shortNames:
      - amc
    singular: azuremanagedcluster
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.labels.cluster\.x-k8s\.io/cluster-name
          name: Cluster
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
      name: v1beta1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                controlPlaneEndpoint:
                  description: Address of the API server. The provider copies it from the control plane.
                  properties:
                    host:
                      description: Host name or address of the API server; empty until known.
                      type: string
                    port:
                      description: Port of the API server; 0 until known.
                      format: int32
                      type: integer
                  type: object
              type: object
            status:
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
                ready:
                  description: The control plane has an address.
                  type: boolean
              type: object
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
          type: object
      served: true
      storage: true
      subresources:
        status: {}
