# clusterctl generate cluster azure-aks -n azure-aks -i azure --worker-machine-count 1 --flavor aks --env examples/azure.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: azure-aks
  namespace: azure-aks
spec:
  clusterNetwork:
    pods:
      cidrBlocks:
      - 192.168.0.0/16
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: AzureASOManagedCluster
    name: azure-aks
  controlPlaneRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: AzureASOManagedControlPlane
    name: azure-aks
---
apiVersion: v1
kind: Secret
metadata:
  name: azure-aks-azure
  namespace: azure-aks
stringData:
  AZURE_SUBSCRIPTION_ID: "00000000-0000-0000-0000-000000000001"
  AZURE_TENANT_ID: "00000000-0000-0000-0000-000000000002"
  AZURE_CLIENT_ID: "00000000-0000-0000-0000-000000000003"
  AZURE_CLIENT_SECRET: simulated-password
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedControlPlane
metadata:
  name: azure-aks
  namespace: azure-aks
spec:
  version: v1.35.7
  resources:
  - apiVersion: containerservice.azure.com/v1api20240901
    kind: ManagedCluster
    metadata:
      name: azure-aks
      annotations:
        serviceoperator.azure.com/credential-from: azure-aks-azure
    spec:
      owner:
        name: azure-aks
      location: eastus2
      dnsPrefix: azure-aks
      identity:
        type: SystemAssigned
      networkProfile:
        networkPlugin: azure
        networkPluginMode: overlay
      autoUpgradeProfile:
        upgradeChannel: none
        nodeOSUpgradeChannel: None
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedCluster
metadata:
  name: azure-aks
  namespace: azure-aks
spec:
  resources:
  - apiVersion: resources.azure.com/v1api20200601
    kind: ResourceGroup
    metadata:
      name: azure-aks
      annotations:
        serviceoperator.azure.com/credential-from: azure-aks-azure
    spec:
      azureName: azure-aks
      location: eastus2
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: azure-aks-system
  namespace: azure-aks
spec:
  clusterName: azure-aks
  replicas: 1
  template:
    spec:
      clusterName: azure-aks
      version: v1.35.7
      bootstrap:
        dataSecretName: ''
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AzureASOManagedMachinePool
        name: azure-aks-system
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedMachinePool
metadata:
  name: azure-aks-system
  namespace: azure-aks
spec:
  resources:
  - apiVersion: containerservice.azure.com/v1api20240901
    kind: ManagedClustersAgentPool
    metadata:
      name: azure-aks-system
      annotations:
        serviceoperator.azure.com/credential-from: azure-aks-azure
    spec:
      owner:
        name: azure-aks
      azureName: system
      mode: System
      type: VirtualMachineScaleSets
      vmSize: Standard_D2s_v5
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: azure-aks-user
  namespace: azure-aks
spec:
  clusterName: azure-aks
  replicas: 1
  template:
    spec:
      clusterName: azure-aks
      version: v1.35.7
      bootstrap:
        dataSecretName: ''
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AzureASOManagedMachinePool
        name: azure-aks-user
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedMachinePool
metadata:
  name: azure-aks-user
  namespace: azure-aks
spec:
  resources:
  - apiVersion: containerservice.azure.com/v1api20240901
    kind: ManagedClustersAgentPool
    metadata:
      name: azure-aks-user
      annotations:
        serviceoperator.azure.com/credential-from: azure-aks-azure
    spec:
      owner:
        name: azure-aks
      azureName: user
      mode: User
      type: VirtualMachineScaleSets
      vmSize: Standard_D2s_v5
