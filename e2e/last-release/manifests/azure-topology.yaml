# clusterctl generate cluster azure-topology -n azure-topology -i azure --worker-machine-count 1 --flavor topology --env examples/azure.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: azure-topology
  namespace: azure-topology
spec:
  clusterNetwork:
    pods:
      cidrBlocks:
      - 192.168.0.0/16
    services:
      cidrBlocks:
      - 10.96.0.0/12
  topology:
    classRef:
      name: azure-kubeadm
    version: v1.35.7
    controlPlane:
      replicas: 1
      variables:
        overrides:
        - name: vmSize
          value: Standard_D2s_v5
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: 1
    variables:
    - name: location
      value: eastus2
    - name: subscriptionID
      value: "00000000-0000-0000-0000-000000000001"
    - name: resourceGroup
      value: azure-topology
    - name: identity
      value: azure-topology
    - name: vmSize
      value: Standard_D2s_v5
    - name: sshPublicKey
      value: ''
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureClusterIdentity
metadata:
  name: azure-topology
  namespace: azure-topology
spec:
  type: WorkloadIdentity
  tenantID: "00000000-0000-0000-0000-000000000002"
  clientID: "00000000-0000-0000-0000-000000000003"
  allowedNamespaces:
    list:
    - azure-topology
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: azure-kubeadm
  namespace: azure-topology
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: AzureClusterTemplate
      name: azure-kubeadm
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlaneTemplate
      name: azure-kubeadm
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureMachineTemplate
        name: azure-kubeadm
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
          kind: KubeadmConfigTemplate
          name: azure-kubeadm
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
          kind: AzureMachineTemplate
          name: azure-kubeadm
      healthCheck:
        checks:
          nodeStartupTimeoutSeconds: 1200
          unhealthyNodeConditions:
          - type: Ready
            status: Unknown
            timeoutSeconds: 600
        remediation:
          triggerIf:
            unhealthyLessThanOrEqualTo: 40%
  variables:
  - name: location
    required: true
    schema:
      openAPIV3Schema:
        description: Region of the cluster.
        type: string
        minLength: 1
  - name: subscriptionID
    required: true
    schema:
      openAPIV3Schema:
        description: Subscription of the cluster.
        type: string
        minLength: 1
  - name: resourceGroup
    required: true
    schema:
      openAPIV3Schema:
        description: Resource group of the cluster.
        type: string
        minLength: 1
  - name: identity
    required: true
    schema:
      openAPIV3Schema:
        description: Name of the AzureClusterIdentity.
        type: string
        minLength: 1
  - name: vmSize
    required: true
    schema:
      openAPIV3Schema:
        description: Size of the virtual machines.
        type: string
        default: Standard_D2s_v3
  - name: sshPublicKey
    required: true
    schema:
      openAPIV3Schema:
        description: Public SSH key in base64; empty for none.
        type: string
        default: ''
  patches:
  - name: cluster
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/location
        valueFrom:
          variable: location
      - op: add
        path: /spec/template/spec/subscriptionID
        valueFrom:
          variable: subscriptionID
      - op: add
        path: /spec/template/spec/resourceGroup
        valueFrom:
          variable: resourceGroup
      - op: add
        path: /spec/template/spec/identityRef/name
        valueFrom:
          variable: identity
  - name: machines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureMachineTemplate
        matchResources:
          controlPlane: true
          machineDeploymentClass:
            names:
            - '*'
      jsonPatches:
      - op: add
        path: /spec/template/spec/vmSize
        valueFrom:
          variable: vmSize
      - op: add
        path: /spec/template/spec/sshPublicKey
        valueFrom:
          variable: sshPublicKey
  - name: providerID
    definitions:
    - selector:
        apiVersion: controlplane.cluster.x-k8s.io/v1beta2
        kind: KubeadmControlPlaneTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/kubeadmConfigSpec/initConfiguration/nodeRegistration/kubeletExtraArgs
        valueFrom:
          template: |
            - name: provider-id
              value: "azure:///subscriptions/{{ .subscriptionID }}/resourceGroups/{{ .resourceGroup }}/providers/Microsoft.Compute/virtualMachines/{{ `{{ ds.meta_data.local_hostname }}` }}"
      - op: add
        path: /spec/template/spec/kubeadmConfigSpec/joinConfiguration/nodeRegistration/kubeletExtraArgs
        valueFrom:
          template: |
            - name: provider-id
              value: "azure:///subscriptions/{{ .subscriptionID }}/resourceGroups/{{ .resourceGroup }}/providers/Microsoft.Compute/virtualMachines/{{ `{{ ds.meta_data.local_hostname }}` }}"
    - selector:
        apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
        kind: KubeadmConfigTemplate
        matchResources:
          machineDeploymentClass:
            names:
            - '*'
      jsonPatches:
      - op: add
        path: /spec/template/spec/joinConfiguration/nodeRegistration/kubeletExtraArgs
        valueFrom:
          template: |
            - name: provider-id
              value: "azure:///subscriptions/{{ .subscriptionID }}/resourceGroups/{{ .resourceGroup }}/providers/Microsoft.Compute/virtualMachines/{{ `{{ ds.meta_data.local_hostname }}` }}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureClusterTemplate
metadata:
  name: azure-kubeadm
  namespace: azure-topology
spec:
  template:
    spec:
      location: patched
      identityRef:
        kind: AzureClusterIdentity
        name: patched
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata:
  name: azure-kubeadm
  namespace: azure-topology
spec:
  template:
    spec:
      vmSize: patched
      osDisk:
        osType: Linux
        diskSizeGB: 128
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata:
  name: azure-kubeadm
  namespace: azure-topology
spec:
  template:
    spec:
      kubeadmConfigSpec:
        initConfiguration:
          timeouts:
            kubernetesAPICallSeconds: 300
          nodeRegistration:
            name: '{{ ds.meta_data.local_hostname }}'
        joinConfiguration:
          timeouts:
            kubernetesAPICallSeconds: 300
          nodeRegistration:
            name: '{{ ds.meta_data.local_hostname }}'
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: azure-kubeadm
  namespace: azure-topology
spec:
  template:
    spec:
      joinConfiguration:
        timeouts:
          kubernetesAPICallSeconds: 300
        nodeRegistration:
          name: '{{ ds.meta_data.local_hostname }}'
