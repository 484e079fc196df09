# Applies the ConfigMap network-plugin in each Cluster with the label network-plugin=default.
apiVersion: addons.cluster.x-k8s.io/v1beta2
kind: ClusterResourceSet
metadata: {name: network-plugin}
spec:
  strategy: Reconcile
  clusterSelector:
    matchLabels: {network-plugin: default}
  resources: [{kind: ConfigMap, name: network-plugin}]
