# One APIService for each group and version that the gateway serves. The setup Job fills in caBundle.
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta2.cluster.x-k8s.io}
spec:
  group: cluster.x-k8s.io
  version: v1beta2
  groupPriorityMinimum: 1100
  versionPriority: 20
  service: {namespace: capi-system, name: gateway, port: 443}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.cluster.x-k8s.io}
spec:
  group: cluster.x-k8s.io
  version: v1beta1
  groupPriorityMinimum: 1100
  versionPriority: 15
  service: {namespace: capi-system, name: gateway, port: 443}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta2.controlplane.cluster.x-k8s.io}
spec:
  group: controlplane.cluster.x-k8s.io
  version: v1beta2
  groupPriorityMinimum: 1100
  versionPriority: 20
  service: {namespace: capi-system, name: gateway, port: 443}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.controlplane.cluster.x-k8s.io}
spec:
  group: controlplane.cluster.x-k8s.io
  version: v1beta1
  groupPriorityMinimum: 1100
  versionPriority: 15
  service: {namespace: capi-system, name: gateway, port: 443}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta2.bootstrap.cluster.x-k8s.io}
spec:
  group: bootstrap.cluster.x-k8s.io
  version: v1beta2
  groupPriorityMinimum: 1100
  versionPriority: 20
  service: {namespace: capi-system, name: gateway, port: 443}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.bootstrap.cluster.x-k8s.io}
spec:
  group: bootstrap.cluster.x-k8s.io
  version: v1beta1
  groupPriorityMinimum: 1100
  versionPriority: 15
  service: {namespace: capi-system, name: gateway, port: 443}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta2.infrastructure.cluster.x-k8s.io}
spec:
  group: infrastructure.cluster.x-k8s.io
  version: v1beta2
  groupPriorityMinimum: 1100
  versionPriority: 20
  service: {namespace: capi-system, name: gateway, port: 443}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.infrastructure.cluster.x-k8s.io}
spec:
  group: infrastructure.cluster.x-k8s.io
  version: v1beta1
  groupPriorityMinimum: 1100
  versionPriority: 15
  service: {namespace: capi-system, name: gateway, port: 443}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta2.addons.cluster.x-k8s.io}
spec:
  group: addons.cluster.x-k8s.io
  version: v1beta2
  groupPriorityMinimum: 1100
  versionPriority: 20
  service: {namespace: capi-system, name: gateway, port: 443}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.addons.cluster.x-k8s.io}
spec:
  group: addons.cluster.x-k8s.io
  version: v1beta1
  groupPriorityMinimum: 1100
  versionPriority: 15
  service: {namespace: capi-system, name: gateway, port: 443}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1alpha3.clusterctl.cluster.x-k8s.io}
spec:
  group: clusterctl.cluster.x-k8s.io
  version: v1alpha3
  groupPriorityMinimum: 1100
  versionPriority: 20
  service: {namespace: capi-system, name: gateway, port: 443}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta2.runtime.cluster.x-k8s.io}
spec:
  group: runtime.cluster.x-k8s.io
  version: v1beta2
  groupPriorityMinimum: 1100
  versionPriority: 20
  service: {namespace: capi-system, name: gateway, port: 443}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta2.ipam.cluster.x-k8s.io}
spec:
  group: ipam.cluster.x-k8s.io
  version: v1beta2
  groupPriorityMinimum: 1100
  versionPriority: 20
  service: {namespace: capi-system, name: gateway, port: 443}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.ipam.cluster.x-k8s.io}
spec:
  group: ipam.cluster.x-k8s.io
  version: v1beta1
  groupPriorityMinimum: 1100
  versionPriority: 15
  service: {namespace: capi-system, name: gateway, port: 443}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1alpha2.ipam.cluster.x-k8s.io}
spec:
  group: ipam.cluster.x-k8s.io
  version: v1alpha2
  groupPriorityMinimum: 1100
  versionPriority: 10
  service: {namespace: capi-system, name: gateway, port: 443}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1alpha1.operations.clusterapi.io}
spec:
  group: operations.clusterapi.io
  version: v1alpha1
  groupPriorityMinimum: 1100
  versionPriority: 20
  service: {namespace: capi-system, name: gateway, port: 443}
