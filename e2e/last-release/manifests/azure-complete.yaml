# clusterctl generate cluster azure-complete -n azure-complete -i azure --worker-machine-count 1 --flavor complete --env examples/azure.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: azure-complete
  namespace: azure-complete
  labels:
    cluster.x-k8s.io/cluster-name: azure-complete
    addons.clusterapi.io/network: cilium
spec:
  clusterNetwork:
    pods:
      cidrBlocks:
      - 192.168.0.0/16
    services:
      cidrBlocks:
      - 172.20.0.0/16
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: AzureCluster
    name: azure-complete
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: azure-complete-control-plane
---
apiVersion: v1
kind: Secret
metadata:
  name: azure-complete-identity
  namespace: azure-complete
stringData:
  clientSecret: simulated-password
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureCluster
metadata:
  name: azure-complete
  namespace: azure-complete
spec:
  location: eastus2
  subscriptionID: "00000000-0000-0000-0000-000000000001"
  resourceGroup: azure-complete
  identityRef:
    kind: AzureClusterIdentity
    name: azure-complete
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureClusterIdentity
metadata:
  name: azure-complete
  namespace: azure-complete
spec:
  type: ServicePrincipal
  clientSecret:
    name: azure-complete-identity
    namespace: azure-complete
  tenantID: "00000000-0000-0000-0000-000000000002"
  clientID: "00000000-0000-0000-0000-000000000003"
  allowedNamespaces:
    list:
    - azure-complete
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: azure-complete-control-plane
  namespace: azure-complete
spec:
  replicas: 1
  version: v1.35.7
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AzureMachineTemplate
        name: azure-complete-control-plane
  kubeadmConfigSpec:
    files:
    - path: /etc/kubernetes/azure.json
      owner: root:root
      permissions: "0644"
      contentFrom:
        secret:
          name: azure-complete-control-plane-azure-json
          key: control-plane-azure.json
    clusterConfiguration:
      controllerManager:
        extraArgs:
        - name: cloud-provider
          value: external
    initConfiguration:
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ ds.meta_data.local_hostname }}'
        kubeletExtraArgs:
        - name: cloud-provider
          value: external
    joinConfiguration:
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ ds.meta_data.local_hostname }}'
        kubeletExtraArgs:
        - name: cloud-provider
          value: external
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata:
  name: azure-complete-control-plane
  namespace: azure-complete
spec:
  template:
    spec:
      vmSize: Standard_D2s_v5
      sshPublicKey: ''
      identity: UserAssigned
      userAssignedIdentities:
      - providerID: azure:///subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/capz-ci/providers/Microsoft.ManagedIdentity/userAssignedIdentities/cloud-provider-user-identity
      osDisk:
        osType: Linux
        diskSizeGB: 128
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: azure-complete-md-0
  namespace: azure-complete
spec:
  clusterName: azure-complete
  replicas: 1
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: azure-complete
      cluster.x-k8s.io/deployment-name: azure-complete-md-0
  template:
    metadata:
      annotations:
        machines.clusterapi.io/spread: ''
      labels:
        cluster.x-k8s.io/cluster-name: azure-complete
        cluster.x-k8s.io/deployment-name: azure-complete-md-0
    spec:
      clusterName: azure-complete
      version: v1.35.7
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: azure-complete-md-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AzureMachineTemplate
        name: azure-complete-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata:
  name: azure-complete-md-0
  namespace: azure-complete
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
  name: azure-complete-md-0
  namespace: azure-complete
spec:
  template:
    spec:
      joinConfiguration:
        timeouts:
          kubernetesAPICallSeconds: 300
        nodeRegistration:
          name: '{{ ds.meta_data.local_hostname }}'
          kubeletExtraArgs:
          - name: cloud-provider
            value: external
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  name: azure-complete-md-0
  namespace: azure-complete
spec:
  clusterName: azure-complete
  selector:
    matchLabels:
      cluster.x-k8s.io/deployment-name: azure-complete-md-0
  checks:
    nodeStartupTimeoutSeconds: 1200
    unhealthyNodeConditions:
    - type: Ready
      status: Unknown
      timeoutSeconds: 600
    - type: Ready
      status: 'False'
      timeoutSeconds: 1200
  remediation:
    triggerIf:
      unhealthyLessThanOrEqualTo: 2
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata:
  name: azure-complete-cloud
  namespace: azure-complete
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: azure-complete
  repoURL: https://raw.githubusercontent.com/kubernetes-sigs/cloud-provider-azure/master/helm/repo
  chartName: cloud-provider-azure
  version: "1.36.0"
  releaseName: cloud-provider-azure
  namespace: kube-system
  options:
    wait: true
  valuesTemplate: |
    {{- $minor := (semver .ControlPlane.spec.version).Minor }}
    {{- $tag := get (dict "25" "v1.25.24" "26" "v1.26.22" "27" "v1.27.21" "28" "v1.28.14" "29" "v1.29.15" "30" "v1.30.15" "31" "v1.31.12" "32" "v1.32.17" "33" "v1.33.12" "34" "v1.34.9" "35" "v1.35.4" "36" "v1.36.0" "37" "v1.37.0") ($minor | max 25 | min 37 | toString) }}
    infra:
      clusterName: "{{ .Cluster.metadata.name }}"
    cloudNodeManager:
      imageTag: {{ $tag }}
    cloudControllerManager:
      imageTag: {{ $tag }}
      clusterCIDR: "{{ join "," .Cluster.spec.clusterNetwork.pods.cidrBlocks }}"
      allocateNodeCidrs: "false"
      configureCloudRoutes: "false"
      # A new Pod needs the old Pod's port on the host.
      updateStrategy: {type: Recreate}
      tolerations:
      - {key: node-role.kubernetes.io/control-plane, operator: Exists}
      - {key: node.cloudprovider.kubernetes.io/uninitialized, operator: Exists}
      - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoSchedule}
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata:
  name: azure-complete-storage
  namespace: azure-complete
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: azure-complete
  repoURL: https://raw.githubusercontent.com/kubernetes-sigs/azuredisk-csi-driver/master/charts
  chartName: azuredisk-csi-driver
  version: "1.34.5"
  releaseName: azuredisk-csi-driver
  namespace: kube-system
  options:
    wait: true
  valuesTemplate: |
    # Only the control plane has azure.json and an identity.
    controller: {runOnControlPlane: true, replicas: 1}
    linux:
      getNodeInfoFromLabels: true
      # The driver registers the zone once, so it must wait until cloud-node-manager has set the label.
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchExpressions:
            - {key: topology.kubernetes.io/zone, operator: Exists}
            - {key: type, operator: NotIn, values: [virtual-kubelet]}
    windows: {enabled: false}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: azure-complete-storage-class
  namespace: azure-complete
data:
  class.yaml: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: standard
      annotations: {storageclass.kubernetes.io/is-default-class: "true"}
    provisioner: disk.csi.azure.com
    volumeBindingMode: WaitForFirstConsumer
    allowVolumeExpansion: true
    parameters: {skuName: StandardSSD_LRS}
---
apiVersion: addons.cluster.x-k8s.io/v1beta2
kind: ClusterResourceSet
metadata:
  name: azure-complete-storage-class
  namespace: azure-complete
spec:
  clusterSelector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: azure-complete
  resources:
  - kind: ConfigMap
    name: azure-complete-storage-class
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata:
  name: azure-complete-network
  namespace: azure-complete
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: azure-complete
  repoURL: https://helm.cilium.io
  chartName: cilium
  version: "1.20.0"
  releaseName: cilium
  namespace: kube-system
  options:
    wait: true
  valuesTemplate: |
    ipam: {mode: kubernetes}
    routingMode: tunnel
    tunnelProtocol: vxlan
    # A second replica would need a second Node.
    operator: {replicas: 1}
    # Nobody would renew Hubble's certificates.
    hubble: {enabled: false}
