# Every template is foreign.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: toys}
spec:
  infrastructure:
    templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1, kind: ToyClusterTemplate, name: toys}
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: ToyControlPlaneTemplate, name: toys}
    machineInfrastructure:
      templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1, kind: ToyMachineTemplate, name: toys}
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef: {apiVersion: bootstrap.example.com/v1alpha1, kind: ToyConfigTemplate, name: toys}
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1, kind: ToyMachineTemplate, name: toys}
  variables:
  - {name: image, required: true, schema: {openAPIV3Schema: {type: string}}}
  patches:
  - name: image
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
        kind: ToyMachineTemplate
        matchResources: {controlPlane: true, machineDeploymentClass: {names: [worker]}}
      jsonPatches: [{op: add, path: /spec/template/spec/image, valueFrom: {variable: image}}]
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: ToyClusterTemplate
metadata: {name: toys}
spec: {template: {spec: {controlPlaneEndpoint: {host: "", port: 0}}}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: ToyControlPlaneTemplate
metadata: {name: toys}
spec: {template: {spec: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: ToyMachineTemplate
metadata: {name: toys}
spec: {template: {spec: {}}}
---
apiVersion: bootstrap.example.com/v1alpha1
kind: ToyConfigTemplate
metadata: {name: toys}
spec: {template: {spec: {providerID: "toy://{{ v1.instance_id }}"}}}
---
# The host refuses this image.
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: toy}
spec:
  topology:
    classRef: {name: toys}
    version: v1.35.3
    variables: [{name: image, value: unknown}]
    controlPlane: {replicas: 1}
    workers: {machineDeployments: [{class: worker, name: md, replicas: 1}]}
