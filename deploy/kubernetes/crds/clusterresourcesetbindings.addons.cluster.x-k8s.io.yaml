apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta2
  name: clusterresourcesetbindings.addons.cluster.x-k8s.io
spec:
  group: addons.cluster.x-k8s.io
  names:
    kind: ClusterResourceSetBinding
    categories:
      - cluster-api
    listKind: ClusterResourceSetBindingList
    plural: clusterresourcesetbindings
    singular: clusterresourcesetbinding
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.clusterName
          name: Cluster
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
                bindings:
                  description: Objects that each ClusterResourceSet has applied.
                  items:
                    properties:
                      clusterResourceSetName:
                        description: Name of the ClusterResourceSet.
                        maxLength: 253
                        minLength: 1
                        type: string
                      resources:
                        description: Objects that the ClusterResourceSet has applied.
                        items:
                          properties:
                            applied:
                              description: Whether the whole content was applied.
                              type: boolean
                            hash:
                              description: Hash of the applied content.
                              maxLength: 256
                              minLength: 1
                              type: string
                            kind:
                              description: "Kind of the object: ConfigMap or Secret."
                              enum:
                                - Secret
                                - ConfigMap
                              type: string
                            lastAppliedTime:
                              description: Time when the content was last applied.
                              format: date-time
                              type: string
                            name:
                              description: Name of the ConfigMap or Secret.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                            - applied
                            - kind
                            - name
                          type: object
                        maxItems: 100
                        type: array
                    required:
                      - clusterResourceSetName
                    type: object
                  maxItems: 100
                  type: array
                clusterName:
                  description: Name of the Cluster. Immutable.
                  maxLength: 63
                  minLength: 1
                  type: string
              required:
                - clusterName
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
    - deprecated: true
      name: v1beta1
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
      served: true
      storage: false
