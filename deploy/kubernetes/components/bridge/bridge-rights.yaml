# RBAC for bridge-svc in the host cluster. bridge-svc reads no Secrets.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: capi-bridge}
rules:
- {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [get, list, watch]}
# bridge-svc checks an owner before it sets an owner reference. OwnerReferencesPermissionEnforcement requires the second rule.
- {apiGroups: [cluster.x-k8s.io], resources: [clusters, machines], verbs: [get]}
- {apiGroups: [cluster.x-k8s.io], resources: [clusters/finalizers, machines/finalizers], verbs: [update]}
- apiGroups: [infrastructure.cluster.x-k8s.io, bootstrap.cluster.x-k8s.io, controlplane.cluster.x-k8s.io]
  resources: ["*"]
  verbs: [get, list, watch, create, update, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: capi-bridge}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: capi-bridge}
subjects: [{kind: ServiceAccount, name: bridge, namespace: capi-system}]
---
# Under upstream's contract, a provider with another API group grants access to its kinds in a ClusterRole with this label.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: capi-bridge-providers}
aggregationRule:
  clusterRoleSelectors: [{matchLabels: {cluster.x-k8s.io/aggregate-to-manager: "true"}}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: capi-bridge-providers}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: capi-bridge-providers}
subjects: [{kind: ServiceAccount, name: bridge, namespace: capi-system}]
