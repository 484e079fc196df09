apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta2
  name: awsfargateprofiles.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AWSFargateProfile
    categories:
      - cluster-api
    listKind: AWSFargateProfileList
    plural: awsfargateprofiles
    shortNames:
      - awsfp
    singular: awsfargateprofile
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .status.ready
          name: Ready
          type: string
        - jsonPath: .spec.profileName
          name: ProfileName
          type: string
      name: v1beta2
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                additionalTags:
                  additionalProperties:
                    type: string
                  description: "Tags of the profile, in addition to those of the control plane."
                  type: object
                clusterName:
                  description: Name of the Cluster.
                  maxLength: 63
                  minLength: 1
                  type: string
                profileName:
                  description: "Name in EKS. Default: the namespace and the name, joined by _."
                  maxLength: 100
                  type: string
                roleName:
                  description: "Name of the existing IAM Pod execution role. Default: eks-fargate.cluster-api-provider-aws.sigs.k8s.io."
                  type: string
                selectors:
                  description: A Pod that matches any of these selectors runs on Fargate.
                  items:
                    properties:
                      labels:
                        additionalProperties:
                          type: string
                        description: Labels that the Pod must have.
                        type: object
                      namespace:
                        description: Namespace of the Pod; may contain * and ?.
                        type: string
                    type: object
                  maxItems: 5
                  type: array
                subnetIDs:
                  description: "Private subnets for the Pods. Default: all private subnets of the cluster."
                  items:
                    type: string
                  maxItems: 100
                  type: array
              required:
                - clusterName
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
                ready:
                  description: The profile is active.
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
