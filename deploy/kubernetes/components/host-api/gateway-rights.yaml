# What the gateway may do in the cluster it runs in.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: capi-gateway-auth-delegator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: system:auth-delegator}
subjects: [{kind: ServiceAccount, name: gateway, namespace: capi-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: capi-gateway-authentication-reader, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: extension-apiserver-authentication-reader}
subjects: [{kind: ServiceAccount, name: gateway, namespace: capi-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: capi-gateway}
rules:
# It copies those that manifests name, and writes the kubeconfigs of clusters.
- {apiGroups: [""], resources: [secrets], verbs: [get, list, watch, create, update, delete]}
- {apiGroups: [""], resources: [configmaps, namespaces], verbs: [get, list, watch]}
# A kubeconfig's owner is a KubeadmControlPlane; clusters with OwnerReferencesPermissionEnforcement ask for this right.
- {apiGroups: [controlplane.cluster.x-k8s.io], resources: [kubeadmcontrolplanes/finalizers], verbs: [update]}
# Bootstrap data for foreign providers belongs to a KubeadmConfig.
- {apiGroups: [bootstrap.cluster.x-k8s.io], resources: [kubeadmconfigs/finalizers], verbs: [update]}
# It applies the cluster's admission to its own kinds, as every aggregated API server has to.
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations, validatingadmissionpolicies, validatingadmissionpolicybindings]
  verbs: [list, watch]
- {apiGroups: [""], resources: [resourcequotas], verbs: [get, list, watch]}
- {apiGroups: [""], resources: [resourcequotas/status], verbs: [update]}
# It looks for definitions whose objects its APIServices would hide, and creates the stand-ins that tools look for.
- {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [get, list, watch, create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: capi-gateway}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: capi-gateway}
subjects: [{kind: ServiceAccount, name: gateway, namespace: capi-system}]
