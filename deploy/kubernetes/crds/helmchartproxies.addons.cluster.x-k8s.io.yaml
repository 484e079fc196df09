apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
  name: helmchartproxies.addons.cluster.x-k8s.io
spec:
  group: addons.cluster.x-k8s.io
  names:
    kind: HelmChartProxy
    categories:
      - cluster-api
    listKind: HelmChartProxyList
    plural: helmchartproxies
    shortNames:
      - hcp
    singular: helmchartproxy
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
          name: Ready
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
          name: Reason
          type: string
        - jsonPath: .status.resolvedVersion
          name: Version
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
                chartName:
                  description: Name of the chart in the repository.
                  maxLength: 253
                  minLength: 1
                  type: string
                clusterSelector:
                  description: Selects Clusters of this namespace. An empty selector selects all.
                  properties:
                    matchExpressions:
                      items:
                        properties:
                          key:
                            type: string
                          operator:
                            type: string
                          values:
                            items:
                              type: string
                            type: array
                        required:
                          - key
                          - operator
                        type: object
                      type: array
                    matchLabels:
                      additionalProperties:
                        type: string
                      type: object
                  type: object
                  x-kubernetes-map-type: atomic
                credentials:
                  description: Credentials for the repository or registry.
                  properties:
                    key:
                      description: Key in the Secret. Default config.json.
                      maxLength: 253
                      type: string
                    secret:
                      description: Secret with a Docker configuration.
                      properties:
                        name:
                          description: Name of the Secret.
                          maxLength: 253
                          minLength: 1
                          type: string
                        namespace:
                          description: "Must be empty, or the namespace of this object."
                          maxLength: 63
                          type: string
                      required:
                        - name
                      type: object
                  required:
                    - secret
                  type: object
                namespace:
                  description: "Namespace of the release in the workload cluster. Default: default."
                  maxLength: 63
                  type: string
                options:
                  description: Options for Helm.
                  properties:
                    atomic:
                      description: Rolls back a failed installation or upgrade. Implies wait.
                      type: boolean
                    dependencyUpdate:
                      description: "Not supported: true is rejected."
                      type: boolean
                    disableHooks:
                      description: "Not supported: true is rejected."
                      type: boolean
                    disableOpenAPIValidation:
                      description: Helm does not check the objects against the cluster's schemas.
                      type: boolean
                    enableClientCache:
                      description: "Has no effect: downloaded charts are always cached for a few minutes."
                      type: boolean
                    install:
                      description: Options for an installation.
                      properties:
                        createNamespace:
                          description: Creates the release's namespace. Default true.
                          type: boolean
                        includeCRDs:
                          description: "Not supported: true is rejected."
                          type: boolean
                      type: object
                    options:
                      description: "Upstream's option for rendering the notes of subcharts. Not supported: true is rejected."
                      type: boolean
                    skipCRDs:
                      description: Skips the CRDs in the chart's crds directory.
                      type: boolean
                    takeOwnership:
                      description: "Not supported: true is rejected."
                      type: boolean
                    timeout:
                      description: "Timeout for hooks and for waiting, from 1s to 1h. Default 10m."
                      format: duration
                      maxLength: 63
                      type: string
                    uninstall:
                      description: Options for an uninstall.
                      properties:
                        description:
                          description: "Not supported: any value is rejected."
                          maxLength: 1024
                          type: string
                        keepHistory:
                          description: "Keeps the release history after an uninstall, until the next installation."
                          type: boolean
                      type: object
                    upgrade:
                      description: Options for an upgrade.
                      properties:
                        cleanupOnFail:
                          description: Deletes the new objects of a failed upgrade.
                          type: boolean
                        force:
                          description: Replaces objects instead of patching them.
                          type: boolean
                        maxHistory:
                          description: Number of release revisions to keep; 0 keeps all. Default 10.
                          format: int32
                          minimum: 0.0
                          type: integer
                        recreate:
                          description: "Not supported: true is rejected."
                          type: boolean
                        resetThenReuseValues:
                          description: "Like reuseValues, with the defaults of the new chart."
                          type: boolean
                        resetValues:
                          description: "Discards the values of the last revision, which is also the default behavior."
                          type: boolean
                        reuseValues:
                          description: Merges the values into those of the last revision.
                          type: boolean
                      type: object
                    wait:
                      description: Whether the release counts as ready only when its workloads are ready.
                      type: boolean
                    waitForJobs:
                      description: "With wait, the release's Jobs must also be complete."
                      type: boolean
                  type: object
                reconcileStrategy:
                  description: "With InstallOnce, the release is never upgraded or uninstalled. Default Continuous. Immutable."
                  enum:
                    - ""
                    - Continuous
                    - InstallOnce
                  type: string
                releaseName:
                  description: "Name of the release. Default: the name of this object."
                  maxLength: 53
                  type: string
                repoURL:
                  description: "URL of the chart repository, or oci:// and the registry path without the chart name."
                  maxLength: 1024
                  minLength: 1
                  type: string
                tlsConfig:
                  description: How the TLS certificate of the repository or registry is verified.
                  properties:
                    caSecret:
                      description: Secret with the trusted certificates in its key ca.crt.
                      properties:
                        name:
                          description: Name of the Secret.
                          maxLength: 253
                          minLength: 1
                          type: string
                        namespace:
                          description: "Must be empty, or the namespace of this object."
                          maxLength: 63
                          type: string
                      required:
                        - name
                      type: object
                    insecureSkipTLSVerify:
                      description: Skips TLS certificate verification for the repository's own host.
                      type: boolean
                  type: object
                valuesFrom:
                  description: Secrets with further values in YAML. Each overrides the values before it.
                  items:
                    properties:
                      key:
                        description: Key in the Secret. Default values.yaml.
                        maxLength: 253
                        minLength: 1
                        type: string
                      secretName:
                        description: Name of a Secret in this namespace.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                      - secretName
                    type: object
                  maxItems: 16
                  type: array
                valuesTemplate:
                  description: "Helm values in YAML, as a Go template that can use .Cluster, .ControlPlane and .InfraCluster."
                  maxLength: 262144
                  type: string
                version:
                  description: "Version of the chart, or a version range, which is resolved only once. Default: the newest."
                  maxLength: 128
                  type: string
              required:
                - chartName
                - clusterSelector
                - repoURL
              type: object
            status:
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
                matchingClusters:
                  description: "The first 1,000 Clusters that have a release of this chart."
                  items:
                    properties:
                      apiVersion:
                        description: API version of the Cluster.
                        type: string
                      kind:
                        description: Always Cluster.
                        type: string
                      name:
                        description: Name of the Cluster.
                        type: string
                      namespace:
                        description: Namespace of the Cluster.
                        type: string
                    required:
                      - name
                    type: object
                  type: array
                observedGeneration:
                  description: Generation of the spec that this status describes.
                  format: int64
                  minimum: 1.0
                  type: integer
                resolvedFor:
                  description: "Fingerprint of the repoURL, chartName and version that were resolved."
                  type: string
                resolvedVersion:
                  description: Version of the chart that all selected Clusters get.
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
