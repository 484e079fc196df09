apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
  name: accessgrants.operations.clusterapi.io
spec:
  group: operations.clusterapi.io
  names:
    kind: AccessGrant
    categories:
      - cluster-api
    listKind: AccessGrantList
    plural: accessgrants
    singular: accessgrant
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.clusterName
          name: Cluster
          type: string
        - jsonPath: .spec.user
          name: User
          type: string
        - jsonPath: .spec.role
          name: Role
          type: string
        - jsonPath: .status.expiresAt
          name: Expires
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
                expirationSeconds:
                  description: "Lifetime of the certificate in seconds, from the grant's creation. The setting capi.access.max-lifetime limits it. Default: that limit, up to 3600."
                  format: int32
                  maximum: 43200.0
                  minimum: 60.0
                  type: integer
                publicKey:
                  description: "The user's public key as PEM: RSA of 2048 bits or more, P-256 or P-384."
                  type: string
                role:
                  description: "view, edit, admin, or a custom role. In the workload cluster, the user is in the group capi:role:ROLE."
                  maxLength: 40
                  minLength: 1
                  pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                  type: string
                user:
                  description: "User name of the creator, set by the gateway. In the workload cluster, the user is capi:NAME."
                  maxLength: 256
                  minLength: 1
                  type: string
              required:
                - clusterName
                - publicKey
                - role
                - user
              type: object
            status:
              properties:
                authorities:
                  description: "CA certificates that verify the API server, as PEM."
                  type: string
                certificate:
                  description: "The client certificate, as PEM."
                  type: string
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
                expiresAt:
                  description: When the certificate expires.
                  format: date-time
                  type: string
                observedGeneration:
                  description: The generation that the conditions reflect; -1 before the first.
                  format: int64
                  type: integer
                serialNumber:
                  description: "The certificate's serial number, in hexadecimal."
                  type: string
                server:
                  description: URL of the Cluster's API server.
                  type: string
                serverName:
                  description: "Server name in the API server's certificate, if it differs from the host in the URL."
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
