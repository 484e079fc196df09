apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureCluster
metadata: {name: web, owner: Cluster/web, finalizers: [azurecluster.infrastructure.cluster.x-k8s.io]}
spec:
  controlPlaneEndpoint: {host: web.example.internal, port: 6443}
  location: westeurope
  subscriptionID: 00000000-0000-0000-0000-000000000001
  identityRef: {kind: AzureClusterIdentity, name: id}
status: {ready: true}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata: {name: web, owner: Cluster/web}
spec: {template: {spec: {vmSize: Standard_D2s_v3, sshPublicKey: "", osDisk: {osType: Linux}}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachine
metadata:
  name: web-cp-q8z4n
  owner: Machine/web-cp-q8z4n
  labels: {cluster.x-k8s.io/cluster-name: web}
  finalizers: [azuremachine.infrastructure.cluster.x-k8s.io]
  annotations: {cluster.x-k8s.io/cloned-from-name: web, cluster.x-k8s.io/cloned-from-groupkind: AzureMachineTemplate.infrastructure.cluster.x-k8s.io}
spec: {providerID: "HOST1", vmSize: Standard_D2s_v3, sshPublicKey: "", osDisk: {osType: Linux}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachine
metadata:
  name: web-md-7xk2p
  owner: Machine/web-md-7xk2p
  labels: {cluster.x-k8s.io/cluster-name: web}
  finalizers: [azuremachine.infrastructure.cluster.x-k8s.io]
  annotations: {cluster.x-k8s.io/cloned-from-name: web, cluster.x-k8s.io/cloned-from-groupkind: AzureMachineTemplate.infrastructure.cluster.x-k8s.io}
spec: {providerID: "HOST2", vmSize: Standard_D2s_v3, sshPublicKey: "", osDisk: {osType: Linux}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureClusterIdentity
metadata: {name: id, finalizers: [azurecluster.infrastructure.cluster.x-k8s.io/team-web]}
spec: {type: WorkloadIdentity, tenantID: 00000000-0000-0000-0000-000000000002, clientID: 00000000-0000-0000-0000-000000000003, allowedNamespaces: {}}
---
{apiVersion: v1, kind: Secret, metadata: {name: web-azure-json, owner: AzureMachineTemplate/web, labels: {web: owned}}, data: {azure.json: e30=}}
---
apiVersion: resources.azure.com/v1api20200601
kind: ResourceGroup
metadata: {name: web, owner: AzureCluster/web, annotations: {serviceoperator.azure.com/reconcile-policy: manage}, finalizers: [serviceoperator.azure.com/finalizer]}
spec: {location: westeurope}
