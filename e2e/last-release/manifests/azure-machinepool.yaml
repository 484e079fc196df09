# clusterctl generate cluster azure-machinepool -n azure-machinepool -i azure --worker-machine-count 1 --flavor machinepool --env examples/azure.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: azure-machinepool
  namespace: azure-machinepool
spec:
  clusterNetwork:
    pods:
      cidrBlocks:
      - 192.168.0.0/16
    services:
      cidrBlocks:
      - 10.96.0.0/12
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: AzureCluster
    name: azure-machinepool
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: azure-machinepool-control-plane
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureCluster
metadata:
  name: azure-machinepool
  namespace: azure-machinepool
spec:
  location: eastus2
  subscriptionID: "00000000-0000-0000-0000-000000000001"
  resourceGroup: azure-machinepool
  identityRef:
    kind: AzureClusterIdentity
    name: azure-machinepool
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureClusterIdentity
metadata:
  name: azure-machinepool
  namespace: azure-machinepool
spec:
  type: WorkloadIdentity
  tenantID: "00000000-0000-0000-0000-000000000002"
  clientID: "00000000-0000-0000-0000-000000000003"
  allowedNamespaces:
    list:
    - azure-machinepool
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: azure-machinepool-control-plane
  namespace: azure-machinepool
spec:
  replicas: 1
  version: v1.35.7
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AzureMachineTemplate
        name: azure-machinepool-control-plane
  kubeadmConfigSpec:
    initConfiguration:
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ ds.meta_data.local_hostname }}'
        kubeletExtraArgs:
        - name: provider-id
          value: azure:///subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/azure-machinepool/providers/Microsoft.Compute/virtualMachines/{{ ds.meta_data.local_hostname }}
    joinConfiguration:
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ ds.meta_data.local_hostname }}'
        kubeletExtraArgs:
        - name: provider-id
          value: azure:///subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/azure-machinepool/providers/Microsoft.Compute/virtualMachines/{{ ds.meta_data.local_hostname }}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata:
  name: azure-machinepool-control-plane
  namespace: azure-machinepool
spec:
  template:
    spec:
      vmSize: Standard_D2s_v5
      sshPublicKey: ''
      osDisk:
        osType: Linux
        diskSizeGB: 128
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: azure-machinepool-mp-0
  namespace: azure-machinepool
spec:
  clusterName: azure-machinepool
  replicas: 1
  template:
    spec:
      clusterName: azure-machinepool
      version: v1.35.7
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfig
          name: azure-machinepool-mp-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AzureMachinePool
        name: azure-machinepool-mp-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachinePool
metadata:
  name: azure-machinepool-mp-0
  namespace: azure-machinepool
spec:
  location: eastus2
  template:
    vmSize: Standard_D2s_v5
    sshPublicKey: ''
    osDisk:
      osType: Linux
      diskSizeGB: 128
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfig
metadata:
  name: azure-machinepool-mp-0
  namespace: azure-machinepool
spec:
  joinConfiguration:
    timeouts:
      kubernetesAPICallSeconds: 300
    nodeRegistration:
      name: '{{ ds.meta_data.local_hostname }}'
      kubeletExtraArgs:
      - name: provider-id
        value: azure://{{ ds.meta_data.imds.compute.resourceId }}
