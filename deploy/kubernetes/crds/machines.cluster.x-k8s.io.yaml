apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta2
  name: machines.cluster.x-k8s.io
spec:
  group: cluster.x-k8s.io
  names:
    kind: Machine
    categories:
      - cluster-api
    listKind: MachineList
    plural: machines
    shortNames:
      - ma
    singular: machine
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.clusterName
          name: Cluster
          type: string
        - jsonPath: .status.nodeRef.name
          name: Node Name
          type: string
        - jsonPath: .spec.providerID
          name: Provider ID
          priority: 10
          type: string
        - jsonPath: .status.failureDomain
          name: Failure domain
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
          name: Ready
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Available\")].status"
          name: Available
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"UpToDate\")].status"
          name: Up-to-date
          type: string
        - jsonPath: ".status.addresses[?(@.type==\"InternalIP\")].address"
          name: Internal-IP
          priority: 10
          type: string
        - jsonPath: ".status.addresses[?(@.type==\"ExternalIP\")].address"
          name: External-IP
          priority: 10
          type: string
        - jsonPath: .status.nodeInfo.osImage
          name: OS-Image
          priority: 10
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Paused\")].status"
          name: Paused
          priority: 10
          type: string
        - jsonPath: .status.phase
          name: Phase
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
        - jsonPath: .spec.version
          name: Version
          type: string
      name: v1beta2
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                bootstrap:
                  description: "Source of the bootstrap data, with which the instance becomes a Node."
                  properties:
                    configRef:
                      description: The object that generates the bootstrap data.
                      properties:
                        apiGroup:
                          description: "API group of the object, without version."
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                          type: string
                        kind:
                          description: Kind of the object.
                          maxLength: 63
                          minLength: 1
                          pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                          type: string
                        name:
                          description: Name of the object.
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                          type: string
                      required:
                        - apiGroup
                        - kind
                        - name
                      type: object
                    dataSecretName:
                      description: "Name of the Secret that contains the bootstrap data, under the key value."
                      maxLength: 253
                      type: string
                  type: object
                clusterName:
                  description: Name of the Cluster that this object belongs to. Immutable.
                  maxLength: 63
                  minLength: 1
                  type: string
                deletion:
                  description: How the Machine is deleted.
                  minProperties: 1
                  properties:
                    nodeDeletionTimeoutSeconds:
                      description: "Maximum time for deleting the Node, in seconds from the first attempt; with 0 there is no limit. Default 10."
                      format: int32
                      minimum: 0.0
                      type: integer
                    nodeDrainTimeoutSeconds:
                      description: "Maximum time for draining the Node, in seconds; without a value or with 0 there is no limit."
                      format: int32
                      minimum: 0.0
                      type: integer
                    nodeVolumeDetachTimeoutSeconds:
                      description: "Maximum time to wait until volumes are detached from the Node, in seconds; without a value or with 0 there is no limit."
                      format: int32
                      minimum: 0.0
                      type: integer
                  type: object
                failureDomain:
                  description: Failure domain for the instance.
                  maxLength: 256
                  minLength: 1
                  type: string
                infrastructureRef:
                  description: The object that provides the instance.
                  properties:
                    apiGroup:
                      description: "API group of the object, without version."
                      maxLength: 253
                      minLength: 1
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                      type: string
                    kind:
                      description: Kind of the object.
                      maxLength: 63
                      minLength: 1
                      pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                      type: string
                    name:
                      description: Name of the object.
                      maxLength: 253
                      minLength: 1
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                      type: string
                  required:
                    - apiGroup
                    - kind
                    - name
                  type: object
                minReadySeconds:
                  description: How many seconds a Machine must be Ready before it is Available. Default 0.
                  format: int32
                  minimum: 0.0
                  type: integer
                providerID:
                  description: Identifier of the instance at its provider; connects the Machine with its Node.
                  maxLength: 512
                  minLength: 1
                  type: string
                readinessGates:
                  description: Further conditions that must be met before the Machine is Ready.
                  items:
                    properties:
                      conditionType:
                        description: Type of a condition of the object.
                        maxLength: 316
                        minLength: 1
                        pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$"
                        type: string
                      polarity:
                        description: "Required status of the condition: Positive for True (the default), Negative for False."
                        enum:
                          - Positive
                          - Negative
                        type: string
                    required:
                      - conditionType
                    type: object
                  maxItems: 32
                  minItems: 1
                  type: array
                  x-kubernetes-list-map-keys:
                    - conditionType
                  x-kubernetes-list-type: map
                taints:
                  description: Taints of the Node.
                  items:
                    properties:
                      effect:
                        description: Effect of the taint on Pods that do not tolerate it.
                        enum:
                          - NoSchedule
                          - PreferNoSchedule
                          - NoExecute
                        type: string
                      key:
                        description: Key of the taint.
                        maxLength: 317
                        minLength: 1
                        pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]$"
                        type: string
                      propagation:
                        description: "Always keeps the taint on the Node; OnInitialization sets it once, so that users can remove it."
                        enum:
                          - Always
                          - OnInitialization
                        type: string
                      value:
                        description: Value of the taint.
                        maxLength: 63
                        minLength: 1
                        pattern: "^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$"
                        type: string
                    required:
                      - effect
                      - key
                      - propagation
                    type: object
                  maxItems: 64
                  minItems: 1
                  type: array
                  x-kubernetes-list-map-keys:
                    - key
                    - effect
                  x-kubernetes-list-type: map
                version:
                  description: "Kubernetes version, such as v1.33.1."
                  maxLength: 256
                  minLength: 1
                  type: string
              required:
                - bootstrap
                - clusterName
                - infrastructureRef
              type: object
            status:
              minProperties: 1
              properties:
                addresses:
                  description: Addresses of the instance.
                  items:
                    properties:
                      address:
                        description: The address.
                        maxLength: 256
                        minLength: 1
                        type: string
                      type:
                        description: Type of the address.
                        enum:
                          - Hostname
                          - ExternalIP
                          - InternalIP
                          - ExternalDNS
                          - InternalDNS
                        type: string
                    required:
                      - address
                      - type
                    type: object
                  maxItems: 256
                  type: array
                certificatesExpiryDate:
                  description: Expiry of the instance's API server certificate; control plane only.
                  format: date-time
                  type: string
                conditions:
                  description: "Conditions of the object, one for each type."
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
                deletion:
                  description: Progress of the deletion.
                  properties:
                    nodeDeletionStartTime:
                      description: "Start of the deletion of the Node, from which its timeout counts."
                      format: date-time
                      type: string
                    nodeDrainStartTime:
                      description: "Start of the drain, from which its timeout counts."
                      format: date-time
                      type: string
                    waitForNodeVolumeDetachStartTime:
                      description: "Start of the wait for volumes, from which its timeout counts."
                      format: date-time
                      type: string
                    waitForPreDrainHookStartTime:
                      description: Start of the wait for pre-drain hooks.
                      format: date-time
                      type: string
                    waitForPreTerminateHookStartTime:
                      description: Start of the wait for pre-terminate hooks.
                      format: date-time
                      type: string
                  type: object
                deprecated:
                  description: Status fields for clients of v1beta1; they will be removed with that version.
                  properties:
                    v1beta1:
                      description: Status in the form of v1beta1.
                      properties:
                        conditions:
                          description: "Conditions of the object, one for each type."
                          items:
                            properties:
                              cause:
                                additionalProperties:
                                  type: string
                                description: "Details for programs, where one reason covers several states."
                                type: object
                              lastTransitionTime:
                                description: Time of the last change of status.
                                format: date-time
                                type: string
                              message:
                                description: Description of the cause.
                                maxLength: 10240
                                minLength: 1
                                type: string
                              reason:
                                description: Code of the cause.
                                maxLength: 256
                                minLength: 1
                                type: string
                              severity:
                                description: "Error, Warning or Info when the status is False; otherwise absent."
                                maxLength: 32
                                type: string
                              status:
                                description: "True, False or Unknown."
                                type: string
                              type:
                                description: Type of the condition.
                                maxLength: 256
                                minLength: 1
                                type: string
                            required:
                              - lastTransitionTime
                              - status
                              - type
                            type: object
                          type: array
                        failureMessage:
                          description: Message of a failure that needs manual repair.
                          maxLength: 10240
                          minLength: 1
                          type: string
                        failureReason:
                          description: Code of a failure that needs manual repair.
                          type: string
                      type: object
                  type: object
                failureDomain:
                  description: Failure domain of the instance.
                  maxLength: 256
                  minLength: 1
                  type: string
                initialization:
                  description: "Initial provisioning milestones; once true, they stay true."
                  minProperties: 1
                  properties:
                    bootstrapDataSecretCreated:
                      description: The bootstrap data exists.
                      type: boolean
                    infrastructureProvisioned:
                      description: The instance exists.
                      type: boolean
                  type: object
                lastUpdated:
                  description: Time of the last change of phase.
                  format: date-time
                  type: string
                nodeInfo:
                  description: System information from the Node.
                  properties:
                    architecture:
                      type: string
                    bootID:
                      type: string
                    containerRuntimeVersion:
                      type: string
                    kernelVersion:
                      type: string
                    kubeProxyVersion:
                      type: string
                    kubeletVersion:
                      type: string
                    machineID:
                      type: string
                    operatingSystem:
                      type: string
                    osImage:
                      type: string
                    runningInUserNamespace:
                      type: boolean
                    swap:
                      properties:
                        capacity:
                          format: int64
                          type: integer
                      type: object
                    systemUUID:
                      type: string
                  required:
                    - architecture
                    - bootID
                    - containerRuntimeVersion
                    - kernelVersion
                    - kubeProxyVersion
                    - kubeletVersion
                    - machineID
                    - operatingSystem
                    - osImage
                    - systemUUID
                  type: object
                nodeRef:
                  description: The Node of the instance.
                  properties:
                    name:
                      description: Name of the Node.
                      maxLength: 253
                      minLength: 1
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                      type: string
                  required:
                    - name
                  type: object
                observedGeneration:
                  description: Generation of the spec that this status describes.
                  format: int64
                  minimum: 1.0
                  type: integer
                phase:
                  description: "Phase of the Machine, for display. Programs should read the conditions."
                  enum:
                    - Pending
                    - Provisioning
                    - Provisioned
                    - Running
                    - Updating
                    - Deleting
                    - Deleted
                    - Failed
                    - Unknown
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
    - deprecated: true
      name: v1beta1
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
      served: true
      storage: false
      subresources:
        status: {}
