# RBAC for the gateway in the host cluster.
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
# The gateway copies the Secrets and ConfigMaps that manifests reference, and writes the kubeconfig Secrets of clusters.
- {apiGroups: [""], resources: [secrets], verbs: [get, list, watch, create, update, delete]}
- {apiGroups: [""], resources: [configmaps, namespaces], verbs: [get, list, watch]}
# A KubeadmControlPlane owns each kubeconfig Secret. OwnerReferencesPermissionEnforcement requires this permission.
- {apiGroups: [controlplane.cluster.x-k8s.io], resources: [kubeadmcontrolplanes/finalizers], verbs: [update]}
# Likewise, a KubeadmConfig owns the bootstrap data for foreign providers.
- {apiGroups: [bootstrap.cluster.x-k8s.io], resources: [kubeadmconfigs/finalizers], verbs: [update]}
# Like every aggregated API server, the gateway must apply the host cluster's admission control to its own kinds.
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations, validatingadmissionpolicies, validatingadmissionpolicybindings]
  verbs: [list, watch]
- {apiGroups: [""], resources: [resourcequotas], verbs: [get, list, watch]}
- {apiGroups: [""], resources: [resourcequotas/status], verbs: [update]}
# The gateway detects CRDs whose objects its APIServices would hide, and creates the placeholder CRDs that tools look for.
- {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [get, list, watch, create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: capi-gateway}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: capi-gateway}
subjects: [{kind: ServiceAccount, name: gateway, namespace: capi-system}]
