# clusterctl generate cluster maas-complete-topology -n maas-complete-topology -i maas --worker-machine-count 1 --flavor complete-topology --env examples/maas.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: maas-complete-topology
  labels:
    addons.clusterapi.io/network: cilium
    addons.clusterapi.io/class: maas-complete-cilium
  namespace: maas-complete-topology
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
      name: maas-complete-cilium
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
  name: maas-complete-cilium
  labels:
    addons.clusterapi.io/network: cilium
    addons.clusterapi.io/class: maas-complete-cilium
  namespace: maas-complete-topology
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: MaasClusterTemplate
      name: maas-complete-cilium
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlaneTemplate
      name: maas-complete-cilium
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: MaasMachineTemplate
        name: maas-complete-cilium
    healthCheck:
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
  workers:
    machineDeployments:
    - class: worker
      metadata:
        annotations:
          machines.clusterapi.io/spread: ''
      bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
          kind: KubeadmConfigTemplate
          name: maas-complete-cilium
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
          kind: MaasMachineTemplate
          name: maas-complete-cilium
      healthCheck:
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
  - name: zones
    required: false
    schema:
      openAPIV3Schema:
        description: MAAS zones over which the machines are spread; empty for any zone.
        type: array
        items:
          type: string
  - name: images
    required: false
    schema:
      openAPIV3Schema:
        description: Image for each Kubernetes version. It overrides image, and other versions are rejected.
        type: object
        maxProperties: 100
        additionalProperties:
          type: string
          maxLength: 512
          pattern: .
        x-kubernetes-validations:
        - rule: self.all(version, version.matches('^v1[.][0-9]+[.][0-9]+'))
          message: each key must be a full Kubernetes version, such as v1.35.7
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
  - name: requirePodNetwork
    enabledIf: |
      {{ if not .builtin.cluster.network.pods }}{{ fail "set spec.clusterNetwork.pods.cidrBlocks in the Cluster" }}{{ end }}
    definitions:
    - selector:
        apiVersion: controlplane.cluster.x-k8s.io/v1beta2
        kind: KubeadmControlPlaneTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/rollout
        value: {}
  - name: images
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
            {{/* To set the images of all Clusters, write: dict "VERSION" "IMAGE" "VERSION" "IMAGE" */}}
            {{ $ofClass := dict }}
            {{ $images := default $ofClass .images }}
            {{ $version := coalesce .builtin.controlPlane.version .builtin.machineDeployment.version }}
            {{ if $images }}
            {{ if not (hasKey $images $version) }}
            {{ fail (printf "images has no entry for Kubernetes %s, only for %s; add an image for that version" $version (keys $images | sortAlpha | join ", ")) }}
            {{ end }}
            {{ get $images $version | quote }}
            {{ else }}
            {{ regexReplaceAllLiteral `v1\.[0-9]+\.[0-9]+` .image $version | quote }}
            {{ end }}
  - name: zones
    enabledIf: '{{ if .zones }}true{{ end }}'
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: MaasClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/failureDomains
        valueFrom:
          variable: zones
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasClusterTemplate
metadata:
  name: maas-complete-cilium
  namespace: maas-complete-topology
spec:
  template:
    spec:
      dnsDomain: patched
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasMachineTemplate
metadata:
  name: maas-complete-cilium
  namespace: maas-complete-topology
spec:
  template:
    spec:
      image: patched
      minCPU: 4
      minMemory: 8192
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: maas-complete-cilium
  namespace: maas-complete-topology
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
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata:
  name: maas-complete-cilium
  namespace: maas-complete-topology
spec:
  template:
    spec:
      rollout:
        before:
          certificatesExpiryDays: 30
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
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata:
  name: maas-complete-cilium-network
  namespace: maas-complete-topology
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      addons.clusterapi.io/class: maas-complete-cilium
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
