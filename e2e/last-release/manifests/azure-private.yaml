# clusterctl generate cluster azure-private -n azure-private -i azure --worker-machine-count 1 --flavor private --env examples/azure.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: azure-private
  namespace: azure-private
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
    name: azure-private
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: azure-private-control-plane
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureCluster
metadata:
  name: azure-private
  namespace: azure-private
spec:
  location: eastus2
  subscriptionID: "00000000-0000-0000-0000-000000000001"
  resourceGroup: azure-private
  identityRef:
    kind: AzureClusterIdentity
    name: azure-private
  networkSpec:
    apiServerLB:
      type: Internal
    controlPlaneOutboundLB:
      frontendIPsCount: 1
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureClusterIdentity
metadata:
  name: azure-private
  namespace: azure-private
spec:
  type: WorkloadIdentity
  tenantID: "00000000-0000-0000-0000-000000000002"
  clientID: "00000000-0000-0000-0000-000000000003"
  allowedNamespaces:
    list:
    - azure-private
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: azure-private-control-plane
  namespace: azure-private
spec:
  replicas: 1
  version: v1.35.7
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AzureMachineTemplate
        name: azure-private-control-plane
  kubeadmConfigSpec:
    preKubeadmCommands:
    - if test -f /run/kubeadm/kubeadm.yaml; then echo "127.0.0.1 apiserver.azure-private.capz.io" >> /etc/hosts; fi
    postKubeadmCommands:
    - if test -f /run/kubeadm/kubeadm-join-config.yaml; then echo "127.0.0.1 apiserver.azure-private.capz.io" >> /etc/hosts; fi
    initConfiguration:
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ ds.meta_data.local_hostname }}'
        kubeletExtraArgs:
        - name: provider-id
          value: azure:///subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/azure-private/providers/Microsoft.Compute/virtualMachines/{{ ds.meta_data.local_hostname }}
    joinConfiguration:
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ ds.meta_data.local_hostname }}'
        kubeletExtraArgs:
        - name: provider-id
          value: azure:///subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/azure-private/providers/Microsoft.Compute/virtualMachines/{{ ds.meta_data.local_hostname }}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata:
  name: azure-private-control-plane
  namespace: azure-private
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
  name: azure-private-md-0
  namespace: azure-private
spec:
  clusterName: azure-private
  replicas: 1
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: azure-private
      cluster.x-k8s.io/deployment-name: azure-private-md-0
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: azure-private
        cluster.x-k8s.io/deployment-name: azure-private-md-0
    spec:
      clusterName: azure-private
      version: v1.35.7
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: azure-private-md-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AzureMachineTemplate
        name: azure-private-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata:
  name: azure-private-md-0
  namespace: azure-private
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
  name: azure-private-md-0
  namespace: azure-private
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
            value: azure:///subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/azure-private/providers/Microsoft.Compute/virtualMachines/{{ ds.meta_data.local_hostname }}
