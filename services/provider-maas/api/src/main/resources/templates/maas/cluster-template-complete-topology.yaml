# A ClusterClass for MAAS with the machines and add-ons of the flavor complete, and one Cluster.
# clusterctl appends the chart that NETWORK_PLUGIN names.
#define provider maas
#define kind Maas
#define api infrastructure.cluster.x-k8s.io/v1beta1
#define image-description Image for each Kubernetes version. It overrides image, and other versions are rejected.
#define image-pattern .
#define image-field image
#default NODE_STARTUP_TIMEOUT_SECONDS 3600
#include common/class.yaml cluster
    #if MAAS_ZONES
    - name: zones
      value: [${MAAS_ZONES:=}]
    #endif
#include common/class.yaml class
  variables:
  #include @{topology} variables
  - name: zones
    required: false
    schema:
      openAPIV3Schema:
        description: MAAS zones over which the machines are spread; empty for any zone.
        type: array
        items: {type: string}
  #include common/class.yaml images
  patches:
  #include common/class.yaml patches
  #include common/class.yaml named-images
  - name: zones
    enabledIf: "{{ if .zones }}true{{ end }}"
    definitions:
    - selector:
        apiVersion: @{api}
        kind: MaasClusterTemplate
        matchResources: {infrastructureCluster: true}
      jsonPatches:
      - op: add
        path: /spec/template/spec/failureDomains
        valueFrom: {variable: zones}
---
apiVersion: @{api}
kind: MaasClusterTemplate
metadata:
  name: "@{owner}"
spec:
  template:
    spec:
      #include @{topology} cluster
---
apiVersion: @{api}
kind: MaasMachineTemplate
metadata:
  name: "@{owner}"
spec:
  template:
    spec:
      #include @{topology} machine
#include common/class.yaml kubeadm
