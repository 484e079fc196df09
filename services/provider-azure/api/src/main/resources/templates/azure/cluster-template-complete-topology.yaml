# A ClusterClass for Azure with the machines and add-ons of the flavor complete, and one Cluster.
# clusterctl appends the chart that NETWORK_PLUGIN names.
#define provider azure
#define kind Azure
#define api infrastructure.cluster.x-k8s.io/v1beta1
#define machine-template {{ .builtin.controlPlane.machineTemplate.infrastructureRef.name }}
#define default-size @{azure.size}
#default AZURE_CONTROL_PLANE_MACHINE_TYPE @{azure.size}
#default AZURE_NODE_MACHINE_TYPE @{azure.size}
#include common/class.yaml cluster
    - name: controlPlaneIdentity
      value: "${AZURE_CONTROL_PLANE_IDENTITY}"
---
#include @{complete} secret
---
#include @{complete} identity
#include common/class.yaml class
  variables:
  #include @{topology} variables
  - name: controlPlaneIdentity
    required: true
    schema:
      openAPIV3Schema:
        description: Resource ID of the managed identity that the add-ons use.
        type: string
        minLength: 1
  patches:
  #include common/class.yaml patches
  - name: addOnCredentials
    definitions:
    - selector:
        apiVersion: @{api}
        kind: AzureMachineTemplate
        matchResources: {controlPlane: true}
      jsonPatches:
      - op: add
        path: /spec/template/spec/identity
        value: UserAssigned
      - op: add
        path: /spec/template/spec/userAssignedIdentities
        valueFrom:
          template: |
            - providerID: {{ print "azure://" .controlPlaneIdentity | quote }}
    - selector:
        apiVersion: controlplane.cluster.x-k8s.io/v1beta2
        kind: KubeadmControlPlaneTemplate
        matchResources: {controlPlane: true}
      jsonPatches:
      - op: add
        path: /spec/template/spec/kubeadmConfigSpec/files
        valueFrom:
          template: |
            #include @{complete} files
---
apiVersion: @{api}
kind: AzureClusterTemplate
metadata:
  name: "@{owner}"
spec:
  template:
    spec:
      #include @{topology} cluster
---
apiVersion: @{api}
kind: AzureMachineTemplate
metadata:
  name: "@{owner}"
spec:
  template:
    spec:
      #include @{topology} machine
#include common/class.yaml kubeadm
#include @{complete} add-ons
