apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1beta2
  name: devclustertemplates.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: DevClusterTemplate
    categories:
      - cluster-api
    listKind: DevClusterTemplateList
    plural: devclustertemplates
    singular: devclustertemplate
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1beta2
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                template:
                  description: The objects created from this template.
                  properties:
                    metadata:
                      description: Labels and annotations of the objects created from this template.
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
                      description: Spec of the DevClusters.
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
                  required:
                    - spec
                  type: object
              required:
                - template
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
