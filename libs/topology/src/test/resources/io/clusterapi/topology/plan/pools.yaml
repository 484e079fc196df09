# A class in v1beta1 whose pool class and deployment class share their name, as their entries do.
apiVersion: cluster.x-k8s.io/v1beta1
kind: ClusterClass
metadata: {name: dev}
spec:
  infrastructure:
    ref: {apiVersion: &infra infrastructure.cluster.x-k8s.io/v1beta2, kind: DevClusterTemplate, name: dev}
  controlPlane:
    ref: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: dev}
    machineInfrastructure: &machines
      ref: {apiVersion: *infra, kind: DevMachineTemplate, name: dev}
  workers:
    machineDeployments:
    - class: worker
      template:
        bootstrap: &bootstrap
          ref: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: dev}
        infrastructure: *machines
    machinePools:
    - class: worker
      namingStrategy: {template: "{{ .cluster.name }}-pool-{{ .machinePool.topologyName }}"}
      nodeDrainTimeout: 1m
      failureDomains: [one]
      template:
        metadata: {labels: {team: a}}
        bootstrap: *bootstrap
        infrastructure:
          ref: {apiVersion: *infra, kind: DevMachinePoolTemplate, name: dev}
  variables:
  - name: greeting
    required: true
    schema: {openAPIV3Schema: {type: string, default: hello}}
  patches:
  - name: pools
    definitions:
    - selector: {apiVersion: *infra, kind: DevMachinePoolTemplate, matchResources: &pools {machinePoolClass: {names: [work*]}}}
      jsonPatches:
      - {op: add, path: /spec/template/spec/backend/docker/customImage, valueFrom: {template: "node:{{ .builtin.machinePool.version }}"}}
    - selector: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, matchResources: *pools}
      jsonPatches:
      - {op: add, path: /spec/template/spec/preKubeadmCommands, valueFrom: {template: "[echo {{ .greeting }} {{ .builtin.machinePool.bootstrap.configRef.name }}]"}}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: shop}
spec:
  topology:
    class: dev
    version: v1.34.6
    workers:
      machineDeployments: [{class: worker, name: a}]
      machinePools:
      - {class: worker, name: a, replicas: 2, nodeDeletionTimeout: 5s, variables: {overrides: [{name: greeting, value: hi}]}}
      - {class: worker, name: b, failureDomains: [two]}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevClusterTemplate
metadata: {name: dev}
spec: {template: {spec: {backend: {docker: {}}}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevMachineTemplate
metadata: {name: dev}
spec: {template: {spec: {backend: {docker: {}}}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevMachinePoolTemplate
metadata: {name: dev}
spec: {template: {spec: {backend: {docker: {}}}}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata: {name: dev}
spec: {template: {spec: {kubeadmConfigSpec: {preKubeadmCommands: ["true"]}}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: dev}
spec: {template: {spec: {postKubeadmCommands: ["true"]}}}
