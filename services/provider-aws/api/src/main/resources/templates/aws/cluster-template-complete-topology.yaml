# A ClusterClass for AWS with the machines and add-ons of the flavor complete, and one Cluster.
# clusterctl appends the chart that NETWORK_PLUGIN names.
#define provider aws
#define kind AWS
#define api infrastructure.cluster.x-k8s.io/v1beta2
#include common/class.yaml cluster
    - name: controlPlaneProfile
      value: "${AWS_CONTROL_PLANE_PROFILE:=control-plane.cluster-api-provider-aws.sigs.k8s.io}"
    - name: nodeProfile
      value: "${AWS_NODE_PROFILE:=nodes.cluster-api-provider-aws.sigs.k8s.io}"
#include common/class.yaml class
  variables:
  #include @{topology} variables
  - name: controlPlaneProfile
    required: true
    schema:
      openAPIV3Schema:
        description: Instance profile of the control plane. The add-ons use its role.
        type: string
        default: control-plane.cluster-api-provider-aws.sigs.k8s.io
  - name: nodeProfile
    required: true
    schema:
      openAPIV3Schema:
        description: Instance profile of the workers.
        type: string
        default: nodes.cluster-api-provider-aws.sigs.k8s.io
  patches:
  #include common/class.yaml patches
  - name: profiles
    definitions:
    - selector:
        apiVersion: @{api}
        kind: AWSMachineTemplate
        matchResources: {controlPlane: true}
      jsonPatches:
      - op: add
        path: /spec/template/spec/iamInstanceProfile
        valueFrom: {variable: controlPlaneProfile}
      - op: add
        path: /spec/template/spec/instanceMetadataOptions
        value:
          #include @{complete} control-plane-metadata
    - selector:
        apiVersion: @{api}
        kind: AWSMachineTemplate
        matchResources: {machineDeploymentClass: {names: ["*"]}}
      jsonPatches:
      - op: add
        path: /spec/template/spec/iamInstanceProfile
        valueFrom: {variable: nodeProfile}
---
apiVersion: @{api}
kind: AWSClusterTemplate
metadata:
  name: "@{owner}"
spec:
  template:
    spec:
      #include @{complete} cluster
---
apiVersion: @{api}
kind: AWSMachineTemplate
metadata:
  name: "@{owner}"
spec:
  template:
    spec:
      instanceType: patched
      #include @{complete} machine
#include common/class.yaml kubeadm
#include @{complete} add-ons
