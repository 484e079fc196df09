apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1_v1beta2
    clusterctl.cluster.x-k8s.io/move-hierarchy: ""
  name: awsclusterroleidentities.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AWSClusterRoleIdentity
    categories:
      - cluster-api
    listKind: AWSClusterRoleIdentityList
    plural: awsclusterroleidentities
    shortNames:
      - awsri
    singular: awsclusterroleidentity
  scope: Cluster
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1beta2
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                allowedNamespaces:
                  description: "Namespaces whose clusters may use this identity. If omitted, no namespace may use it; if empty, all namespaces may."
                  nullable: true
                  properties:
                    list:
                      description: Names of namespaces.
                      items:
                        type: string
                      nullable: true
                      type: array
                    selector:
                      description: "Selects namespaces by label. An empty selector selects none, unless list is absent too."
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
                  type: object
                durationSeconds:
                  description: "Duration of the session in seconds, 900 to 43200."
                  format: int32
                  maximum: 43200.0
                  minimum: 900.0
                  type: integer
                externalID:
                  description: External ID that the role requires.
                  type: string
                inlinePolicy:
                  description: "Policy that restricts the session, as JSON."
                  type: string
                policyARNs:
                  description: Policies that restrict the session.
                  items:
                    type: string
                  type: array
                roleARN:
                  description: ARN of the IAM role to assume.
                  type: string
                sessionName:
                  description: Name of the role session.
                  type: string
                sourceIdentityRef:
                  description: "Identity that assumes the role. Default: the provider's own identity."
                  properties:
                    kind:
                      description: Kind of the identity.
                      enum:
                        - AWSClusterControllerIdentity
                        - AWSClusterRoleIdentity
                        - AWSClusterStaticIdentity
                      type: string
                    name:
                      description: Name of the identity.
                      minLength: 1
                      type: string
                  required:
                    - kind
                    - name
                  type: object
              required:
                - roleARN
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
    - deprecated: true
      name: v1beta1
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
      served: true
      storage: false
