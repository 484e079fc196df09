apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta2
  name: clusterclasses.cluster.x-k8s.io
spec:
  group: cluster.x-k8s.io
  names:
    kind: ClusterClass
    categories:
      - cluster-api
    listKind: ClusterClassList
    plural: clusterclasses
    shortNames:
      - cc
    singular: clusterclass
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: ".status.conditions[?(@.type==\"Paused\")].status"
          name: Paused
          priority: 10
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"VariablesReady\")].status"
          name: Variables Ready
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
                availabilityGates:
                  description: Additional conditions that must be met before a Cluster is Available.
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
                controlPlane:
                  description: Templates and settings of the control plane.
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
                    healthCheck:
                      description: When Machines of the control plane count as unhealthy.
                      minProperties: 1
                      properties:
                        checks:
                          description: What makes a Machine unhealthy.
                          minProperties: 1
                          properties:
                            nodeStartupTimeoutSeconds:
                              description: "A Machine is unhealthy if it has no Node after this many seconds, counted from the moment when it could have joined. At least 30; 0 disables the check. Default 600."
                              format: int32
                              minimum: 0.0
                              type: integer
                            unhealthyExpressions:
                              description: CEL expressions; each of them alone makes the Machine unhealthy.
                              items:
                                properties:
                                  expression:
                                    description: "CEL expression that is true for an unhealthy Machine. The variables machine and node have the methods has_condition(type, status[, reason]) and has_condition_since(type, status[, reason], duration). Without a Node, an expression that uses node is false."
                                    maxLength: 1024
                                    minLength: 1
                                    type: string
                                  message:
                                    description: Shown in the Machine's condition HealthCheckSucceeded.
                                    maxLength: 256
                                    minLength: 1
                                    type: string
                                required:
                                  - expression
                                  - message
                                type: object
                              maxItems: 10
                              minItems: 1
                              type: array
                            unhealthyMachineConditions:
                              description: Conditions of the Machine; each of them alone makes it unhealthy.
                              items:
                                properties:
                                  status:
                                    description: The status that is unhealthy.
                                    enum:
                                      - "True"
                                      - "False"
                                      - Unknown
                                    type: string
                                  timeoutSeconds:
                                    description: How many seconds the condition may keep that status.
                                    format: int32
                                    minimum: 0.0
                                    type: integer
                                  type:
                                    description: "Type of the condition. Ready, Available, HealthCheckSucceeded, OwnerRemediated and ExternallyRemediated are not allowed, since they depend on this check."
                                    maxLength: 316
                                    minLength: 1
                                    pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$"
                                    type: string
                                required:
                                  - status
                                  - timeoutSeconds
                                  - type
                                type: object
                              maxItems: 100
                              minItems: 1
                              type: array
                            unhealthyNodeConditions:
                              description: Conditions of the Node; each of them alone makes the Machine unhealthy.
                              items:
                                properties:
                                  status:
                                    description: "The status that is unhealthy: True, False or Unknown."
                                    minLength: 1
                                    type: string
                                  timeoutSeconds:
                                    description: How many seconds the condition may keep that status.
                                    format: int32
                                    minimum: 0.0
                                    type: integer
                                  type:
                                    description: "Type of the condition, such as Ready."
                                    minLength: 1
                                    type: string
                                required:
                                  - status
                                  - timeoutSeconds
                                  - type
                                type: object
                              maxItems: 100
                              minItems: 1
                              type: array
                          type: object
                        remediation:
                          description: "When unhealthy Machines are replaced, and by which controller."
                          minProperties: 1
                          properties:
                            templateRef:
                              description: Template of a remediation request. An external controller then remediates the Machine instead of its owner.
                              properties:
                                apiVersion:
                                  description: "API version of the template, as group/version."
                                  maxLength: 317
                                  minLength: 1
                                  pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                                  type: string
                                kind:
                                  description: Kind of the template.
                                  maxLength: 63
                                  minLength: 1
                                  pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                                  type: string
                                name:
                                  description: Name of the template.
                                  maxLength: 253
                                  minLength: 1
                                  pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                  type: string
                              required:
                                - apiVersion
                                - kind
                                - name
                              type: object
                            triggerIf:
                              description: Unhealthy Machines are replaced only if their number meets this condition. Default always.
                              minProperties: 1
                              properties:
                                unhealthyInRange:
                                  description: "Machines are replaced only while the number of unhealthy ones is in this range, such as [3-5]. Overrides unhealthyLessThanOrEqualTo."
                                  maxLength: 32
                                  minLength: 1
                                  pattern: "^\\[[0-9]+-[0-9]+\\]$"
                                  type: string
                                unhealthyLessThanOrEqualTo:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  description: "Machines are replaced only while at most this many are unhealthy; a number, or a percentage of the checked Machines. Default 100%."
                                  x-kubernetes-int-or-string: true
                              type: object
                          type: object
                      type: object
                    machineInfrastructure:
                      description: Infrastructure machine template of the control plane.
                      properties:
                        template:
                          description: An empty template that patches fill; alternative to templateRef.
                          properties:
                            apiVersion:
                              description: "API version of the template, as group/version."
                              maxLength: 317
                              minLength: 1
                              pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                              type: string
                            kind:
                              description: Kind of the template.
                              maxLength: 63
                              minLength: 1
                              pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                              type: string
                          required:
                            - apiVersion
                            - kind
                          type: object
                        templateRef:
                          description: Reference to the template; alternative to template.
                          properties:
                            apiVersion:
                              description: "API version of the template, as group/version."
                              maxLength: 317
                              minLength: 1
                              pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                              type: string
                            kind:
                              description: Kind of the template.
                              maxLength: 63
                              minLength: 1
                              pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                              type: string
                            name:
                              description: Name of the template.
                              maxLength: 253
                              minLength: 1
                              pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                              type: string
                          required:
                            - apiVersion
                            - kind
                            - name
                          type: object
                      type: object
                    metadata:
                      description: Labels and annotations of the control plane and its Machines.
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
                    naming:
                      description: How the control plane object is named.
                      minProperties: 1
                      properties:
                        template:
                          description: "Go template of the name, with the variables .cluster.name, .random and, for workers, .machineDeployment.topologyName or .machinePool.topologyName."
                          maxLength: 1024
                          minLength: 1
                          type: string
                      type: object
                    readinessGates:
                      description: Additional conditions that must be met before a Machine is Ready.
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
                      description: Taints of the Nodes.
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
                    template:
                      description: An empty control plane template that patches fill; alternative to templateRef.
                      properties:
                        apiVersion:
                          description: "API version of the template, as group/version."
                          maxLength: 317
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                          type: string
                        kind:
                          description: Kind of the template.
                          maxLength: 63
                          minLength: 1
                          pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                          type: string
                      required:
                        - apiVersion
                        - kind
                      type: object
                    templateRef:
                      description: Reference to the control plane template; alternative to template.
                      properties:
                        apiVersion:
                          description: "API version of the template, as group/version."
                          maxLength: 317
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                          type: string
                        kind:
                          description: Kind of the template.
                          maxLength: 63
                          minLength: 1
                          pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                          type: string
                        name:
                          description: Name of the template.
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                          type: string
                      required:
                        - apiVersion
                        - kind
                        - name
                      type: object
                  type: object
                infrastructure:
                  description: Template and naming of the infrastructure cluster.
                  properties:
                    naming:
                      description: How the infrastructure object is named.
                      minProperties: 1
                      properties:
                        template:
                          description: "Go template of the name, with the variables .cluster.name, .random and, for workers, .machineDeployment.topologyName or .machinePool.topologyName."
                          maxLength: 1024
                          minLength: 1
                          type: string
                      type: object
                    template:
                      description: An empty infrastructure template that patches fill; alternative to templateRef.
                      properties:
                        apiVersion:
                          description: "API version of the template, as group/version."
                          maxLength: 317
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                          type: string
                        kind:
                          description: Kind of the template.
                          maxLength: 63
                          minLength: 1
                          pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                          type: string
                      required:
                        - apiVersion
                        - kind
                      type: object
                    templateRef:
                      description: Reference to the infrastructure template; alternative to template.
                      properties:
                        apiVersion:
                          description: "API version of the template, as group/version."
                          maxLength: 317
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                          type: string
                        kind:
                          description: Kind of the template.
                          maxLength: 63
                          minLength: 1
                          pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                          type: string
                        name:
                          description: Name of the template.
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                          type: string
                      required:
                        - apiVersion
                        - kind
                        - name
                      type: object
                  type: object
                kubernetesVersions:
                  description: "Kubernetes versions that a Cluster may use, oldest first. An upgrade across several minor versions uses them as intermediate steps."
                  items:
                    maxLength: 256
                    minLength: 1
                    type: string
                  maxItems: 100
                  minItems: 1
                  type: array
                patches:
                  description: "Patches that customize the templates for each Cluster, applied in order."
                  items:
                    properties:
                      definitions:
                        description: "Inline patch definitions, each with a selector and JSON patches."
                        items:
                          properties:
                            jsonPatches:
                              description: "JSON patches to apply, in order."
                              items:
                                properties:
                                  op:
                                    description: The JSON patch operation.
                                    enum:
                                      - add
                                      - replace
                                      - remove
                                    type: string
                                  path:
                                    description: "JSON pointer to the field, within /spec."
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  value:
                                    description: "The value, for add and replace."
                                    x-kubernetes-preserve-unknown-fields: true
                                  valueFrom:
                                    description: "Source of the value, as an alternative to value."
                                    properties:
                                      template:
                                        description: Go template whose result is read as YAML.
                                        maxLength: 10240
                                        minLength: 1
                                        type: string
                                      variable:
                                        description: "Path of a variable, such as worker.machineType, list[0] or builtin.cluster.name."
                                        maxLength: 256
                                        minLength: 1
                                        type: string
                                    type: object
                                required:
                                  - op
                                  - path
                                type: object
                              maxItems: 100
                              minItems: 1
                              type: array
                            selector:
                              description: Selects the templates to patch.
                              properties:
                                apiVersion:
                                  description: "API version of the templates, as the class refers to them."
                                  maxLength: 317
                                  minLength: 1
                                  type: string
                                kind:
                                  description: Kind of the templates.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                matchResources:
                                  description: Selects templates by where the ClusterClass uses them.
                                  minProperties: 1
                                  properties:
                                    controlPlane:
                                      description: Selects the control plane template and its infrastructure machine template.
                                      type: boolean
                                    infrastructureCluster:
                                      description: Selects the infrastructure cluster template.
                                      type: boolean
                                    machineDeploymentClass:
                                      description: Selects the templates of these MachineDeployment classes.
                                      properties:
                                        names:
                                          description: Names of worker classes; a leading or trailing * is a wildcard.
                                          items:
                                            maxLength: 256
                                            minLength: 1
                                            type: string
                                          maxItems: 100
                                          type: array
                                      type: object
                                    machinePoolClass:
                                      description: Selects the templates of these MachinePool classes.
                                      properties:
                                        names:
                                          description: Names of worker classes; a leading or trailing * is a wildcard.
                                          items:
                                            maxLength: 256
                                            minLength: 1
                                            type: string
                                          maxItems: 100
                                          type: array
                                      type: object
                                  type: object
                              required:
                                - apiVersion
                                - kind
                                - matchResources
                              type: object
                          required:
                            - jsonPatches
                            - selector
                          type: object
                        maxItems: 100
                        type: array
                      description:
                        description: Description of the patch.
                        maxLength: 1024
                        minLength: 1
                        type: string
                      enabledIf:
                        description: Go template; the patch applies only if it evaluates to true. Default always.
                        maxLength: 256
                        minLength: 1
                        type: string
                      external:
                        description: Runtime extension handlers to call instead of inline definitions.
                        properties:
                          discoverVariablesExtension:
                            description: The handler that defines more variables.
                            maxLength: 512
                            minLength: 1
                            type: string
                          generatePatchesExtension:
                            description: "The handler that patches the templates, as HANDLER.EXTENSIONCONFIG."
                            maxLength: 512
                            minLength: 1
                            type: string
                          settings:
                            additionalProperties:
                              type: string
                            description: Values for these handlers. They override those of the ExtensionConfig.
                            type: object
                          validateTopologyExtension:
                            description: The handler that checks the templates after all patches.
                            maxLength: 512
                            minLength: 1
                            type: string
                        type: object
                      name:
                        description: Name of the patch.
                        maxLength: 256
                        minLength: 1
                        type: string
                    required:
                      - name
                    type: object
                  maxItems: 1000
                  minItems: 1
                  type: array
                upgrade:
                  description: How the versions of an upgrade are chosen.
                  minProperties: 1
                  properties:
                    external:
                      description: The runtime extension that generates the upgrade plan.
                      minProperties: 1
                      properties:
                        generateUpgradePlanExtension:
                          description: "The handler of GenerateUpgradePlan, as HANDLER.EXTENSIONCONFIG."
                          maxLength: 512
                          minLength: 1
                          type: string
                      type: object
                  type: object
                variables:
                  description: Variables that a Cluster can set in spec.topology.variables.
                  items:
                    properties:
                      deprecatedV1Beta1Metadata:
                        description: "Labels and annotations of the variable, kept for compatibility with v1beta1."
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
                      name:
                        description: Name of the variable.
                        maxLength: 256
                        minLength: 1
                        type: string
                      required:
                        description: Whether every Cluster must have a value for it.
                        type: boolean
                      schema:
                        description: Schema of the variable's values.
                        properties:
                          openAPIV3Schema:
                            description: "Schema of the value as in a CRD: type, default, enum, limits, properties, items and x-kubernetes-validations."
                            format: variable-schema
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                          - openAPIV3Schema
                        type: object
                    required:
                      - name
                      - required
                      - schema
                    type: object
                  maxItems: 1000
                  minItems: 1
                  type: array
                workers:
                  description: Worker classes that a Cluster can use.
                  minProperties: 1
                  properties:
                    machineDeployments:
                      description: Classes of MachineDeployments.
                      items:
                        properties:
                          bootstrap:
                            description: Template of the Machines' bootstrap configuration.
                            properties:
                              template:
                                description: An empty template that patches fill; alternative to templateRef.
                                properties:
                                  apiVersion:
                                    description: "API version of the template, as group/version."
                                    maxLength: 317
                                    minLength: 1
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                                    type: string
                                  kind:
                                    description: Kind of the template.
                                    maxLength: 63
                                    minLength: 1
                                    pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                                    type: string
                                required:
                                  - apiVersion
                                  - kind
                                type: object
                              templateRef:
                                description: Reference to the template; alternative to template.
                                properties:
                                  apiVersion:
                                    description: "API version of the template, as group/version."
                                    maxLength: 317
                                    minLength: 1
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                                    type: string
                                  kind:
                                    description: Kind of the template.
                                    maxLength: 63
                                    minLength: 1
                                    pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                                    type: string
                                  name:
                                    description: Name of the template.
                                    maxLength: 253
                                    minLength: 1
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                    type: string
                                required:
                                  - apiVersion
                                  - kind
                                  - name
                                type: object
                            type: object
                          class:
                            description: "Name of this worker class, by which Clusters refer to it."
                            maxLength: 256
                            minLength: 1
                            type: string
                          deletion:
                            description: How Machines are deleted.
                            minProperties: 1
                            properties:
                              nodeDeletionTimeoutSeconds:
                                description: "Maximum time to try deleting the Node, in seconds from the first attempt; 0 tries forever. Default 10."
                                format: int32
                                minimum: 0.0
                                type: integer
                              nodeDrainTimeoutSeconds:
                                description: "Maximum time to drain the node, in seconds; absent or 0 waits forever."
                                format: int32
                                minimum: 0.0
                                type: integer
                              nodeVolumeDetachTimeoutSeconds:
                                description: "Maximum time to wait until volumes are detached from the node, in seconds; absent or 0 waits forever."
                                format: int32
                                minimum: 0.0
                                type: integer
                              order:
                                description: Which Machines are deleted first when scaling down. Default Random.
                                enum:
                                  - Random
                                  - Newest
                                  - Oldest
                                type: string
                            type: object
                          failureDomain:
                            description: Failure domain of the Machines.
                            maxLength: 256
                            minLength: 1
                            type: string
                          healthCheck:
                            description: When Machines count as unhealthy.
                            minProperties: 1
                            properties:
                              checks:
                                description: What makes a Machine unhealthy.
                                minProperties: 1
                                properties:
                                  nodeStartupTimeoutSeconds:
                                    description: "A Machine is unhealthy if it has no Node after this many seconds, counted from the moment when it could have joined. At least 30; 0 disables the check. Default 600."
                                    format: int32
                                    minimum: 0.0
                                    type: integer
                                  unhealthyExpressions:
                                    description: CEL expressions; each of them alone makes the Machine unhealthy.
                                    items:
                                      properties:
                                        expression:
                                          description: "CEL expression that is true for an unhealthy Machine. The variables machine and node have the methods has_condition(type, status[, reason]) and has_condition_since(type, status[, reason], duration). Without a Node, an expression that uses node is false."
                                          maxLength: 1024
                                          minLength: 1
                                          type: string
                                        message:
                                          description: Shown in the Machine's condition HealthCheckSucceeded.
                                          maxLength: 256
                                          minLength: 1
                                          type: string
                                      required:
                                        - expression
                                        - message
                                      type: object
                                    maxItems: 10
                                    minItems: 1
                                    type: array
                                  unhealthyMachineConditions:
                                    description: Conditions of the Machine; each of them alone makes it unhealthy.
                                    items:
                                      properties:
                                        status:
                                          description: The status that is unhealthy.
                                          enum:
                                            - "True"
                                            - "False"
                                            - Unknown
                                          type: string
                                        timeoutSeconds:
                                          description: How many seconds the condition may keep that status.
                                          format: int32
                                          minimum: 0.0
                                          type: integer
                                        type:
                                          description: "Type of the condition. Ready, Available, HealthCheckSucceeded, OwnerRemediated and ExternallyRemediated are not allowed, since they depend on this check."
                                          maxLength: 316
                                          minLength: 1
                                          pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$"
                                          type: string
                                      required:
                                        - status
                                        - timeoutSeconds
                                        - type
                                      type: object
                                    maxItems: 100
                                    minItems: 1
                                    type: array
                                  unhealthyNodeConditions:
                                    description: Conditions of the Node; each of them alone makes the Machine unhealthy.
                                    items:
                                      properties:
                                        status:
                                          description: "The status that is unhealthy: True, False or Unknown."
                                          minLength: 1
                                          type: string
                                        timeoutSeconds:
                                          description: How many seconds the condition may keep that status.
                                          format: int32
                                          minimum: 0.0
                                          type: integer
                                        type:
                                          description: "Type of the condition, such as Ready."
                                          minLength: 1
                                          type: string
                                      required:
                                        - status
                                        - timeoutSeconds
                                        - type
                                      type: object
                                    maxItems: 100
                                    minItems: 1
                                    type: array
                                type: object
                              remediation:
                                description: "When unhealthy Machines are replaced, and by which controller."
                                minProperties: 1
                                properties:
                                  maxInFlight:
                                    anyOf:
                                      - type: integer
                                      - type: string
                                    description: How many Machines may be replaced at once; number or percentage. Default unlimited.
                                    x-kubernetes-int-or-string: true
                                  templateRef:
                                    description: Template of a remediation request. An external controller then remediates the Machine instead of its owner.
                                    properties:
                                      apiVersion:
                                        description: "API version of the template, as group/version."
                                        maxLength: 317
                                        minLength: 1
                                        pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                                        type: string
                                      kind:
                                        description: Kind of the template.
                                        maxLength: 63
                                        minLength: 1
                                        pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                                        type: string
                                      name:
                                        description: Name of the template.
                                        maxLength: 253
                                        minLength: 1
                                        pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                        type: string
                                    required:
                                      - apiVersion
                                      - kind
                                      - name
                                    type: object
                                  triggerIf:
                                    description: Unhealthy Machines are replaced only while this condition is met. Default always.
                                    minProperties: 1
                                    properties:
                                      unhealthyInRange:
                                        description: "Machines are replaced only while the number of unhealthy ones is in this range, such as [3-5]. Overrides unhealthyLessThanOrEqualTo."
                                        maxLength: 32
                                        minLength: 1
                                        pattern: "^\\[[0-9]+-[0-9]+\\]$"
                                        type: string
                                      unhealthyLessThanOrEqualTo:
                                        anyOf:
                                          - type: integer
                                          - type: string
                                        description: "Machines are replaced only while at most this many are unhealthy; a number, or a percentage of the checked Machines. Default 100%."
                                        x-kubernetes-int-or-string: true
                                    type: object
                                type: object
                            type: object
                          infrastructure:
                            description: Infrastructure machine template of the Machines.
                            properties:
                              template:
                                description: An empty template that patches fill; alternative to templateRef.
                                properties:
                                  apiVersion:
                                    description: "API version of the template, as group/version."
                                    maxLength: 317
                                    minLength: 1
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                                    type: string
                                  kind:
                                    description: Kind of the template.
                                    maxLength: 63
                                    minLength: 1
                                    pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                                    type: string
                                required:
                                  - apiVersion
                                  - kind
                                type: object
                              templateRef:
                                description: Reference to the template; alternative to template.
                                properties:
                                  apiVersion:
                                    description: "API version of the template, as group/version."
                                    maxLength: 317
                                    minLength: 1
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                                    type: string
                                  kind:
                                    description: Kind of the template.
                                    maxLength: 63
                                    minLength: 1
                                    pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                                    type: string
                                  name:
                                    description: Name of the template.
                                    maxLength: 253
                                    minLength: 1
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                    type: string
                                required:
                                  - apiVersion
                                  - kind
                                  - name
                                type: object
                            type: object
                          metadata:
                            description: Labels and annotations of the MachineDeployment and its Machines.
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
                          minReadySeconds:
                            description: Seconds a Machine must be Ready before it is Available.
                            format: int32
                            minimum: 0.0
                            type: integer
                          naming:
                            description: How MachineDeployments are named.
                            minProperties: 1
                            properties:
                              template:
                                description: "Go template of the name, with the variables .cluster.name, .random and, for workers, .machineDeployment.topologyName or .machinePool.topologyName."
                                maxLength: 1024
                                minLength: 1
                                type: string
                            type: object
                          readinessGates:
                            description: Additional conditions that must be met before a Machine is Ready.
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
                          rollout:
                            description: How Machines are replaced.
                            minProperties: 1
                            properties:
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
                                        description: "How many Machines may exist beyond the desired number; a number or a percentage, rounded up. Default 1."
                                        x-kubernetes-int-or-string: true
                                      maxUnavailable:
                                        anyOf:
                                          - type: integer
                                          - type: string
                                        description: "How many of the desired Machines may be unavailable; a number or a percentage, rounded down. Default 0."
                                        x-kubernetes-int-or-string: true
                                    type: object
                                  type:
                                    description: RollingUpdate replaces Machines step by step; OnDelete replaces a Machine when a user deletes it. Default RollingUpdate.
                                    enum:
                                      - RollingUpdate
                                      - OnDelete
                                    type: string
                                required:
                                  - type
                                type: object
                            type: object
                          taints:
                            description: Taints of the Nodes.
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
                          - bootstrap
                          - class
                          - infrastructure
                        type: object
                      maxItems: 100
                      minItems: 1
                      type: array
                      x-kubernetes-list-map-keys:
                        - class
                      x-kubernetes-list-type: map
                    machinePools:
                      description: Classes of MachinePools.
                      items:
                        properties:
                          bootstrap:
                            description: Template of the pool's bootstrap configuration.
                            properties:
                              template:
                                description: An empty template that patches fill; alternative to templateRef.
                                properties:
                                  apiVersion:
                                    description: "API version of the template, as group/version."
                                    maxLength: 317
                                    minLength: 1
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                                    type: string
                                  kind:
                                    description: Kind of the template.
                                    maxLength: 63
                                    minLength: 1
                                    pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                                    type: string
                                required:
                                  - apiVersion
                                  - kind
                                type: object
                              templateRef:
                                description: Reference to the template; alternative to template.
                                properties:
                                  apiVersion:
                                    description: "API version of the template, as group/version."
                                    maxLength: 317
                                    minLength: 1
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                                    type: string
                                  kind:
                                    description: Kind of the template.
                                    maxLength: 63
                                    minLength: 1
                                    pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                                    type: string
                                  name:
                                    description: Name of the template.
                                    maxLength: 253
                                    minLength: 1
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                    type: string
                                required:
                                  - apiVersion
                                  - kind
                                  - name
                                type: object
                            type: object
                          class:
                            description: "Name of this worker class, by which Clusters refer to it."
                            maxLength: 256
                            minLength: 1
                            type: string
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
                          failureDomains:
                            description: Failure domains for the instances.
                            items:
                              maxLength: 256
                              minLength: 1
                              type: string
                            maxItems: 100
                            type: array
                          infrastructure:
                            description: Template of the infrastructure pool.
                            properties:
                              template:
                                description: An empty template that patches fill; alternative to templateRef.
                                properties:
                                  apiVersion:
                                    description: "API version of the template, as group/version."
                                    maxLength: 317
                                    minLength: 1
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                                    type: string
                                  kind:
                                    description: Kind of the template.
                                    maxLength: 63
                                    minLength: 1
                                    pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                                    type: string
                                required:
                                  - apiVersion
                                  - kind
                                type: object
                              templateRef:
                                description: Reference to the template; alternative to template.
                                properties:
                                  apiVersion:
                                    description: "API version of the template, as group/version."
                                    maxLength: 317
                                    minLength: 1
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$"
                                    type: string
                                  kind:
                                    description: Kind of the template.
                                    maxLength: 63
                                    minLength: 1
                                    pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                                    type: string
                                  name:
                                    description: Name of the template.
                                    maxLength: 253
                                    minLength: 1
                                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                    type: string
                                required:
                                  - apiVersion
                                  - kind
                                  - name
                                type: object
                            type: object
                          metadata:
                            description: Labels and annotations of the MachinePool and its Machines.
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
                          minReadySeconds:
                            description: Seconds a Machine must be Ready before it is Available.
                            format: int32
                            minimum: 0.0
                            type: integer
                          naming:
                            description: How MachinePools are named.
                            minProperties: 1
                            properties:
                              template:
                                description: "Go template of the name, with the variables .cluster.name, .random and, for workers, .machineDeployment.topologyName or .machinePool.topologyName."
                                maxLength: 1024
                                minLength: 1
                                type: string
                            type: object
                          taints:
                            description: Taints of the Nodes.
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
                          - bootstrap
                          - class
                          - infrastructure
                        type: object
                      maxItems: 100
                      minItems: 1
                      type: array
                      x-kubernetes-list-map-keys:
                        - class
                      x-kubernetes-list-type: map
                  type: object
              required:
                - controlPlane
                - infrastructure
              type: object
            status:
              minProperties: 1
              properties:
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
                      type: object
                  type: object
                observedGeneration:
                  description: Generation of the spec that this status describes.
                  format: int64
                  minimum: 1.0
                  type: integer
                variables:
                  description: "The variables, sorted by name."
                  items:
                    properties:
                      definitions:
                        description: The definitions of the variable.
                        items:
                          properties:
                            deprecatedV1Beta1Metadata:
                              description: "Labels and annotations of the variable, kept for compatibility with v1beta1."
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
                            from:
                              description: "The patch that defines it, or inline for spec.variables."
                              maxLength: 256
                              minLength: 1
                              type: string
                            required:
                              description: Whether every Cluster must have a value for it.
                              type: boolean
                            schema:
                              description: Schema of the variable's values.
                              properties:
                                openAPIV3Schema:
                                  description: "Schema of the value as in a CRD: type, default, enum, limits, properties, items and x-kubernetes-validations."
                                  format: variable-schema
                                  x-kubernetes-preserve-unknown-fields: true
                              required:
                                - openAPIV3Schema
                              type: object
                          required:
                            - from
                            - required
                            - schema
                          type: object
                        maxItems: 100
                        minItems: 1
                        type: array
                      definitionsConflict:
                        description: Whether the variable has conflicting definitions.
                        type: boolean
                      name:
                        description: Name of the variable.
                        maxLength: 256
                        minLength: 1
                        type: string
                    required:
                      - definitions
                      - name
                    type: object
                  maxItems: 1000
                  type: array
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
