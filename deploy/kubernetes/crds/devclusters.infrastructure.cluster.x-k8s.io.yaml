apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1beta2
  name: devclusters.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: DevCluster
    categories:
      - cluster-api
    listKind: DevClusterList
    plural: devclusters
    singular: devcluster
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.labels.cluster\.x-k8s\.io/cluster-name
          name: Cluster
          type: string
        - jsonPath: .status.initialization.provisioned
          name: Provisioned
          type: string
        - jsonPath: .spec.controlPlaneEndpoint.host
          name: Endpoint
          priority: 1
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
                backend:
                  description: Backend that runs the cluster.
                  properties:
                    docker:
                      description: The cluster runs in containers of Docker or Podman.
                      properties:
                        failureDomains:
                          description: Failure domains across which Machines are spread. All containers run on one engine.
                          items:
                            properties:
                              attributes:
                                additionalProperties:
                                  type: string
                                description: Further attributes that the infrastructure provider sets.
                                type: object
                              controlPlane:
                                description: Whether control plane Machines may run there.
                                type: boolean
                              name:
                                description: Name of the failure domain.
                                maxLength: 256
                                minLength: 1
                                type: string
                            required:
                              - name
                            type: object
                          maxItems: 100
                          minItems: 1
                          type: array
                          x-kubernetes-list-map-keys:
                            - name
                          x-kubernetes-list-type: map
                        loadBalancer:
                          description: The load balancer in front of the API servers.
                          properties:
                            customHAProxyConfigTemplateRef:
                              description: ConfigMap with a template of HAProxy's configuration; not supported.
                              properties:
                                name:
                                  description: Name of the ConfigMap.
                                  type: string
                              type: object
                            imageRepository:
                              description: Repository of the haproxy image. Defaults to kindest.
                              type: string
                            imageTag:
                              description: Tag of the haproxy image.
                              type: string
                          type: object
                      type: object
                    inMemory:
                      description: The cluster is simulated in memory; not supported.
                      type: object
                  type: object
                controlPlaneEndpoint:
                  description: Address of the API server; set by the provider when absent.
                  minProperties: 1
                  properties:
                    host:
                      description: Host name or address of the API server.
                      maxLength: 512
                      minLength: 1
                      type: string
                    port:
                      description: Port of the API server.
                      format: int32
                      maximum: 65535.0
                      minimum: 1.0
                      type: integer
                  type: object
              required:
                - backend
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
                  type: array
                  x-kubernetes-list-map-keys:
                    - type
                  x-kubernetes-list-type: map
                failureDomains:
                  description: "Failure domains, as the spec declares them."
                  items:
                    properties:
                      attributes:
                        additionalProperties:
                          type: string
                        description: Further attributes that the infrastructure provider sets.
                        type: object
                      controlPlane:
                        description: Whether control plane Machines may run there.
                        type: boolean
                      name:
                        description: Name of the failure domain.
                        maxLength: 256
                        minLength: 1
                        type: string
                    required:
                      - name
                    type: object
                  type: array
                  x-kubernetes-list-map-keys:
                    - name
                  x-kubernetes-list-type: map
                initialization:
                  description: "Progress of the initial provisioning. Once true, a field stays true."
                  properties:
                    provisioned:
                      description: The cluster's infrastructure has been provisioned; stays true.
                      type: boolean
                  type: object
                publishedEndpoint:
                  description: The load balancer's port on the engine's host; set if the services cannot reach the endpoint.
                  minProperties: 1
                  properties:
                    host:
                      description: Host name or address of the API server.
                      maxLength: 512
                      minLength: 1
                      type: string
                    port:
                      description: Port of the API server.
                      format: int32
                      maximum: 65535.0
                      minimum: 1.0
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
