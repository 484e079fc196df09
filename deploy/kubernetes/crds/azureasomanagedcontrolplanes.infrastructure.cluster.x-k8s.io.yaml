apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta1
  name: azureasomanagedcontrolplanes.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AzureASOManagedControlPlane
    categories:
      - cluster-api
    listKind: AzureASOManagedControlPlaneList
    plural: azureasomanagedcontrolplanes
    singular: azureasomanagedcontrolplane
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
        - jsonPath: .status.version
          name: Version
          type: string
        - jsonPath: .status.controlPlaneEndpoint.host
          name: Endpoint
          priority: 1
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
                resources:
                  description: "One embedded ManagedCluster, and its MaintenanceConfigurations."
                  items:
                    x-kubernetes-preserve-unknown-fields: true
                  maxItems: 64
                  type: array
                version:
                  description: "Kubernetes version, such as v1.33.2. Downgrades are not allowed."
                  type: string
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
                controlPlaneEndpoint:
                  description: Address of the API server.
                  properties:
                    host:
                      description: Host name or address of the API server; empty until known.
                      type: string
                    port:
                      description: Port of the API server; 0 until known.
                      format: int32
                      type: integer
                  type: object
                externalManagedControlPlane:
                  description: "Always true: the control plane has no Machines."
                  type: boolean
                initialized:
                  description: The kubeconfig exists.
                  type: boolean
                observedGeneration:
                  description: The generation that this status describes.
                  format: int64
                  type: integer
                oidcIssuerURL:
                  description: "URL of the OIDC issuer of ServiceAccount tokens, if enabled."
                  type: string
                ready:
                  description: The API server accepts requests.
                  type: boolean
                resources:
                  description: The state of each entry of spec.resources.
                  items:
                    properties:
                      ready:
                        description: The resource exists in Azure as declared.
                        type: boolean
                      resource:
                        description: The embedded resource.
                        properties:
                          group:
                            description: Its API group.
                            type: string
                          kind:
                            description: Its kind.
                            type: string
                          name:
                            description: Its metadata.name.
                            type: string
                          version:
                            description: Its API version.
                            type: string
                        type: object
                    type: object
                  type: array
                version:
                  description: The Kubernetes version that the control plane runs.
                  type: string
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
