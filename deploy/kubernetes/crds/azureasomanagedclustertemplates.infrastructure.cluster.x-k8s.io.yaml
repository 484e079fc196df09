apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta1
  name: azureasomanagedclustertemplates.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AzureASOManagedClusterTemplate
    categories:
      - cluster-api
    listKind: AzureASOManagedClusterTemplateList
    plural: azureasomanagedclustertemplates
    singular: azureasomanagedclustertemplate
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1beta1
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
                      description: Spec of the AzureASOManagedClusters.
                      properties:
                        controlPlaneEndpoint:
                          description: Address of the API server; copied from the control plane.
                          properties:
                            host:
                              description: Host name or address of the API server; empty until known.
                              type: string
                            port:
                              description: Port of the API server; 0 until known.
                              format: int32
                              type: integer
                          type: object
                        resources:
                          description: "Embedded ResourceGroups, VirtualNetworks and VirtualNetworksSubnets."
                          items:
                            x-kubernetes-preserve-unknown-fields: true
                          maxItems: 64
                          type: array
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
