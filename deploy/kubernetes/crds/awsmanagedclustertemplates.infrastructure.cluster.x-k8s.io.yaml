apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta2
  name: awsmanagedclustertemplates.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AWSManagedClusterTemplate
    categories:
      - cluster-api
    listKind: AWSManagedClusterTemplateList
    plural: awsmanagedclustertemplates
    shortNames:
      - awsmct
    singular: awsmanagedclustertemplate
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
                  description: Template for the objects to create.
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
                      description: Spec of the AWSManagedClusters.
                      properties:
                        controlPlaneEndpoint:
                          description: Address of the API server; copied from the control plane.
                          properties:
                            host:
                              description: Host name or address of the API server; empty until known.
                              maxLength: 512
                              type: string
                            port:
                              description: Port of the API server; 0 until known.
                              format: int32
                              type: integer
                          type: object
                      type: object
                  required:
                    - spec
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
