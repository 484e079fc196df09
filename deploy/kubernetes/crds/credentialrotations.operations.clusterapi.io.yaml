apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
  name: credentialrotations.operations.clusterapi.io
spec:
  group: operations.clusterapi.io
  names:
    kind: CredentialRotation
    categories:
      - cluster-api
    listKind: CredentialRotationList
    plural: credentialrotations
    singular: credentialrotation
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.clusterName
          name: Cluster
          type: string
        - jsonPath: .status.phase
          name: Phase
          type: string
        - jsonPath: .status.step
          name: Step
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
                advanceTo:
                  description: "The last phase that may run. Default Switch. Undo rolls back to the old credentials, and is possible until Retire begins."
                  enum:
                    - Trust
                    - Switch
                    - Retire
                    - Undo
                  type: string
                clusterName:
                  description: "Name of the Cluster, in this namespace."
                  maxLength: 63
                  minLength: 1
                  type: string
                clusterUID:
                  description: The Cluster's metadata.uid. Defaults to the UID of the named Cluster when the rotation is created.
                  maxLength: 63
                  minLength: 1
                  type: string
                ignoreTokenSecrets:
                  description: Retires the old ServiceAccount signing key even if token Secrets are still signed with it.
                  type: boolean
                replacements:
                  description: New credentials that you supply. Required for each target whose current Secret you supplied.
                  items:
                    properties:
                      secretName:
                        description: A Secret of this namespace with tls.crt and tls.key.
                        maxLength: 253
                        minLength: 1
                        type: string
                      target:
                        description: One of spec.targets.
                        enum:
                          - ClusterCA
                          - EtcdCA
                          - FrontProxyCA
                          - ServiceAccountKey
                        type: string
                    required:
                      - secretName
                      - target
                    type: object
                  maxItems: 4
                  type: array
                targets:
                  description: The credentials to replace. Immutable.
                  items:
                    enum:
                      - ClusterCA
                      - EtcdCA
                      - FrontProxyCA
                      - ServiceAccountKey
                    type: string
                  maxItems: 4
                  minItems: 1
                  type: array
              required:
                - clusterName
                - targets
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
                finishedAt:
                  description: When the rotation ended.
                  format: date-time
                  type: string
                observedGeneration:
                  description: The generation that the conditions reflect; -1 before the first.
                  format: int64
                  type: integer
                phase:
                  description: "The current phase, or the final result of the rotation."
                  maxLength: 63
                  minLength: 1
                  type: string
                step:
                  description: The current step within the phase.
                  maxLength: 63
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
