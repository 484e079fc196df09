apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1alpha1.addons.cluster.x-k8s.io}
spec:
  group: addons.cluster.x-k8s.io
  version: v1alpha1
  groupPriorityMinimum: 1100
  versionPriority: 5
  service: {namespace: capi-system, name: gateway, port: 443}
---
# These permissions are not in capi-edit, because with upstream's provider they would let an editor read Secrets of any namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: capi-edit-addons
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [addons.cluster.x-k8s.io]
  resources: [helmchartproxies, helmreleaseproxies]
  verbs: [create, update, patch, delete, deletecollection]
