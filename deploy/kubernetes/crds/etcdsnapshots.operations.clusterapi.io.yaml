apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
  name: etcdsnapshots.operations.clusterapi.io
spec:
  group: operations.clusterapi.io
  names:
    kind: EtcdSnapshot
    categories:
      - cluster-api
    listKind: EtcdSnapshotList
    plural: etcdsnapshots
    singular: etcdsnapshot
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.clusterName
          name: Cluster
          type: string
        - jsonPath: .spec.storeName
          name: Store
          type: string
        - jsonPath: .status.kubernetesVersion
          name: Version
          type: string
        - jsonPath: .status.sizeBytes
          name: Bytes
          type: integer
        - jsonPath: .status.revision
          name: Revision
          priority: 10
          type: integer
        - jsonPath: .status.keyID
          name: Key
          priority: 10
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
                deletionPolicy:
                  description: Whether the stored files are deleted with this object. Default Retain.
                  enum:
                    - Retain
                    - Delete
                  type: string
                storeName:
                  description: "Name of the SnapshotStore, in this namespace."
                  maxLength: 253
                  minLength: 1
                  type: string
                storedID:
                  description: "ID of an existing snapshot in the store, or latest, to import instead of taking a new one."
                  maxLength: 63
                  minLength: 1
                  pattern: "^[a-z0-9][-a-z0-9]*$"
                  type: string
              required:
                - clusterName
                - storeName
              type: object
            status:
              properties:
                clusterUID:
                  description: The metadata.uid of the Cluster when the snapshot was taken.
                  maxLength: 63
                  minLength: 1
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
                etcdVersion:
                  description: Version of the etcd member from which the snapshot was taken.
                  maxLength: 63
                  type: string
                holdsAlarm:
                  description: "Whether etcd had an active alarm. Such a snapshot is stored, but cannot be restored."
                  type: boolean
                id:
                  description: "ID in the store, by which spec.storedID imports the snapshot."
                  maxLength: 253
                  minLength: 1
                  type: string
                keyID:
                  description: ID of the key that encrypted it. See status.keyIDs of the store.
                  maxLength: 63
                  minLength: 1
                  type: string
                kubernetesVersion:
                  description: Version of the control plane when the snapshot was taken.
                  maxLength: 253
                  minLength: 1
                  type: string
                observedGeneration:
                  description: The generation that the conditions reflect; -1 before the first.
                  format: int64
                  type: integer
                path:
                  description: Name of the file in the store.
                  maxLength: 1024
                  minLength: 1
                  type: string
                phase:
                  description: Progress of the snapshot. Ready and Failed are final; the Ready condition shows whether the snapshot is still readable.
                  enum:
                    - Pending
                    - Running
                    - Ready
                    - Failed
                  type: string
                revision:
                  description: etcd's revision in the snapshot.
                  format: int64
                  type: integer
                sha256:
                  description: "SHA-256 of the decrypted file, in hexadecimal."
                  maxLength: 64
                  minLength: 64
                  type: string
                sizeBytes:
                  description: Size of the snapshot before compression.
                  format: int64
                  type: integer
                takenAt:
                  description: When the snapshot was taken.
                  format: date-time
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
