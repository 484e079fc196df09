# The parts of the flavor complete-topology that are the same on all clouds.
# The including template defines provider, kind and api, and continues each section with its own lines.

#begin cluster
#define complete @{provider}/cluster-template-complete.yaml
#define topology @{provider}/cluster-template-topology.yaml
#define owner ${CLASS_NAME:=@{provider}-complete-${NETWORK_PLUGIN:=cilium}}
#define owner-label addons.clusterapi.io/class
#default KUBERNETES_VERSION @{kubernetes.default}
#default KUBEADM_API_TIMEOUT_SECONDS 300
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: "${CLUSTER_NAME}"
  #begin labels
  labels:
    addons.clusterapi.io/network: "${NETWORK_PLUGIN:=cilium}"
    addons.clusterapi.io/class: "@{owner}"
  #end labels
spec:
  #include @{complete} network
  topology:
    classRef:
      name: "@{owner}"
    #include @{topology} topology
#end cluster

#begin class
---
# All Clusters of the class share the objects from here on.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: "@{owner}"
  # Each Cluster inherits these labels, by which the add-ons select it.
  #include common/class.yaml labels
spec:
  infrastructure:
    templateRef:
      apiVersion: @{api}
      kind: @{kind}ClusterTemplate
      name: "@{owner}"
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlaneTemplate
      name: "@{owner}"
    machineInfrastructure:
      templateRef:
        apiVersion: @{api}
        kind: @{kind}MachineTemplate
        name: "@{owner}"
    healthCheck:
      #include common/sections.yaml health-check
  workers:
    machineDeployments:
    - class: worker
      metadata:
        annotations:
          machines.clusterapi.io/spread: ""
      bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
          kind: KubeadmConfigTemplate
          name: "@{owner}"
      infrastructure:
        templateRef:
          apiVersion: @{api}
          kind: @{kind}MachineTemplate
          name: "@{owner}"
      healthCheck:
        #include common/sections.yaml health-check
#end class

#begin patches
#include @{topology} patches
# The CNI plugin needs a Pod network. This patch changes nothing, but stops a Cluster without one.
- name: requirePodNetwork
  enabledIf: |
    {{ if not .builtin.cluster.network.pods }}{{ fail "set spec.clusterNetwork.pods.cidrBlocks in the Cluster" }}{{ end }}
  definitions:
  - selector:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlaneTemplate
      matchResources: {controlPlane: true}
    jsonPatches:
    - op: add
      path: /spec/template/spec/rollout
      value: {}
#end patches

#begin kubeadm
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: "@{owner}"
spec:
  template:
    spec:
      #include @{complete} worker
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata:
  name: "@{owner}"
spec:
  template:
    spec:
      rollout:
        before: {certificatesExpiryDays: 30}
      kubeadmConfigSpec:
        #include @{complete} control-plane
#end kubeadm
