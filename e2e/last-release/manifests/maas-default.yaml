# clusterctl generate cluster maas-default -n maas-default -i maas --worker-machine-count 1 --env examples/maas.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: maas-default
  namespace: maas-default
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
    name: maas-default
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: maas-default-control-plane
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasCluster
metadata:
  name: maas-default
  namespace: maas-default
spec:
  dnsDomain: maas.example.internal
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: maas-default-control-plane
  namespace: maas-default
spec:
  replicas: 1
  version: v1.35.7
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: MaasMachineTemplate
        name: maas-default-control-plane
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
  name: maas-default-control-plane
  namespace: maas-default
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
  name: maas-default-md-0
  namespace: maas-default
spec:
  clusterName: maas-default
  replicas: 1
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: maas-default
      cluster.x-k8s.io/deployment-name: maas-default-md-0
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: maas-default
        cluster.x-k8s.io/deployment-name: maas-default-md-0
    spec:
      clusterName: maas-default
      version: v1.35.7
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: maas-default-md-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: MaasMachineTemplate
        name: maas-default-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasMachineTemplate
metadata:
  name: maas-default-md-0
  namespace: maas-default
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
  name: maas-default-md-0
  namespace: maas-default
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
