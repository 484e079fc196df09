apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmReleaseProxy
metadata: {name: cloud, namespace: team, labels: {cluster.x-k8s.io/cluster-name: demo}}
spec: {chartName: vsphere-cpi, version: 1.36.0}
status:
  version: 1.36.0
  conditions:
  - {type: Ready, status: "True", reason: Ready, message: "", lastTransitionTime: "2026-01-01T11:55:00Z"}
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmReleaseProxy
metadata: {name: network, namespace: team, labels: {cluster.x-k8s.io/cluster-name: demo}}
spec: {chartName: cilium, version: 1.19.0}
status:
  version: 1.18.0
  conditions:
  - {type: Ready, status: "False", reason: HelmInstallOrUpgradeFailed, message: "the values are invalid", lastTransitionTime: "2026-01-01T11:55:00Z"}
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmReleaseProxy
metadata: {name: storage, namespace: team, labels: {cluster.x-k8s.io/cluster-name: demo}}
spec: {chartName: vsphere-csi, version: 3.8.1}
status:
  conditions:
  - {type: Ready, status: "False", reason: HelmReleasePending, message: "", lastTransitionTime: "2026-01-01T11:55:00Z"}
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmReleaseProxy
metadata: {name: other, namespace: team, labels: {cluster.x-k8s.io/cluster-name: other}}
spec: {chartName: calico, version: 3.31.0}
status:
  conditions:
  - {type: Ready, status: "False", reason: HelmReleasePending, message: "", lastTransitionTime: "2026-01-01T11:55:00Z"}
