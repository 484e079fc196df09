apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta2
  name: vsphereclustertemplates.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: VSphereClusterTemplate
    categories:
      - cluster-api
    listKind: VSphereClusterTemplateList
    plural: vsphereclustertemplates
    singular: vsphereclustertemplate
  scope: Namespaced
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
                template:
                  description: The objects created from this template.
                  properties:
                    metadata:
                      description: Labels and annotations of the objects created from this template.
                      properties:
                        annotations:
                          additionalProperties:
                            type: string
                          description: Annotations to set.
                          type: object
                        labels:
                          additionalProperties:
                            type: string
                          description: Labels to set.
                          type: object
                      type: object
                    spec:
                      description: Spec of the VSphereClusters.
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
                  type: object
              required:
                - template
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
