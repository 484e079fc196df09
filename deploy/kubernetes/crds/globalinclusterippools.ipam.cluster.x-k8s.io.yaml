apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha2
  name: globalinclusterippools.ipam.cluster.x-k8s.io
spec:
  group: ipam.cluster.x-k8s.io
  names:
    kind: GlobalInClusterIPPool
    categories:
      - cluster-api
    listKind: GlobalInClusterIPPoolList
    plural: globalinclusterippools
    singular: globalinclusterippool
  scope: Cluster
  versions:
    - additionalPrinterColumns:
        - jsonPath: .status.ipAddresses.total
          name: Total
          type: integer
        - jsonPath: .status.ipAddresses.free
          name: Free
          type: integer
        - jsonPath: .status.ipAddresses.used
          name: Used
          type: integer
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1alpha2
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                addressReuseGracePeriodSeconds:
                  description: How long a released address stays unused.
                  format: int32
                  minimum: 0.0
                  type: integer
                addresses:
                  description: "Single addresses, ranges such as 10.0.0.5-10.0.0.9, and CIDR ranges."
                  items:
                    maxLength: 100
                    type: string
                  maxItems: 1000
                  minItems: 1
                  type: array
                allocateReservedIPAddresses:
                  description: Whether the network's first address and the IPv4 broadcast address may be allocated.
                  type: boolean
                excludedAddresses:
                  description: Addresses and ranges that are never allocated.
                  items:
                    maxLength: 100
                    type: string
                  maxItems: 1000
                  type: array
                gateway:
                  description: The network's gateway. This address is never allocated.
                  maxLength: 39
                  type: string
                prefix:
                  description: Length of the network's prefix.
                  format: int32
                  maximum: 128.0
                  minimum: 0.0
                  type: integer
              required:
                - addresses
                - prefix
              type: object
            status:
              properties:
                ipAddresses:
                  description: "Address counts, each capped at 2^63 - 1."
                  properties:
                    free:
                      description: Number of unallocated addresses.
                      format: int64
                      type: integer
                    outOfRange:
                      description: Number of allocated addresses that are no longer in the pool's ranges.
                      format: int64
                      type: integer
                    total:
                      description: Total number of allocatable addresses.
                      format: int64
                      type: integer
                    used:
                      description: Number of allocated addresses.
                      format: int64
                      type: integer
                  type: object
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
      name: v1alpha1
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
      served: true
      storage: false
      subresources:
        status: {}
