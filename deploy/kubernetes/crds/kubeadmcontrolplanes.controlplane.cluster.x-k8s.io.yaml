apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta2
  name: kubeadmcontrolplanes.controlplane.cluster.x-k8s.io
spec:
  group: controlplane.cluster.x-k8s.io
  names:
    kind: KubeadmControlPlane
    categories:
      - cluster-api
    listKind: KubeadmControlPlaneList
    plural: kubeadmcontrolplanes
    shortNames:
      - kcp
    singular: kubeadmcontrolplane
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: ".metadata.labels['cluster\\.x-k8s\\.io/cluster-name']"
          name: Cluster
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Available\")].status"
          name: Available
          type: string
        - jsonPath: .spec.replicas
          name: Desired
          type: integer
        - jsonPath: .status.replicas
          name: Current
          type: integer
        - jsonPath: .status.readyReplicas
          name: Ready
          type: integer
        - jsonPath: .status.availableReplicas
          name: Available
          type: integer
        - jsonPath: .status.upToDateReplicas
          name: Up-to-date
          type: integer
        - jsonPath: ".status.conditions[?(@.type==\"Paused\")].status"
          name: Paused
          priority: 10
          type: string
        - jsonPath: .status.initialization.controlPlaneInitialized
          name: Initialized
          type: boolean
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
                kubeadmConfigSpec:
                  description: Configuration from which the Machines' bootstrap data is generated.
                  minProperties: 1
                  properties:
                    bootCommands:
                      description: Commands that run very early in each boot.
                      items:
                        maxLength: 10240
                        minLength: 1
                        type: string
                      maxItems: 1000
                      minItems: 1
                      type: array
                    clusterConfiguration:
                      description: Settings shared by all control plane nodes.
                      minProperties: 1
                      properties:
                        apiServer:
                          description: Settings of the API server.
                          minProperties: 1
                          properties:
                            certSANs:
                              description: Further names and addresses in the API server's certificate.
                              items:
                                maxLength: 253
                                minLength: 1
                                type: string
                              maxItems: 100
                              minItems: 1
                              type: array
                            extraArgs:
                              description: Command line arguments by name; a name may appear once.
                              items:
                                properties:
                                  name:
                                    description: Name without leading dashes.
                                    maxLength: 256
                                    minLength: 1
                                    type: string
                                  value:
                                    description: Value; may be empty.
                                    maxLength: 1024
                                    type: string
                                required:
                                  - name
                                  - value
                                type: object
                              maxItems: 100
                              minItems: 1
                              type: array
                              x-kubernetes-list-map-keys:
                                - name
                                - value
                              x-kubernetes-list-type: map
                              x-kubernetes-validations:
                                - message: extraArgs name must be unique
                                  rule: "self.all(x, self.exists_one(y, x.name == y.name))"
                            extraEnvs:
                              description: Environment variables of the Pod.
                              items:
                                properties:
                                  name:
                                    type: string
                                  value:
                                    type: string
                                  valueFrom:
                                    properties:
                                      configMapKeyRef:
                                        properties:
                                          key:
                                            type: string
                                          name:
                                            type: string
                                          optional:
                                            type: boolean
                                        required:
                                          - key
                                        type: object
                                      fieldRef:
                                        properties:
                                          apiVersion:
                                            type: string
                                          fieldPath:
                                            type: string
                                        required:
                                          - fieldPath
                                        type: object
                                      fileKeyRef:
                                        properties:
                                          key:
                                            type: string
                                          optional:
                                            type: boolean
                                          path:
                                            type: string
                                          volumeName:
                                            type: string
                                        required:
                                          - key
                                          - path
                                          - volumeName
                                        type: object
                                      resourceFieldRef:
                                        properties:
                                          containerName:
                                            type: string
                                          divisor:
                                            anyOf:
                                              - type: integer
                                              - type: string
                                            pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                                            x-kubernetes-int-or-string: true
                                          resource:
                                            type: string
                                        required:
                                          - resource
                                        type: object
                                      secretKeyRef:
                                        properties:
                                          key:
                                            type: string
                                          name:
                                            type: string
                                          optional:
                                            type: boolean
                                        required:
                                          - key
                                        type: object
                                    type: object
                                required:
                                  - name
                                type: object
                              maxItems: 100
                              minItems: 1
                              type: array
                            extraVolumes:
                              description: Host directories mounted into the Pod.
                              items:
                                properties:
                                  hostPath:
                                    description: Path on the host.
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  mountPath:
                                    description: Path in the Pod.
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  name:
                                    description: Name of the volume.
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  pathType:
                                    description: Required type of the host path.
                                    type: string
                                  readOnly:
                                    description: Whether the Pod may only read the volume.
                                    type: boolean
                                required:
                                  - hostPath
                                  - mountPath
                                  - name
                                type: object
                              maxItems: 100
                              minItems: 1
                              type: array
                          type: object
                        caCertificateValidityPeriodDays:
                          description: "Validity of the certificate authorities, in days. Default 3650."
                          format: int32
                          maximum: 36500.0
                          minimum: 1.0
                          type: integer
                        certificateValidityPeriodDays:
                          description: "Validity of the certificates that kubeadm issues, in days. Default 365."
                          format: int32
                          maximum: 1095.0
                          minimum: 1.0
                          type: integer
                        certificatesDir:
                          description: Directory of certificates and keys. Default /etc/kubernetes/pki.
                          maxLength: 512
                          minLength: 1
                          type: string
                        controlPlaneEndpoint:
                          description: Address of the API server as host:port. Defaults to the Cluster's endpoint.
                          maxLength: 512
                          minLength: 1
                          type: string
                        controllerManager:
                          description: Settings of the controller manager.
                          minProperties: 1
                          properties:
                            extraArgs:
                              description: Command line arguments by name; a name may appear once.
                              items:
                                properties:
                                  name:
                                    description: Name without leading dashes.
                                    maxLength: 256
                                    minLength: 1
                                    type: string
                                  value:
                                    description: Value; may be empty.
                                    maxLength: 1024
                                    type: string
                                required:
                                  - name
                                  - value
                                type: object
                              maxItems: 100
                              minItems: 1
                              type: array
                              x-kubernetes-list-map-keys:
                                - name
                                - value
                              x-kubernetes-list-type: map
                              x-kubernetes-validations:
                                - message: extraArgs name must be unique
                                  rule: "self.all(x, self.exists_one(y, x.name == y.name))"
                            extraEnvs:
                              description: Environment variables of the Pod.
                              items:
                                properties:
                                  name:
                                    type: string
                                  value:
                                    type: string
                                  valueFrom:
                                    properties:
                                      configMapKeyRef:
                                        properties:
                                          key:
                                            type: string
                                          name:
                                            type: string
                                          optional:
                                            type: boolean
                                        required:
                                          - key
                                        type: object
                                      fieldRef:
                                        properties:
                                          apiVersion:
                                            type: string
                                          fieldPath:
                                            type: string
                                        required:
                                          - fieldPath
                                        type: object
                                      fileKeyRef:
                                        properties:
                                          key:
                                            type: string
                                          optional:
                                            type: boolean
                                          path:
                                            type: string
                                          volumeName:
                                            type: string
                                        required:
                                          - key
                                          - path
                                          - volumeName
                                        type: object
                                      resourceFieldRef:
                                        properties:
                                          containerName:
                                            type: string
                                          divisor:
                                            anyOf:
                                              - type: integer
                                              - type: string
                                            pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                                            x-kubernetes-int-or-string: true
                                          resource:
                                            type: string
                                        required:
                                          - resource
                                        type: object
                                      secretKeyRef:
                                        properties:
                                          key:
                                            type: string
                                          name:
                                            type: string
                                          optional:
                                            type: boolean
                                        required:
                                          - key
                                        type: object
                                    type: object
                                required:
                                  - name
                                type: object
                              maxItems: 100
                              minItems: 1
                              type: array
                            extraVolumes:
                              description: Host directories mounted into the Pod.
                              items:
                                properties:
                                  hostPath:
                                    description: Path on the host.
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  mountPath:
                                    description: Path in the Pod.
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  name:
                                    description: Name of the volume.
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  pathType:
                                    description: Required type of the host path.
                                    type: string
                                  readOnly:
                                    description: Whether the Pod may only read the volume.
                                    type: boolean
                                required:
                                  - hostPath
                                  - mountPath
                                  - name
                                type: object
                              maxItems: 100
                              minItems: 1
                              type: array
                          type: object
                        dns:
                          description: Settings of the cluster's DNS.
                          minProperties: 1
                          properties:
                            imageRepository:
                              description: Registry and path from which images are pulled.
                              maxLength: 512
                              minLength: 1
                              type: string
                            imageTag:
                              description: Tag of the image.
                              maxLength: 256
                              minLength: 1
                              type: string
                          type: object
                        encryptionAlgorithm:
                          description: Algorithm of keys and certificates. Default RSA-2048.
                          enum:
                            - ECDSA-P256
                            - ECDSA-P384
                            - RSA-2048
                            - RSA-3072
                            - RSA-4096
                          type: string
                        etcd:
                          description: The etcd of the cluster.
                          minProperties: 1
                          properties:
                            external:
                              description: etcd runs elsewhere; mutually exclusive with local.
                              properties:
                                caFile:
                                  description: File with the certificate authority of etcd.
                                  maxLength: 512
                                  minLength: 1
                                  type: string
                                certFile:
                                  description: File with the client certificate.
                                  maxLength: 512
                                  minLength: 1
                                  type: string
                                endpoints:
                                  description: URLs of the etcd members.
                                  items:
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  maxItems: 50
                                  minItems: 1
                                  type: array
                                keyFile:
                                  description: File with the client key.
                                  maxLength: 512
                                  minLength: 1
                                  type: string
                              required:
                                - caFile
                                - certFile
                                - endpoints
                                - keyFile
                              type: object
                            local:
                              description: etcd runs on the control plane nodes.
                              minProperties: 1
                              properties:
                                dataDir:
                                  description: Directory of etcd's data. Default /var/lib/etcd.
                                  maxLength: 512
                                  minLength: 1
                                  type: string
                                extraArgs:
                                  description: Command line arguments by name; a name may appear once.
                                  items:
                                    properties:
                                      name:
                                        description: Name without leading dashes.
                                        maxLength: 256
                                        minLength: 1
                                        type: string
                                      value:
                                        description: Value; may be empty.
                                        maxLength: 1024
                                        type: string
                                    required:
                                      - name
                                      - value
                                    type: object
                                  maxItems: 100
                                  minItems: 1
                                  type: array
                                  x-kubernetes-list-map-keys:
                                    - name
                                    - value
                                  x-kubernetes-list-type: map
                                  x-kubernetes-validations:
                                    - message: extraArgs name must be unique
                                      rule: "self.all(x, self.exists_one(y, x.name == y.name))"
                                extraEnvs:
                                  description: Environment variables of the Pod.
                                  items:
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                      valueFrom:
                                        properties:
                                          configMapKeyRef:
                                            properties:
                                              key:
                                                type: string
                                              name:
                                                type: string
                                              optional:
                                                type: boolean
                                            required:
                                              - key
                                            type: object
                                          fieldRef:
                                            properties:
                                              apiVersion:
                                                type: string
                                              fieldPath:
                                                type: string
                                            required:
                                              - fieldPath
                                            type: object
                                          fileKeyRef:
                                            properties:
                                              key:
                                                type: string
                                              optional:
                                                type: boolean
                                              path:
                                                type: string
                                              volumeName:
                                                type: string
                                            required:
                                              - key
                                              - path
                                              - volumeName
                                            type: object
                                          resourceFieldRef:
                                            properties:
                                              containerName:
                                                type: string
                                              divisor:
                                                anyOf:
                                                  - type: integer
                                                  - type: string
                                                pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                                                x-kubernetes-int-or-string: true
                                              resource:
                                                type: string
                                            required:
                                              - resource
                                            type: object
                                          secretKeyRef:
                                            properties:
                                              key:
                                                type: string
                                              name:
                                                type: string
                                              optional:
                                                type: boolean
                                            required:
                                              - key
                                            type: object
                                        type: object
                                    required:
                                      - name
                                    type: object
                                  maxItems: 100
                                  minItems: 1
                                  type: array
                                imageRepository:
                                  description: Registry and path from which images are pulled.
                                  maxLength: 512
                                  minLength: 1
                                  type: string
                                imageTag:
                                  description: Tag of the image.
                                  maxLength: 256
                                  minLength: 1
                                  type: string
                                peerCertSANs:
                                  description: Further names and addresses in etcd's peer certificate.
                                  items:
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                  maxItems: 100
                                  minItems: 1
                                  type: array
                                serverCertSANs:
                                  description: Further names and addresses in etcd's server certificate.
                                  items:
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                  maxItems: 100
                                  minItems: 1
                                  type: array
                              type: object
                          type: object
                        featureGates:
                          additionalProperties:
                            type: boolean
                          description: kubeadm feature gates by name.
                          type: object
                        imageRepository:
                          description: Registry and path from which images are pulled.
                          maxLength: 512
                          minLength: 1
                          type: string
                        scheduler:
                          description: Settings of the scheduler.
                          minProperties: 1
                          properties:
                            extraArgs:
                              description: Command line arguments by name; a name may appear once.
                              items:
                                properties:
                                  name:
                                    description: Name without leading dashes.
                                    maxLength: 256
                                    minLength: 1
                                    type: string
                                  value:
                                    description: Value; may be empty.
                                    maxLength: 1024
                                    type: string
                                required:
                                  - name
                                  - value
                                type: object
                              maxItems: 100
                              minItems: 1
                              type: array
                              x-kubernetes-list-map-keys:
                                - name
                                - value
                              x-kubernetes-list-type: map
                              x-kubernetes-validations:
                                - message: extraArgs name must be unique
                                  rule: "self.all(x, self.exists_one(y, x.name == y.name))"
                            extraEnvs:
                              description: Environment variables of the Pod.
                              items:
                                properties:
                                  name:
                                    type: string
                                  value:
                                    type: string
                                  valueFrom:
                                    properties:
                                      configMapKeyRef:
                                        properties:
                                          key:
                                            type: string
                                          name:
                                            type: string
                                          optional:
                                            type: boolean
                                        required:
                                          - key
                                        type: object
                                      fieldRef:
                                        properties:
                                          apiVersion:
                                            type: string
                                          fieldPath:
                                            type: string
                                        required:
                                          - fieldPath
                                        type: object
                                      fileKeyRef:
                                        properties:
                                          key:
                                            type: string
                                          optional:
                                            type: boolean
                                          path:
                                            type: string
                                          volumeName:
                                            type: string
                                        required:
                                          - key
                                          - path
                                          - volumeName
                                        type: object
                                      resourceFieldRef:
                                        properties:
                                          containerName:
                                            type: string
                                          divisor:
                                            anyOf:
                                              - type: integer
                                              - type: string
                                            pattern: "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$"
                                            x-kubernetes-int-or-string: true
                                          resource:
                                            type: string
                                        required:
                                          - resource
                                        type: object
                                      secretKeyRef:
                                        properties:
                                          key:
                                            type: string
                                          name:
                                            type: string
                                          optional:
                                            type: boolean
                                        required:
                                          - key
                                        type: object
                                    type: object
                                required:
                                  - name
                                type: object
                              maxItems: 100
                              minItems: 1
                              type: array
                            extraVolumes:
                              description: Host directories mounted into the Pod.
                              items:
                                properties:
                                  hostPath:
                                    description: Path on the host.
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  mountPath:
                                    description: Path in the Pod.
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  name:
                                    description: Name of the volume.
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  pathType:
                                    description: Required type of the host path.
                                    type: string
                                  readOnly:
                                    description: Whether the Pod may only read the volume.
                                    type: boolean
                                required:
                                  - hostPath
                                  - mountPath
                                  - name
                                type: object
                              maxItems: 100
                              minItems: 1
                              type: array
                          type: object
                      type: object
                    diskSetup:
                      description: Partitions and file systems to create.
                      minProperties: 1
                      properties:
                        filesystems:
                          description: File systems to create.
                          items:
                            properties:
                              device:
                                description: Device of the file system.
                                maxLength: 256
                                minLength: 1
                                type: string
                              extraOpts:
                                description: Further options of the command that creates the file system.
                                items:
                                  maxLength: 256
                                  minLength: 1
                                  type: string
                                maxItems: 100
                                type: array
                              filesystem:
                                description: "Type of the file system, such as ext4."
                                maxLength: 128
                                minLength: 1
                                type: string
                              label:
                                description: Label of the file system.
                                maxLength: 512
                                minLength: 1
                                type: string
                              overwrite:
                                description: Whether an existing file system may be replaced.
                                type: boolean
                              partition:
                                description: "Partition to use: a number, auto, any or none."
                                maxLength: 128
                                minLength: 1
                                type: string
                              replaceFS:
                                description: Type of an existing file system to replace.
                                maxLength: 128
                                minLength: 1
                                type: string
                            required:
                              - device
                              - filesystem
                            type: object
                          maxItems: 100
                          type: array
                        partitions:
                          description: Partitions to create.
                          items:
                            properties:
                              device:
                                description: Device of the disk.
                                maxLength: 256
                                minLength: 1
                                type: string
                              diskLayout:
                                description: Partitions in order; mutually exclusive with layout.
                                items:
                                  properties:
                                    partitionType:
                                      description: Name or GUID of the partition type.
                                      maxLength: 36
                                      minLength: 1
                                      type: string
                                      x-kubernetes-validations:
                                        - message: "partitionType must be one of Linux, LinuxSwap, LinuxRAID, LVM, Fat32, NTFS, LinuxExtended or a full GPT partition GUID"
                                          rule: "self.matches('^(Linux|LinuxSwap|LinuxRAID|LVM|Fat32|NTFS|LinuxExtended|[0-9A-Fa-f]{8}(-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12})$')"
                                    percentage:
                                      description: "Percentage of the disk, 1 to 100."
                                      format: int32
                                      maximum: 100.0
                                      minimum: 1.0
                                      type: integer
                                  required:
                                    - percentage
                                  type: object
                                maxItems: 100
                                minItems: 1
                                type: array
                              layout:
                                description: True creates one partition over the whole disk; mutually exclusive with diskLayout.
                                type: boolean
                              overwrite:
                                description: Whether an existing partition table may be replaced.
                                type: boolean
                              tableType:
                                description: Type of the partition table. Default mbr.
                                enum:
                                  - mbr
                                  - gpt
                                type: string
                            required:
                              - device
                            type: object
                            x-kubernetes-validations:
                              - message: exactly one of layout and diskLayout must be set
                                rule: has(self.layout) != has(self.diskLayout)
                          maxItems: 100
                          type: array
                      type: object
                    files:
                      description: Files to write before kubeadm runs; a path may appear once.
                      items:
                        properties:
                          append:
                            description: Whether the content is appended to an existing file.
                            type: boolean
                          content:
                            description: Content of the file.
                            maxLength: 10240
                            minLength: 1
                            type: string
                          contentFormat:
                            description: "Raw, or Template for a Go template with the variable .controlPlane.version."
                            enum:
                              - Raw
                              - Template
                            type: string
                          contentFrom:
                            description: Source of the content; mutually exclusive with content.
                            properties:
                              secret:
                                description: Secret that contains the content.
                                properties:
                                  key:
                                    description: Key in the Secret.
                                    maxLength: 256
                                    minLength: 1
                                    type: string
                                  name:
                                    description: "Name of the Secret, in the same namespace."
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                required:
                                  - key
                                  - name
                                type: object
                            required:
                              - secret
                            type: object
                          defer:
                            description: "Whether cloud-init writes the file in its final stage: after it has mounted disks and created users, and before preKubeadmCommands. Not supported with Ignition."
                            type: boolean
                          encoding:
                            description: Encoding of the content.
                            enum:
                              - base64
                              - gzip
                              - gzip+base64
                            type: string
                          owner:
                            description: "Owner, user:group."
                            maxLength: 256
                            minLength: 1
                            type: string
                          path:
                            description: Absolute path.
                            maxLength: 512
                            minLength: 1
                            type: string
                          permissions:
                            description: "Mode in octal, such as 0640."
                            maxLength: 16
                            minLength: 1
                            type: string
                        required:
                          - path
                        type: object
                      maxItems: 200
                      minItems: 1
                      type: array
                    format:
                      description: Format of the bootstrap data. Default cloud-config.
                      enum:
                        - cloud-config
                        - ignition
                      type: string
                    ignition:
                      description: Settings for the format ignition.
                      minProperties: 1
                      properties:
                        containerLinuxConfig:
                          description: Settings in the format of Container Linux Config.
                          minProperties: 1
                          properties:
                            additionalConfig:
                              description: "Container Linux Config, as YAML, that is appended to the generated config."
                              maxLength: 32768
                              minLength: 1
                              type: string
                            strict:
                              description: Whether warnings are errors.
                              type: boolean
                          type: object
                        version:
                          description: Version of the Ignition config. Default 2.3; Fedora CoreOS needs 3.0 or later. This field does not exist in upstream Cluster API.
                          enum:
                            - "2.3"
                            - "3.0"
                            - "3.1"
                            - "3.2"
                            - "3.3"
                            - "3.4"
                          type: string
                      type: object
                    initConfiguration:
                      description: Settings of the first control plane node.
                      minProperties: 1
                      properties:
                        bootstrapTokens:
                          description: Tokens that kubeadm init creates; normally left to the controller.
                          items:
                            properties:
                              description:
                                description: Purpose of the token.
                                maxLength: 512
                                minLength: 1
                                type: string
                              expires:
                                description: When the token expires; mutually exclusive with ttlSeconds.
                                format: date-time
                                type: string
                              groups:
                                description: Groups to which a client with this token belongs.
                                items:
                                  maxLength: 256
                                  minLength: 1
                                  type: string
                                maxItems: 100
                                minItems: 1
                                type: array
                              token:
                                description: "The token, id.secret."
                                maxLength: 23
                                minLength: 1
                                type: string
                              ttlSeconds:
                                description: Lifetime of the token in seconds; 0 for no limit. Default 86400.
                                format: int32
                                minimum: 0.0
                                type: integer
                              usages:
                                description: "Allowed uses of the token: signing, authentication."
                                items:
                                  maxLength: 256
                                  minLength: 1
                                  type: string
                                maxItems: 100
                                minItems: 1
                                type: array
                            required:
                              - token
                            type: object
                          maxItems: 100
                          minItems: 1
                          type: array
                        localAPIEndpoint:
                          description: Address and port on which this node's API server listens.
                          minProperties: 1
                          properties:
                            advertiseAddress:
                              description: Address that the API server announces.
                              maxLength: 39
                              minLength: 1
                              type: string
                            bindPort:
                              description: Port on which the API server listens. Default 6443.
                              format: int32
                              minimum: 1.0
                              type: integer
                          type: object
                        nodeRegistration:
                          description: Registration of the Node with the cluster.
                          minProperties: 1
                          properties:
                            criSocket:
                              description: Socket of the container runtime.
                              maxLength: 512
                              minLength: 1
                              type: string
                            ignorePreflightErrors:
                              description: Preflight checks whose failure only causes a warning.
                              items:
                                maxLength: 512
                                minLength: 1
                                type: string
                              maxItems: 50
                              minItems: 1
                              type: array
                            imagePullPolicy:
                              description: When kubeadm pulls images. Default IfNotPresent.
                              enum:
                                - Always
                                - IfNotPresent
                                - Never
                              type: string
                            imagePullSerial:
                              description: Whether kubeadm pulls images one after the other.
                              type: boolean
                            kubeletExtraArgs:
                              description: Command line arguments of the kubelet by name; a name may appear once.
                              items:
                                properties:
                                  name:
                                    description: Name without leading dashes.
                                    maxLength: 256
                                    minLength: 1
                                    type: string
                                  value:
                                    description: Value; may be empty.
                                    maxLength: 1024
                                    type: string
                                required:
                                  - name
                                  - value
                                type: object
                              maxItems: 100
                              minItems: 1
                              type: array
                              x-kubernetes-list-map-keys:
                                - name
                                - value
                              x-kubernetes-list-type: map
                              x-kubernetes-validations:
                                - message: kubeletExtraArgs name must be unique
                                  rule: "self.all(x, self.exists_one(y, x.name == y.name))"
                            name:
                              description: "Name of the Node; may contain cloud-init expressions such as {{ ds.meta_data.local_hostname }}."
                              maxLength: 253
                              minLength: 1
                              type: string
                            taints:
                              description: "Taints of the Node. When absent, control plane nodes get the control plane taint; an empty list sets none."
                              items:
                                properties:
                                  effect:
                                    type: string
                                  key:
                                    type: string
                                  timeAdded:
                                    format: date-time
                                    type: string
                                  value:
                                    type: string
                                required:
                                  - effect
                                  - key
                                type: object
                              maxItems: 100
                              type: array
                          type: object
                        patches:
                          description: Patches for the manifests that kubeadm writes.
                          minProperties: 1
                          properties:
                            directory:
                              description: "Directory with files named target[suffix][+type].extension."
                              maxLength: 512
                              minLength: 1
                              type: string
                          type: object
                        skipPhases:
                          description: kubeadm phases to leave out.
                          items:
                            maxLength: 256
                            minLength: 1
                            type: string
                          maxItems: 50
                          minItems: 1
                          type: array
                        timeouts:
                          description: "Timeouts of kubeadm, in seconds."
                          minProperties: 1
                          properties:
                            controlPlaneComponentHealthCheckSeconds:
                              description: Time for a control plane component to become healthy. Default 240.
                              format: int32
                              minimum: 0.0
                              type: integer
                            discoverySeconds:
                              description: Time to find the cluster when joining. Default 300.
                              format: int32
                              minimum: 0.0
                              type: integer
                            etcdAPICallSeconds:
                              description: Timeout of a call to etcd. Default 120.
                              format: int32
                              minimum: 0.0
                              type: integer
                            kubeletHealthCheckSeconds:
                              description: Time for the kubelet to become healthy. Default 240.
                              format: int32
                              minimum: 0.0
                              type: integer
                            kubernetesAPICallSeconds:
                              description: Timeout of a call to the API server. Default 60.
                              format: int32
                              minimum: 0.0
                              type: integer
                            tlsBootstrapSeconds:
                              description: Timeout of the kubelet's TLS bootstrap. Default 300.
                              format: int32
                              minimum: 0.0
                              type: integer
                          type: object
                      type: object
                    joinConfiguration:
                      description: Settings of each node that joins after the first.
                      minProperties: 1
                      properties:
                        caCertPath:
                          description: File with the certificate authority. Default /etc/kubernetes/pki/ca.crt.
                          maxLength: 512
                          minLength: 1
                          type: string
                        controlPlane:
                          description: Set on nodes that join the control plane.
                          properties:
                            localAPIEndpoint:
                              description: Address and port on which this node's API server listens.
                              minProperties: 1
                              properties:
                                advertiseAddress:
                                  description: Address that the API server announces.
                                  maxLength: 39
                                  minLength: 1
                                  type: string
                                bindPort:
                                  description: Port on which the API server listens. Default 6443.
                                  format: int32
                                  minimum: 1.0
                                  type: integer
                              type: object
                          type: object
                        discovery:
                          description: How the node finds the cluster and verifies its identity; normally left to the controller.
                          minProperties: 1
                          properties:
                            bootstrapToken:
                              description: Find the cluster with a token.
                              minProperties: 1
                              properties:
                                apiServerEndpoint:
                                  description: host:port of the API server.
                                  maxLength: 512
                                  minLength: 1
                                  type: string
                                caCertHashes:
                                  description: "Hashes of the certificate authorities to trust, sha256:hex."
                                  items:
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  maxItems: 100
                                  minItems: 1
                                  type: array
                                token:
                                  description: The token.
                                  maxLength: 512
                                  minLength: 1
                                  type: string
                                unsafeSkipCAVerification:
                                  description: Trust any certificate authority.
                                  type: boolean
                              type: object
                            file:
                              description: Find the cluster with a kubeconfig file.
                              properties:
                                kubeConfig:
                                  description: Kubeconfig from which the file is generated.
                                  properties:
                                    cluster:
                                      description: Address and certificates of the API server.
                                      minProperties: 1
                                      properties:
                                        certificateAuthorityData:
                                          description: "Certificate authorities to trust, PEM in base64."
                                          format: byte
                                          maxLength: 51200
                                          minLength: 1
                                          type: string
                                        insecureSkipTLSVerify:
                                          description: Trust any certificate.
                                          type: boolean
                                        proxyURL:
                                          description: URL of the proxy to use.
                                          maxLength: 512
                                          minLength: 1
                                          type: string
                                        server:
                                          description: URL of the API server.
                                          maxLength: 512
                                          minLength: 1
                                          type: string
                                        tlsServerName:
                                          description: Name expected in the server's certificate.
                                          maxLength: 512
                                          minLength: 1
                                          type: string
                                      type: object
                                    user:
                                      description: Credentials of the node.
                                      minProperties: 1
                                      properties:
                                        authProvider:
                                          description: Authenticate with a provider plugin.
                                          properties:
                                            config:
                                              additionalProperties:
                                                type: string
                                              description: Settings of the plugin.
                                              type: object
                                            name:
                                              description: Name of the plugin.
                                              maxLength: 256
                                              minLength: 1
                                              type: string
                                          required:
                                            - name
                                          type: object
                                        exec:
                                          description: Authenticate with a command.
                                          properties:
                                            apiVersion:
                                              description: Version of the credential API. Default client.authentication.k8s.io/v1.
                                              maxLength: 512
                                              minLength: 1
                                              type: string
                                            args:
                                              description: Arguments of the command.
                                              items:
                                                maxLength: 512
                                                minLength: 1
                                                type: string
                                              maxItems: 100
                                              minItems: 1
                                              type: array
                                            command:
                                              description: Command to run.
                                              maxLength: 1024
                                              minLength: 1
                                              type: string
                                            env:
                                              description: Environment variables of the command.
                                              items:
                                                properties:
                                                  name:
                                                    description: Name of the variable.
                                                    maxLength: 512
                                                    minLength: 1
                                                    type: string
                                                  value:
                                                    description: Value of the variable.
                                                    maxLength: 512
                                                    minLength: 1
                                                    type: string
                                                required:
                                                  - name
                                                  - value
                                                type: object
                                              maxItems: 100
                                              minItems: 1
                                              type: array
                                            provideClusterInfo:
                                              description: Whether the command receives information about the cluster.
                                              type: boolean
                                          required:
                                            - command
                                          type: object
                                      type: object
                                  required:
                                    - user
                                  type: object
                                kubeConfigPath:
                                  description: Path or URL of the kubeconfig.
                                  maxLength: 512
                                  minLength: 1
                                  type: string
                              required:
                                - kubeConfigPath
                              type: object
                            tlsBootstrapToken:
                              description: Token for the kubelet's TLS bootstrap.
                              maxLength: 512
                              minLength: 1
                              type: string
                          type: object
                        nodeRegistration:
                          description: Registration of the Node with the cluster.
                          minProperties: 1
                          properties:
                            criSocket:
                              description: Socket of the container runtime.
                              maxLength: 512
                              minLength: 1
                              type: string
                            ignorePreflightErrors:
                              description: Preflight checks whose failure only causes a warning.
                              items:
                                maxLength: 512
                                minLength: 1
                                type: string
                              maxItems: 50
                              minItems: 1
                              type: array
                            imagePullPolicy:
                              description: When kubeadm pulls images. Default IfNotPresent.
                              enum:
                                - Always
                                - IfNotPresent
                                - Never
                              type: string
                            imagePullSerial:
                              description: Whether kubeadm pulls images one after the other.
                              type: boolean
                            kubeletExtraArgs:
                              description: Command line arguments of the kubelet by name; a name may appear once.
                              items:
                                properties:
                                  name:
                                    description: Name without leading dashes.
                                    maxLength: 256
                                    minLength: 1
                                    type: string
                                  value:
                                    description: Value; may be empty.
                                    maxLength: 1024
                                    type: string
                                required:
                                  - name
                                  - value
                                type: object
                              maxItems: 100
                              minItems: 1
                              type: array
                              x-kubernetes-list-map-keys:
                                - name
                                - value
                              x-kubernetes-list-type: map
                              x-kubernetes-validations:
                                - message: kubeletExtraArgs name must be unique
                                  rule: "self.all(x, self.exists_one(y, x.name == y.name))"
                            name:
                              description: "Name of the Node; may contain cloud-init expressions such as {{ ds.meta_data.local_hostname }}."
                              maxLength: 253
                              minLength: 1
                              type: string
                            taints:
                              description: "Taints of the Node. When absent, control plane nodes get the control plane taint; an empty list sets none."
                              items:
                                properties:
                                  effect:
                                    type: string
                                  key:
                                    type: string
                                  timeAdded:
                                    format: date-time
                                    type: string
                                  value:
                                    type: string
                                required:
                                  - effect
                                  - key
                                type: object
                              maxItems: 100
                              type: array
                          type: object
                        patches:
                          description: Patches for the manifests that kubeadm writes.
                          minProperties: 1
                          properties:
                            directory:
                              description: "Directory with files named target[suffix][+type].extension."
                              maxLength: 512
                              minLength: 1
                              type: string
                          type: object
                        skipPhases:
                          description: kubeadm phases to leave out.
                          items:
                            maxLength: 256
                            minLength: 1
                            type: string
                          maxItems: 50
                          minItems: 1
                          type: array
                        timeouts:
                          description: "Timeouts of kubeadm, in seconds."
                          minProperties: 1
                          properties:
                            controlPlaneComponentHealthCheckSeconds:
                              description: Time for a control plane component to become healthy. Default 240.
                              format: int32
                              minimum: 0.0
                              type: integer
                            discoverySeconds:
                              description: Time to find the cluster when joining. Default 300.
                              format: int32
                              minimum: 0.0
                              type: integer
                            etcdAPICallSeconds:
                              description: Timeout of a call to etcd. Default 120.
                              format: int32
                              minimum: 0.0
                              type: integer
                            kubeletHealthCheckSeconds:
                              description: Time for the kubelet to become healthy. Default 240.
                              format: int32
                              minimum: 0.0
                              type: integer
                            kubernetesAPICallSeconds:
                              description: Timeout of a call to the API server. Default 60.
                              format: int32
                              minimum: 0.0
                              type: integer
                            tlsBootstrapSeconds:
                              description: Timeout of the kubelet's TLS bootstrap. Default 300.
                              format: int32
                              minimum: 0.0
                              type: integer
                          type: object
                      type: object
                    mounts:
                      description: "Mounts, each a list in the order of fstab."
                      items:
                        items:
                          maxLength: 512
                          minLength: 1
                          type: string
                        maxItems: 100
                        minItems: 1
                        type: array
                      maxItems: 100
                      minItems: 1
                      type: array
                    ntp:
                      description: Time synchronization (NTP) of the node.
                      minProperties: 1
                      properties:
                        enabled:
                          description: Whether time synchronization is enabled.
                          type: boolean
                        servers:
                          description: Time servers.
                          items:
                            maxLength: 512
                            minLength: 1
                            type: string
                          maxItems: 100
                          type: array
                      type: object
                    postKubeadmCommands:
                      description: Commands that run after kubeadm.
                      items:
                        maxLength: 10240
                        minLength: 1
                        type: string
                      maxItems: 1000
                      minItems: 1
                      type: array
                    preKubeadmCommands:
                      description: Commands that run before kubeadm.
                      items:
                        maxLength: 10240
                        minLength: 1
                        type: string
                      maxItems: 1000
                      minItems: 1
                      type: array
                    users:
                      description: Users to create.
                      items:
                        properties:
                          gecos:
                            description: "Comment, usually the full name."
                            maxLength: 256
                            minLength: 1
                            type: string
                          groups:
                            description: "Further groups, separated by commas."
                            maxLength: 256
                            minLength: 1
                            type: string
                          homeDir:
                            description: Home directory.
                            maxLength: 256
                            minLength: 1
                            type: string
                          inactive:
                            description: Whether the account is inactive.
                            type: boolean
                          lockPassword:
                            description: Whether password login is disabled.
                            type: boolean
                          name:
                            description: Login name.
                            maxLength: 256
                            minLength: 1
                            type: string
                          passwd:
                            description: Password hash.
                            maxLength: 256
                            minLength: 1
                            type: string
                          passwdFrom:
                            description: Source of the password hash; mutually exclusive with passwd.
                            properties:
                              secret:
                                description: Secret that contains the password hash.
                                properties:
                                  key:
                                    description: Key in the Secret.
                                    maxLength: 256
                                    minLength: 1
                                    type: string
                                  name:
                                    description: "Name of the Secret, in the same namespace."
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                required:
                                  - key
                                  - name
                                type: object
                            required:
                              - secret
                            type: object
                          primaryGroup:
                            description: Primary group.
                            maxLength: 256
                            minLength: 1
                            type: string
                          shell:
                            description: Login shell.
                            maxLength: 256
                            minLength: 1
                            type: string
                          sshAuthorizedKeys:
                            description: SSH public keys of the user.
                            items:
                              maxLength: 2048
                              minLength: 1
                              type: string
                            maxItems: 100
                            type: array
                          sudo:
                            description: Line for the sudoers file.
                            maxLength: 256
                            minLength: 1
                            type: string
                        required:
                          - name
                        type: object
                      maxItems: 100
                      minItems: 1
                      type: array
                    verbosity:
                      description: Log level of kubeadm.
                      format: int32
                      type: integer
                  type: object
                machineNaming:
                  description: How Machines are named.
                  minProperties: 1
                  properties:
                    template:
                      description: "Go template of the name, with the variables .cluster.name, .kubeadmControlPlane.name and .random. The last one is required."
                      maxLength: 256
                      minLength: 1
                      type: string
                  type: object
                machineTemplate:
                  description: Template of the Machines.
                  properties:
                    metadata:
                      description: Labels and annotations of the objects created from this template.
                      minProperties: 1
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
                      description: Spec of the Machines.
                      properties:
                        deletion:
                          description: How Machines are deleted.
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
                        infrastructureRef:
                          description: Template of the Machines' infrastructure.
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
                      required:
                        - infrastructureRef
                      type: object
                  required:
                    - spec
                  type: object
                remediation:
                  description: How unhealthy Machines are replaced.
                  minProperties: 1
                  properties:
                    maxRetry:
                      description: Maximum number of retries when a replacement Machine also fails; no limit when absent.
                      format: int32
                      type: integer
                    minHealthyPeriodSeconds:
                      description: Seconds that a replacement Machine must stay healthy before the retry count is reset.
                      format: int32
                      minimum: 0.0
                      type: integer
                    retryPeriodSeconds:
                      description: Seconds to wait before a retry. Default 0.
                      format: int32
                      minimum: 0.0
                      type: integer
                  type: object
                replicas:
                  description: Desired number of Machines; must be odd unless etcd is external. Default 1.
                  format: int32
                  type: integer
                rollout:
                  description: When and how Machines are replaced.
                  minProperties: 1
                  properties:
                    after:
                      description: "Once this time has passed, Machines created before it are replaced."
                      format: date-time
                      type: string
                    before:
                      description: "Replaces Machines ahead of certain events, such as certificate expiration."
                      minProperties: 1
                      properties:
                        certificatesExpiryDays:
                          description: Machines are replaced this many days before their certificates expire; at least 7.
                          format: int32
                          minimum: 7.0
                          type: integer
                      type: object
                    strategy:
                      description: How Machines are replaced.
                      minProperties: 1
                      properties:
                        rollingUpdate:
                          description: Limits of a rolling update.
                          minProperties: 1
                          properties:
                            maxSurge:
                              anyOf:
                                - type: integer
                                - type: string
                              description: "With 1, a Machine is added before another is removed. With 0, one is removed first, which needs 3 replicas. Default 1."
                              x-kubernetes-int-or-string: true
                          type: object
                        type:
                          description: Only RollingUpdate. Default RollingUpdate.
                          enum:
                            - RollingUpdate
                          type: string
                      required:
                        - type
                      type: object
                  type: object
                version:
                  description: "Kubernetes version, such as v1.33.1."
                  maxLength: 256
                  minLength: 1
                  type: string
              required:
                - machineTemplate
                - version
              type: object
            status:
              minProperties: 1
              properties:
                availableReplicas:
                  description: Number of Machines with condition Available.
                  format: int32
                  type: integer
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
                        readyReplicas:
                          description: Number of Machines with condition Ready.
                          format: int32
                          type: integer
                        unavailableReplicas:
                          description: Number of desired Machines that are not available yet.
                          format: int32
                          type: integer
                        updatedReplicas:
                          description: Number of Machines that match the spec.
                          format: int32
                          type: integer
                      type: object
                  type: object
                initialization:
                  description: "Initial provisioning milestones; once true, they stay true."
                  minProperties: 1
                  properties:
                    controlPlaneInitialized:
                      description: Whether the first Machine has been initialized.
                      type: boolean
                  type: object
                lastRemediation:
                  description: The latest remediation.
                  properties:
                    machine:
                      description: Name of the replaced Machine.
                      maxLength: 253
                      minLength: 1
                      type: string
                    retryCount:
                      description: Number of this remediation in a series of retries.
                      format: int32
                      minimum: 0.0
                      type: integer
                    time:
                      description: Time of the remediation.
                      format: date-time
                      type: string
                  required:
                    - machine
                    - retryCount
                    - time
                  type: object
                observedGeneration:
                  description: Generation of the spec that this status describes.
                  format: int64
                  minimum: 1.0
                  type: integer
                readyReplicas:
                  description: Number of Machines with condition Ready.
                  format: int32
                  type: integer
                replicas:
                  description: Number of Machines.
                  format: int32
                  type: integer
                selector:
                  description: "The selector as a string, for the scale subresource."
                  maxLength: 4096
                  minLength: 1
                  type: string
                upToDateReplicas:
                  description: Number of Machines with condition UpToDate.
                  format: int32
                  type: integer
                version:
                  description: Lowest Kubernetes version of all Machines.
                  maxLength: 256
                  minLength: 1
                  type: string
                versions:
                  description: "Kubernetes versions in use, with the number of Machines for each."
                  items:
                    properties:
                      replicas:
                        description: Number of Machines with this version.
                        format: int32
                        minimum: 1.0
                        type: integer
                      version:
                        description: Kubernetes version.
                        maxLength: 256
                        minLength: 1
                        type: string
                    required:
                      - version
                    type: object
                  maxItems: 100
                  minItems: 1
                  type: array
                  x-kubernetes-list-map-keys:
                    - version
                  x-kubernetes-list-type: map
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
        scale:
          labelSelectorPath: .status.selector
          specReplicasPath: .spec.replicas
          statusReplicasPath: .status.replicas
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
        scale:
          labelSelectorPath: .status.selector
          specReplicasPath: .spec.replicas
          statusReplicasPath: .status.replicas
        status: {}
