apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta1
    clusterctl.cluster.x-k8s.io/move-hierarchy: ""
  name: azureclusteridentities.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AzureClusterIdentity
    categories:
      - cluster-api
    listKind: AzureClusterIdentityList
    plural: azureclusteridentities
    singular: azureclusteridentity
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.type
          name: Type
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1beta1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                allowedNamespaces:
                  description: "Namespaces that may use the identity: none when absent, all when empty."
                  nullable: true
                  properties:
                    list:
                      description: Names of namespaces.
                      items:
                        type: string
                      nullable: true
                      type: array
                    selector:
                      description: Namespaces by label.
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
                  type: object
                certPath:
                  description: "File with the certificate and its key as PEM, in the provider's file system."
                  type: string
                clientID:
                  description: Client ID of the service principal or identity.
                  type: string
                clientSecret:
                  description: "Secret with the password under the key clientSecret. For a certificate, that key contains the certificate and its private key as PEM."
                  properties:
                    name:
                      description: Name of the Secret.
                      type: string
                    namespace:
                      description: Namespace of the Secret.
                      type: string
                  type: object
                resourceID:
                  description: "Deprecated: Azure resource ID of the user-assigned identity."
                  type: string
                tenantID:
                  description: Azure tenant.
                  type: string
                type:
                  description: Kind of credentials.
                  enum:
                    - ServicePrincipal
                    - UserAssignedMSI
                    - ManualServicePrincipal
                    - ServicePrincipalCertificate
                    - WorkloadIdentity
                    - UserAssignedIdentityCredential
                  type: string
                userAssignedIdentityCredentialsCloudType:
                  description: Azure cloud of these credentials.
                  enum:
                    - public
                    - china
                    - usgovernment
                  type: string
                userAssignedIdentityCredentialsPath:
                  description: File with the credentials of type UserAssignedIdentityCredential.
                  type: string
              required:
                - tenantID
                - type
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
