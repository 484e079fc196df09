# clusterctl generate cluster maas-topology -n maas-topology -i maas --worker-machine-count 1 --flavor topology --env examples/maas.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: maas-topology
  namespace: maas-topology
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
      name: maas-kubeadm
    version: v1.35.7
    controlPlane:
      replicas: 1
      variables:
        overrides:
        - name: image
          value: custom/ubuntu-2404-kube-v1.35.7
        - name: minCPU
          value: 4
        - name: minMemory
          value: 8192
        - name: resourcePool
          value: default
        - name: tags
          value:
          - control-plane
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: 1
    variables:
    - name: dnsDomain
      value: maas.example.internal
    - name: image
      value: custom/ubuntu-2404-kube-v1.35.7
    - name: minCPU
      value: 4
    - name: minMemory
      value: 8192
    - name: resourcePool
      value: default
    - name: tags
      value:
      - worker
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: maas-kubeadm
  namespace: maas-topology
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: MaasClusterTemplate
      name: maas-kubeadm
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlaneTemplate
      name: maas-kubeadm
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: MaasMachineTemplate
        name: maas-kubeadm
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
          kind: KubeadmConfigTemplate
          name: maas-kubeadm
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
          kind: MaasMachineTemplate
          name: maas-kubeadm
      healthCheck:
        checks:
          nodeStartupTimeoutSeconds: 3600
          unhealthyNodeConditions:
          - type: Ready
            status: Unknown
            timeoutSeconds: 600
        remediation:
          triggerIf:
            unhealthyLessThanOrEqualTo: 40%
  variables:
  - name: dnsDomain
    required: true
    schema:
      openAPIV3Schema:
        description: Domain of the API server's name.
        type: string
        minLength: 1
  - name: image
    required: true
    schema:
      openAPIV3Schema:
        description: Image of the machines. A version in its name, such as v1.35.3, follows upgrades.
        type: string
        minLength: 1
  - name: minCPU
    required: true
    schema:
      openAPIV3Schema:
        description: Fewest cores of a machine.
        type: integer
        minimum: 1
        default: 4
  - name: minMemory
    required: true
    schema:
      openAPIV3Schema:
        description: Least memory of a machine in MiB.
        type: integer
        minimum: 1
        default: 8192
  - name: resourcePool
    required: true
    schema:
      openAPIV3Schema:
        description: Pool that machines are taken from.
        type: string
        default: default
  - name: tags
    required: true
    schema:
      openAPIV3Schema:
        description: Tags that a machine must have.
        type: array
        items:
          type: string
        default: []
  patches:
  - name: cluster
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: MaasClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/dnsDomain
        valueFrom:
          variable: dnsDomain
  - name: machines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: MaasMachineTemplate
        matchResources:
          controlPlane: true
          machineDeploymentClass:
            names:
            - '*'
      jsonPatches:
      - op: add
        path: /spec/template/spec/image
        valueFrom:
          template: |
            {{ $version := coalesce .builtin.controlPlane.version .builtin.machineDeployment.version }}
            {{ regexReplaceAllLiteral `v1\.[0-9]+\.[0-9]+` .image $version | quote }}
      - op: add
        path: /spec/template/spec/minCPU
        valueFrom:
          variable: minCPU
      - op: add
        path: /spec/template/spec/minMemory
        valueFrom:
          variable: minMemory
      - op: add
        path: /spec/template/spec/resourcePool
        valueFrom:
          variable: resourcePool
      - op: add
        path: /spec/template/spec/tags
        valueFrom:
          variable: tags
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasClusterTemplate
metadata:
  name: maas-kubeadm
  namespace: maas-topology
spec:
  template:
    spec:
      dnsDomain: patched
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasMachineTemplate
metadata:
  name: maas-kubeadm
  namespace: maas-topology
spec:
  template:
    spec:
      image: patched
      minCPU: 4
      minMemory: 8192
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata:
  name: maas-kubeadm
  namespace: maas-topology
spec:
  template:
    spec:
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
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: maas-kubeadm
  namespace: maas-topology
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
