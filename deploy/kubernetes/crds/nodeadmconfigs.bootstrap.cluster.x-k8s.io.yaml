apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta2
  name: nodeadmconfigs.bootstrap.cluster.x-k8s.io
spec:
  group: bootstrap.cluster.x-k8s.io
  names:
    kind: NodeadmConfig
    categories:
      - cluster-api
    listKind: NodeadmConfigList
    plural: nodeadmconfigs
    singular: nodeadmconfig
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.labels.cluster\.x-k8s\.io/cluster-name
          name: Cluster
          type: string
        - jsonPath: .status.ready
          name: Ready
          type: string
        - jsonPath: .status.dataSecretName
          name: DataSecretName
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
                containerd:
                  description: Settings of containerd.
                  properties:
                    baseRuntimeSpec:
                      description: The OCI runtime specification from which containers start.
                      x-kubernetes-preserve-unknown-fields: true
                    config:
                      description: "containerd configuration in TOML, which nodeadm merges with its defaults."
                      type: string
                  type: object
                diskSetup:
                  description: Partitions and file systems.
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
                featureGates:
                  additionalProperties:
                    type: boolean
                  description: "Features of nodeadm: InstanceIdNodeName, FastImagePull."
                  type: object
                files:
                  description: Files that cloud-init writes.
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
                  type: array
                kubelet:
                  description: Settings of the kubelet.
                  properties:
                    config:
                      description: "Fields of a KubeletConfiguration, which nodeadm merges with its defaults."
                      x-kubernetes-preserve-unknown-fields: true
                    flags:
                      description: Additional kubelet arguments.
                      items:
                        type: string
                      type: array
                  type: object
                mounts:
                  description: Entries of fstab.
                  items:
                    items:
                      type: string
                    type: array
                  maxItems: 100
                  type: array
                ntp:
                  description: Time servers.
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
                preNodeadmCommands:
                  description: Shell commands that run before the kubelet starts.
                  items:
                    type: string
                  maxItems: 1000
                  type: array
                users:
                  description: Users that cloud-init adds.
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
                  type: array
              type: object
            status:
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
                dataSecretName:
                  description: Secret with the bootstrap data.
                  type: string
                initialization:
                  description: "Initialization status, as defined by the Cluster API v1beta2 contract."
                  properties:
                    dataSecretCreated:
                      description: The bootstrap data exists.
                      type: boolean
                  type: object
                observedGeneration:
                  description: The generation that this status describes.
                  format: int64
                  type: integer
                ready:
                  description: The bootstrap data exists.
                  type: boolean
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
      subresources:
        status: {}
