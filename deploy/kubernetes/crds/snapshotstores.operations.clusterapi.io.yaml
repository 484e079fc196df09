apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
  name: snapshotstores.operations.clusterapi.io
spec:
  group: operations.clusterapi.io
  names:
    kind: SnapshotStore
    categories:
      - cluster-api
    listKind: SnapshotStoreList
    plural: snapshotstores
    singular: snapshotstore
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .status.location
          name: Location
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
                encryption:
                  description: How snapshots are encrypted.
                  properties:
                    secretName:
                      description: Secret whose entry "keys" has one encryption key per line. The first key encrypts new snapshots; all keys can decrypt.
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                    - secretName
                  type: object
                folder:
                  description: A directory under the management plane's snapshot root directory. Mutually exclusive with s3.
                  properties:
                    name:
                      description: Name of the directory.
                      maxLength: 63
                      minLength: 1
                      type: string
                  required:
                    - name
                  type: object
                s3:
                  description: An S3-compatible bucket. Mutually exclusive with folder.
                  properties:
                    bucket:
                      description: "Name of the bucket, which must exist."
                      maxLength: 63
                      minLength: 3
                      type: string
                    caBundle:
                      description: "CA certificates of the server, as PEM. Defaults to the Java trust store."
                      maxLength: 65536
                      minLength: 1
                      type: string
                    endpoint:
                      description: "URL of the server, such as https://s3.eu-west-1.amazonaws.com."
                      maxLength: 512
                      minLength: 1
                      type: string
                    pathStyle:
                      description: "Puts the bucket into the URL's path, not into its host name."
                      type: boolean
                    prefix:
                      description: "Key prefix in the bucket, such as backups/etcd. Default none."
                      maxLength: 253
                      minLength: 1
                      pattern: "^[A-Za-z0-9][-A-Za-z0-9_.]*(/[A-Za-z0-9][-A-Za-z0-9_.]*)*$"
                      type: string
                    region:
                      description: "Region for signing requests. Defaults to the region in an Amazon endpoint's host name, or else us-east-1."
                      maxLength: 63
                      minLength: 1
                      pattern: "^[-A-Za-z0-9_]+$"
                      type: string
                    secretName:
                      description: "The Secret with accessKeyID and secretAccessKey, in this namespace."
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                    - bucket
                    - endpoint
                    - secretName
                  type: object
              required:
                - encryption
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
                keyIDs:
                  description: "IDs of the keys in the Secret of spec.encryption, line by line."
                  items:
                    type: string
                  maxItems: 1000
                  minItems: 1
                  type: array
                location:
                  description: Short description of the bucket or directory.
                  maxLength: 1024
                  minLength: 1
                  type: string
                observedGeneration:
                  description: The generation that the conditions reflect; -1 before the first.
                  format: int64
                  type: integer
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
