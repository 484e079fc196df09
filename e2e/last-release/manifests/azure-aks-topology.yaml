# clusterctl generate cluster azure-aks-topology -n azure-aks-topology -i azure --worker-machine-count 1 --flavor aks-topology --env examples/azure.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: azure-aks-topology
  namespace: azure-aks-topology
spec:
  clusterNetwork:
    pods:
      cidrBlocks:
      - 192.168.0.0/16
  topology:
    classRef:
      name: azure-aks
    version: v1.35.7
    workers:
      machinePools:
      - class: system
        name: system
        replicas: 1
      - class: user
        name: user
        replicas: 1
    variables:
    - name: location
      value: eastus2
    - name: resourceGroup
      value: azure-aks-topology
    - name: vmSize
      value: Standard_D2s_v5
---
apiVersion: v1
kind: Secret
metadata:
  name: azure-aks-topology-azure
  namespace: azure-aks-topology
stringData:
  AZURE_SUBSCRIPTION_ID: "00000000-0000-0000-0000-000000000001"
  AZURE_TENANT_ID: "00000000-0000-0000-0000-000000000002"
  AZURE_CLIENT_ID: "00000000-0000-0000-0000-000000000003"
  AZURE_CLIENT_SECRET: simulated-password
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: azure-aks
  namespace: azure-aks-topology
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: AzureASOManagedClusterTemplate
      name: azure-aks
  controlPlane:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: AzureASOManagedControlPlaneTemplate
      name: azure-aks
  workers:
    machinePools:
    - class: system
      bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
          kind: KubeadmConfigTemplate
          name: azure-aks
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
          kind: AzureASOManagedMachinePoolTemplate
          name: azure-aks
    - class: user
      bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
          kind: KubeadmConfigTemplate
          name: azure-aks
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
          kind: AzureASOManagedMachinePoolTemplate
          name: azure-aks
  variables:
  - name: location
    required: true
    schema:
      openAPIV3Schema:
        type: string
        pattern: ^[-A-Za-z0-9_.()]+$
  - name: resourceGroup
    required: true
    schema:
      openAPIV3Schema:
        type: string
        pattern: ^[-A-Za-z0-9_.()]+$
  - name: vmSize
    required: true
    schema:
      openAPIV3Schema:
        type: string
        pattern: ^[-A-Za-z0-9_.()]+$
  patches:
  - name: resources
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureASOManagedClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/resources
        valueFrom:
          template: |
            - apiVersion: resources.azure.com/v1api20200601
              kind: ResourceGroup
              metadata:
                name: "{{ .builtin.cluster.name }}"
                annotations:
                  serviceoperator.azure.com/credential-from: "{{ .builtin.cluster.name }}-azure"
              spec:
                azureName: "{{ .resourceGroup }}"
                location: "{{ .location }}"
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureASOManagedControlPlaneTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/resources
        valueFrom:
          template: |
            - apiVersion: containerservice.azure.com/v1api20240901
              kind: ManagedCluster
              metadata:
                name: "{{ .builtin.cluster.name }}"
                annotations:
                  serviceoperator.azure.com/credential-from: "{{ .builtin.cluster.name }}-azure"
              spec:
                owner: {name: "{{ .builtin.cluster.name }}"}
                location: "{{ .location }}"
                dnsPrefix: "{{ .builtin.cluster.name }}"
                identity: {type: SystemAssigned}
                networkProfile: {networkPlugin: azure, networkPluginMode: overlay}
                autoUpgradeProfile: {upgradeChannel: none, nodeOSUpgradeChannel: None}
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureASOManagedMachinePoolTemplate
        matchResources:
          machinePoolClass:
            names:
            - system
            - user
      jsonPatches:
      - op: add
        path: /spec/template/spec/resources
        valueFrom:
          template: |
            - apiVersion: containerservice.azure.com/v1api20240901
              kind: ManagedClustersAgentPool
              metadata:
                name: "{{ .builtin.cluster.name }}-{{ .builtin.machinePool.topologyName }}"
                annotations:
                  serviceoperator.azure.com/credential-from: "{{ .builtin.cluster.name }}-azure"
              spec:
                owner: {name: "{{ .builtin.cluster.name }}"}
                azureName: "{{ .builtin.machinePool.topologyName }}"
                mode: {{ if eq .builtin.machinePool.class "system" }}System{{ else }}User{{ end }}
                type: VirtualMachineScaleSets
                vmSize: "{{ .vmSize }}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedClusterTemplate
metadata:
  name: azure-aks
  namespace: azure-aks-topology
spec:
  template:
    spec: {}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedControlPlaneTemplate
metadata:
  name: azure-aks
  namespace: azure-aks-topology
spec:
  template:
    spec: {}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedMachinePoolTemplate
metadata:
  name: azure-aks
  namespace: azure-aks-topology
spec:
  template:
    spec: {}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: azure-aks
  namespace: azure-aks-topology
spec:
  template:
    spec:
      format: cloud-config
