apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
  name: helmreleaseproxies.addons.cluster.x-k8s.io
spec:
  group: addons.cluster.x-k8s.io
  names:
    kind: HelmReleaseProxy
    categories:
      - cluster-api
    listKind: HelmReleaseProxyList
    plural: helmreleaseproxies
    shortNames:
      - hrp
    singular: helmreleaseproxy
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.clusterRef.name
          name: Cluster
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
          name: Ready
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
          name: Reason
          type: string
        - jsonPath: .status.status
          name: Status
          type: string
        - jsonPath: .status.revision
          name: Revision
          type: integer
        - jsonPath: .status.version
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
                  description: Name of the chart.
                  type: string
                clusterRef:
                  description: The Cluster of the release.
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
                namespace:
                  description: Namespace of the release in the workload cluster.
                  type: string
                reconcileStrategy:
                  description: Strategy of the HelmChartProxy.
                  type: string
                releaseName:
                  description: Name of the release.
                  type: string
                repoURL:
                  description: URL of the repository or registry.
                  type: string
                version:
                  description: Resolved version of the chart.
                  type: string
              required:
                - chartName
                - clusterRef
                - repoURL
              type: object
            status:
              properties:
                chartGeneration:
                  description: Generation of the HelmChartProxy that the conditions describe.
                  format: int64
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
                observedGeneration:
                  description: Generation of the spec that this status describes.
                  format: int64
                  minimum: 1.0
                  type: integer
                revision:
                  description: Helm's number of the last deployed revision.
                  format: int32
                  type: integer
                status:
                  description: "Status of the release: pending or failed until the last change is deployed."
                  type: string
                version:
                  description: Version of the chart in that revision.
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
