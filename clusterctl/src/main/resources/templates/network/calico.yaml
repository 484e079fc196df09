---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata:
  name: "@{owner}-network"
  namespace: "${NAMESPACE:=default}"
  annotations:
    addons.clusterapi.io/keep-releases: ""
spec:
  clusterSelector:
    matchLabels:
      @{owner-label}: "@{owner}"
  repoURL: https://docs.tigera.io/calico/charts
  chartName: tigera-operator
  version: @{chart.tigera-operator}
  releaseName: tigera-operator
  namespace: tigera-operator
  options: {wait: true}
  valuesTemplate: |
    installation:
      cni: {type: Calico}
      calicoNetwork:
        bgp: Disabled
        ipPools:
        {{- range .Cluster.spec.clusterNetwork.pods.cidrBlocks }}
        - {cidr: "{{ . }}", encapsulation: VXLAN}
        {{- end }}
      # By default, Typha tolerates a cordon, and can return to a Node that is being drained.
      typhaDeployment:
        spec:
          template:
            spec:
              #include network/calico.yaml tolerations
              - {key: node.kubernetes.io/network-unavailable, operator: Exists}
              - {operator: Exists, effect: NoExecute}
    goldmane: {enabled: false}
    whisker: {enabled: false}
    # With the chart's tolerations, the operator would return to a Node that is drained.
    #begin tolerations
    tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists}
    - {key: node.cloudprovider.kubernetes.io/uninitialized, operator: Exists}
    - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoSchedule}
    #end tolerations
