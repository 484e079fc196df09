# Extends the built-in roles view, edit and admin to the Cluster API objects in a namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: capi-view
  labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}
rules:
- apiGroups:
  - cluster.x-k8s.io
  - controlplane.cluster.x-k8s.io
  - bootstrap.cluster.x-k8s.io
  - infrastructure.cluster.x-k8s.io
  - addons.cluster.x-k8s.io
  - ipam.cluster.x-k8s.io
  - runtime.cluster.x-k8s.io
  - clusterctl.cluster.x-k8s.io
  - operations.clusterapi.io
  # This includes clusterhistories.
  resources: ["*"]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: capi-edit
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
# Resources are listed by name, because "*" would include status subresources and identities.
rules:
- apiGroups: [cluster.x-k8s.io]
  resources: [clusters, clusterclasses, machines, machinesets, machinedeployments, machinepools, machinehealthchecks, machinedrainrules]
  verbs: [create, update, patch, delete, deletecollection]
- apiGroups: [controlplane.cluster.x-k8s.io]
  resources: [kubeadmcontrolplanes, kubeadmcontrolplanetemplates, awsmanagedcontrolplanes, awsmanagedcontrolplanetemplates]
  verbs: [create, update, patch, delete, deletecollection]
- apiGroups: [bootstrap.cluster.x-k8s.io]
  resources: [kubeadmconfigs, kubeadmconfigtemplates, nodeadmconfigs, nodeadmconfigtemplates]
  verbs: [create, update, patch, delete, deletecollection]
- apiGroups: [addons.cluster.x-k8s.io]
  resources: [clusterresourcesets, clusterresourcesetbindings]
  verbs: [create, update, patch, delete, deletecollection]
- apiGroups: [operations.clusterapi.io]
  resources: [snapshotstores, etcdsnapshotschedules, etcdsnapshots, etcdrestores, credentialrotations, accessgrants, deletionrequests, rolloutpolicies, maintenancewindows, workloadchecks, upgradechecks]
  verbs: [create, update, patch, delete, deletecollection]
- apiGroups: [ipam.cluster.x-k8s.io]
  resources: [inclusterippools, ipaddressclaims, ipaddresses]
  verbs: [create, update, patch, delete, deletecollection]
- apiGroups: [infrastructure.cluster.x-k8s.io]
  resources: [
    awsmanagedclusters, awsmanagedclustertemplates, awsmanagedmachinepools, awsfargateprofiles,
    awsclusters, awsclustertemplates, awsmachines, awsmachinetemplates, awsmachinepools, awsmachinepooltemplates,
    azureclusters, azureclustertemplates, azuremachines, azuremachinetemplates, azuremachinepools, azuremachinepooltemplates, azuremachinepoolmachines,
    azureasomanagedclusters, azureasomanagedclustertemplates, azureasomanagedcontrolplanes, azureasomanagedcontrolplanetemplates,
    azureasomanagedmachinepools, azureasomanagedmachinepooltemplates,
    azuremanagedclusters, azuremanagedclustertemplates, azuremanagedcontrolplanes, azuremanagedcontrolplanetemplates,
    azuremanagedmachinepools, azuremanagedmachinepooltemplates,
    devclusters, devclustertemplates, devmachines, devmachinetemplates, devmachinepools, devmachinepooltemplates,
    maasclusters, maasclustertemplates, maasmachines, maasmachinetemplates,
    vsphereclusters, vsphereclustertemplates, vspheremachines, vspheremachinetemplates, vspherevms]
  verbs: [create, update, patch, delete, deletecollection]
- apiGroups: [cluster.x-k8s.io, controlplane.cluster.x-k8s.io, bootstrap.cluster.x-k8s.io, infrastructure.cluster.x-k8s.io, addons.cluster.x-k8s.io, ipam.cluster.x-k8s.io, operations.clusterapi.io]
  resources: ["*/scale", "*/finalizers"]
  verbs: [update, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: capi-admin
  labels: {rbac.authorization.k8s.io/aggregate-to-admin: "true"}
rules:
- apiGroups: [infrastructure.cluster.x-k8s.io]
  resources: [azureclusteridentities]
  verbs: [create, update, patch, delete, deletecollection]
---
# A RoleBinding to one of these roles allows short-lived access to the workload clusters in its namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: capi-access-view}
rules:
- {apiGroups: [operations.clusterapi.io], resources: [accessgrants], verbs: [create, get, list, watch]}
- {apiGroups: [operations.clusterapi.io], resources: [accessroles], resourceNames: [view], verbs: [assume]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: capi-access-edit}
rules:
- {apiGroups: [operations.clusterapi.io], resources: [accessgrants], verbs: [create, get, list, watch]}
- {apiGroups: [operations.clusterapi.io], resources: [accessroles], resourceNames: [view, edit], verbs: [assume]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: capi-access-admin}
rules:
- {apiGroups: [operations.clusterapi.io], resources: [accessgrants], verbs: [create, get, list, watch]}
- {apiGroups: [operations.clusterapi.io], resources: [accessroles], resourceNames: [view, edit, admin], verbs: [assume]}
