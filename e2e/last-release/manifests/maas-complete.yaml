# clusterctl generate cluster maas-complete -n maas-complete -i maas --worker-machine-count 1 --flavor complete --env examples/maas.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: maas-complete
  namespace: maas-complete
  labels:
    cluster.x-k8s.io/cluster-name: maas-complete
    addons.clusterapi.io/network: cilium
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
    kind: MaasCluster
    name: maas-complete
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: maas-complete-control-plane
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasCluster
metadata:
  name: maas-complete
  namespace: maas-complete
spec:
  dnsDomain: maas.example.internal
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: maas-complete-control-plane
  namespace: maas-complete
spec:
  replicas: 1
  version: v1.35.7
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: MaasMachineTemplate
        name: maas-complete-control-plane
  kubeadmConfigSpec:
    preKubeadmCommands:
    - swapoff -a
    initConfiguration:
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ v1.local_hostname }}'
    joinConfiguration:
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ v1.local_hostname }}'
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasMachineTemplate
metadata:
  name: maas-complete-control-plane
  namespace: maas-complete
spec:
  template:
    spec:
      minCPU: 4
      minMemory: 8192
      image: custom/ubuntu-2404-kube-v1.35.7
      resourcePool: default
      tags:
      - control-plane
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: maas-complete-md-0
  namespace: maas-complete
spec:
  clusterName: maas-complete
  replicas: 1
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: maas-complete
      cluster.x-k8s.io/deployment-name: maas-complete-md-0
  template:
    metadata:
      annotations:
        machines.clusterapi.io/spread: ''
      labels:
        cluster.x-k8s.io/cluster-name: maas-complete
        cluster.x-k8s.io/deployment-name: maas-complete-md-0
    spec:
      clusterName: maas-complete
      version: v1.35.7
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: maas-complete-md-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: MaasMachineTemplate
        name: maas-complete-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasMachineTemplate
metadata:
  name: maas-complete-md-0
  namespace: maas-complete
spec:
  template:
    spec:
      minCPU: 4
      minMemory: 8192
      image: custom/ubuntu-2404-kube-v1.35.7
      resourcePool: default
      tags:
      - worker
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: maas-complete-md-0
  namespace: maas-complete
spec:
  template:
    spec:
      preKubeadmCommands:
      - swapoff -a
      joinConfiguration:
        timeouts:
          kubernetesAPICallSeconds: 300
        nodeRegistration:
          name: '{{ v1.local_hostname }}'
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  name: maas-complete-md-0
  namespace: maas-complete
spec:
  clusterName: maas-complete
  selector:
    matchLabels:
      cluster.x-k8s.io/deployment-name: maas-complete-md-0
  checks:
    nodeStartupTimeoutSeconds: 3600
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
  name: maas-complete-network
  namespace: maas-complete
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: maas-complete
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
