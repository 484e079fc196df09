apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta2
  name: vsphereclusters.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: VSphereCluster
    categories:
      - cluster-api
    listKind: VSphereClusterList
    plural: vsphereclusters
    singular: vspherecluster
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: ".metadata.labels['cluster\\.x-k8s\\.io/cluster-name']"
          name: Cluster
          type: string
        - jsonPath: .spec.server
          name: Server
          type: string
        - jsonPath: .spec.controlPlaneEndpoint.host
          name: ControlPlane Endpoint
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Paused\")].status"
          name: Paused
          priority: 10
          type: string
        - jsonPath: .status.initialization.provisioned
          name: Provisioned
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
                clusterModules:
                  description: Cluster modules that keep machines on different ESXi hosts; set by the provider.
                  items:
                    properties:
                      controlPlane:
                        description: Whether the owner is a control plane.
                        type: boolean
                      moduleUUID:
                        description: ID of the module.
                        maxLength: 2048
                        minLength: 1
                        type: string
                      targetObjectName:
                        description: Name of the owner.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                      - controlPlane
                      - moduleUUID
                      - targetObjectName
                    type: object
                  maxItems: 512
                  type: array
                controlPlaneEndpoint:
                  description: "Address of the API server. Required, because the provider does not create a load balancer."
                  minProperties: 1
                  properties:
                    host:
                      description: Host name or address of the API server.
                      maxLength: 512
                      minLength: 1
                      type: string
                    port:
                      description: Port of the API server.
                      format: int32
                      maximum: 65535.0
                      minimum: 1.0
                      type: integer
                  type: object
                disableClusterModule:
                  description: Whether to disable the creation of cluster modules.
                  type: boolean
                failureDomainSelector:
                  description: "Selects deployment zones by label; none when absent, all when empty."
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
                identityRef:
                  description: Identity used to authenticate to vCenter; the provider's default credentials when absent.
                  properties:
                    kind:
                      description: Kind of the identity.
                      enum:
                        - VSphereClusterIdentity
                        - Secret
                      type: string
                    name:
                      description: Name of the identity.
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                    - kind
                    - name
                  type: object
                server:
                  description: Address of the vCenter.
                  maxLength: 1024
                  minLength: 1
                  type: string
                thumbprint:
                  description: "SHA-1 or SHA-256 fingerprint of the vCenter's certificate; when empty, a trusted CA must have signed it."
                  maxLength: 1024
                  type: string
              required:
                - server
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
                failureDomains:
                  description: Deployment zones for Machines.
                  items:
                    properties:
                      attributes:
                        additionalProperties:
                          type: string
                        description: Further attributes that the infrastructure provider sets.
                        type: object
                      controlPlane:
                        description: Whether control plane Machines may run there.
                        type: boolean
                      name:
                        description: Name of the failure domain.
                        maxLength: 256
                        minLength: 1
                        type: string
                    required:
                      - name
                    type: object
                  maxItems: 100
                  minItems: 1
                  type: array
                  x-kubernetes-list-map-keys:
                    - name
                  x-kubernetes-list-type: map
                initialization:
                  description: "Progress of the initial provisioning. Once true, a field stays true."
                  minProperties: 1
                  properties:
                    provisioned:
                      description: The infrastructure has been provisioned.
                      type: boolean
                  type: object
                vCenterVersion:
                  description: API version of the vCenter.
                  maxLength: 256
                  minLength: 1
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
