# All machines are foreign. The control plane has our bootstrap data, and the workers have foreign data.
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: toy}
spec:
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: ToyCluster, name: toy}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: toy}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: toy}
spec:
  replicas: 1
  version: v1.35.3
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: ToyMachineTemplate, name: toy}
  kubeadmConfigSpec:
    preKubeadmCommands: [swapoff -a]
    initConfiguration:
      nodeRegistration:
        name: "{{ v1.instance_id }}"
        kubeletExtraArgs: [{name: provider-id, value: "toy://{{ v1.instance_id }}"}]
    joinConfiguration:
      nodeRegistration:
        name: "{{ v1.instance_id }}"
        kubeletExtraArgs: [{name: provider-id, value: "toy://{{ v1.instance_id }}"}]
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: toy}
spec:
  clusterName: toy
  replicas: 1
  selector: {matchLabels: {pool: toy}}
  template:
    metadata: {labels: {pool: toy}}
    spec:
      clusterName: toy
      version: v1.35.3
      bootstrap:
        configRef: {apiGroup: bootstrap.example.com, kind: ToyConfigTemplate, name: toy}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: ToyMachineTemplate, name: toy}
---
# Foreign bootstrap data for a machine of our own provider. The cluster comes from the built-in template.
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: mixed}
spec:
  clusterName: mixed
  replicas: 1
  selector: {matchLabels: {pool: mixed}}
  template:
    metadata: {labels: {pool: mixed}}
    spec:
      clusterName: mixed
      version: v1.35.3
      bootstrap:
        configRef: {apiGroup: bootstrap.example.com, kind: ToyConfigTemplate, name: mixed}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: mixed-md-0}
