# clusterctl generate cluster azure-default -n azure-default -i azure --worker-machine-count 1 --env examples/azure.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: azure-default
  namespace: azure-default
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
    name: azure-default
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: azure-default-control-plane
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureCluster
metadata:
  name: azure-default
  namespace: azure-default
spec:
  location: eastus2
  subscriptionID: "00000000-0000-0000-0000-000000000001"
  resourceGroup: azure-default
  identityRef:
    kind: AzureClusterIdentity
    name: azure-default
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureClusterIdentity
metadata:
  name: azure-default
  namespace: azure-default
spec:
  type: WorkloadIdentity
  tenantID: "00000000-0000-0000-0000-000000000002"
  clientID: "00000000-0000-0000-0000-000000000003"
  allowedNamespaces:
    list:
    - azure-default
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: azure-default-control-plane
  namespace: azure-default
spec:
  replicas: 1
  version: v1.35.7
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AzureMachineTemplate
        name: azure-default-control-plane
  kubeadmConfigSpec:
    initConfiguration:
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ ds.meta_data.local_hostname }}'
        kubeletExtraArgs:
        - name: provider-id
          value: azure:///subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/azure-default/providers/Microsoft.Compute/virtualMachines/{{ ds.meta_data.local_hostname }}
    joinConfiguration:
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ ds.meta_data.local_hostname }}'
        kubeletExtraArgs:
        - name: provider-id
          value: azure:///subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/azure-default/providers/Microsoft.Compute/virtualMachines/{{ ds.meta_data.local_hostname }}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata:
  name: azure-default-control-plane
  namespace: azure-default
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
kind: MachineDeployment
metadata:
  name: azure-default-md-0
  namespace: azure-default
spec:
  clusterName: azure-default
  replicas: 1
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: azure-default
      cluster.x-k8s.io/deployment-name: azure-default-md-0
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: azure-default
        cluster.x-k8s.io/deployment-name: azure-default-md-0
    spec:
      clusterName: azure-default
      version: v1.35.7
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: azure-default-md-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AzureMachineTemplate
        name: azure-default-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata:
  name: azure-default-md-0
  namespace: azure-default
spec:
  template:
    spec:
      vmSize: Standard_D2s_v5
      sshPublicKey: ''
      osDisk:
        osType: Linux
        diskSizeGB: 128
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: azure-default-md-0
  namespace: azure-default
spec:
  template:
    spec:
      joinConfiguration:
        timeouts:
          kubernetesAPICallSeconds: 300
        nodeRegistration:
          name: '{{ ds.meta_data.local_hostname }}'
          kubeletExtraArgs:
          - name: provider-id
            value: azure:///subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/azure-default/providers/Microsoft.Compute/virtualMachines/{{ ds.meta_data.local_hostname }}
