apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta2
  name: ipaddresses.ipam.cluster.x-k8s.io
spec:
  group: ipam.cluster.x-k8s.io
  names:
    kind: IPAddress
    categories:
      - cluster-api
    listKind: IPAddressList
    plural: ipaddresses
    singular: ipaddress
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.address
          name: Address
          type: string
        - jsonPath: .spec.poolRef.name
          name: Pool Name
          type: string
        - jsonPath: .spec.poolRef.kind
          name: Pool Kind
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
                address:
                  description: The IPv4 or IPv6 address.
                  maxLength: 39
                  minLength: 1
                  type: string
                claimRef:
                  description: The claim to which the address is allocated.
                  properties:
                    name:
                      description: Name of the object.
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                    - name
                  type: object
                gateway:
                  description: The network's gateway.
                  maxLength: 39
                  minLength: 1
                  type: string
                poolRef:
                  description: The IP pool from which the address is allocated.
                  properties:
                    apiGroup:
                      description: API group of the pool.
                      maxLength: 253
                      minLength: 1
                      type: string
                    kind:
                      description: Kind of the pool.
                      maxLength: 63
                      minLength: 1
                      type: string
                    name:
                      description: Name of the pool.
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                    - apiGroup
                    - kind
                    - name
                  type: object
                prefix:
                  description: Length of the network's prefix.
                  format: int32
                  maximum: 128.0
                  minimum: 0.0
                  type: integer
              required:
                - address
                - claimRef
                - poolRef
                - prefix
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
    - deprecated: true
      name: v1alpha1
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
      served: true
      storage: false
