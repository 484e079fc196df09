apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta2: v1beta2
  name: extensionconfigs.runtime.cluster.x-k8s.io
spec:
  group: runtime.cluster.x-k8s.io
  names:
    kind: ExtensionConfig
    categories:
      - cluster-api
    listKind: ExtensionConfigList
    plural: extensionconfigs
    shortNames:
      - ext
    singular: extensionconfig
  scope: Cluster
  versions:
    - additionalPrinterColumns:
        - jsonPath: ".status.conditions[?(@.type==\"Paused\")].status"
          name: Paused
          priority: 10
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Discovered\")].status"
          name: Discovered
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
                clientConfig:
                  description: How the extension is reached.
                  minProperties: 1
                  properties:
                    caBundle:
                      description: "CA certificates that verify the extension, as base64-encoded PEM. Defaults to the Java trust store."
                      format: byte
                      maxLength: 51200
                      minLength: 1
                      type: string
                    service:
                      description: The extension's Service in the host cluster. Mutually exclusive with url.
                      properties:
                        name:
                          description: Name of the Service.
                          maxLength: 63
                          minLength: 1
                          type: string
                        namespace:
                          description: Namespace of the Service.
                          maxLength: 63
                          minLength: 1
                          type: string
                        path:
                          description: Path prefix of every call.
                          maxLength: 512
                          minLength: 1
                          type: string
                        port:
                          description: Port of the Service. Default 443.
                          format: int32
                          type: integer
                      required:
                        - name
                        - namespace
                      type: object
                    url:
                      description: "URL of the extension, beginning with https://. Mutually exclusive with service."
                      maxLength: 512
                      minLength: 1
                      type: string
                  type: object
                namespaceSelector:
                  description: Selects the namespaces whose Clusters and ClusterClasses the extension serves. Default all.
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
                settings:
                  additionalProperties:
                    type: string
                  description: Values that every call passes to the extension.
                  type: object
              required:
                - clientConfig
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
                handlers:
                  description: The handlers that the last successful discovery listed.
                  items:
                    properties:
                      failurePolicy:
                        description: "With Ignore, a call that gets no response is ignored. A Failure response is never ignored."
                        enum:
                          - Ignore
                          - Fail
                        type: string
                      name:
                        description: "Name of the handler, as HANDLER.EXTENSIONCONFIG."
                        maxLength: 512
                        minLength: 1
                        type: string
                      requestHook:
                        description: The hook that the handler implements.
                        properties:
                          apiVersion:
                            description: Group and version of the hook.
                            maxLength: 512
                            minLength: 1
                            type: string
                          hook:
                            description: Name of the hook.
                            maxLength: 256
                            minLength: 1
                            type: string
                        required:
                          - apiVersion
                          - hook
                        type: object
                      timeoutSeconds:
                        description: "Timeout of a call, in seconds."
                        format: int32
                        minimum: 1.0
                        type: integer
                    required:
                      - name
                      - requestHook
                    type: object
                  maxItems: 512
                  type: array
                  x-kubernetes-list-map-keys:
                    - name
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
        status: {}
