apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta1
  name: azuremachinepoolmachines.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: AzureMachinePoolMachine
    categories:
      - cluster-api
    listKind: AzureMachinePoolMachineList
    plural: azuremachinepoolmachines
    shortNames:
      - ampm
    singular: azuremachinepoolmachine
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .status.version
          name: Version
          type: string
        - jsonPath: .status.ready
          name: Ready
          type: string
        - jsonPath: .status.provisioningState
          name: State
          type: string
        - jsonPath: .spec.providerID
          name: VMSS VM ID
          priority: 1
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
                instanceID:
                  description: ID of the instance in the scale set.
                  type: string
                providerID:
                  description: The providerID of the instance's Machine and Node.
                  type: string
              required:
                - providerID
              type: object
            status:
              properties:
                instanceName:
                  description: Hostname of the instance.
                  type: string
                latestModelApplied:
                  description: Whether the instance is up to date. Renewing the join token does not affect this.
                  type: boolean
                provisioningState:
                  description: Azure's provisioning state of the instance.
                  type: string
                ready:
                  description: Azure has provisioned the instance. Its Machine shows whether the Node is ready.
                  type: boolean
                version:
                  description: Kubernetes version that the instance was created with.
                  type: string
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
