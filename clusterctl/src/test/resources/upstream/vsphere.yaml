apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereCluster
metadata: {name: web, owner: Cluster/web, finalizers: [vspherecluster.infrastructure.cluster.x-k8s.io]}
spec:
  controlPlaneEndpoint: {host: web.example.internal, port: 6443}
  server: vcenter.example.internal
  identityRef: {kind: Secret, name: web}
status: {initialization: {provisioned: true}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereMachineTemplate
metadata: {name: web, owner: Cluster/web}
spec: {template: {spec: {template: ubuntu, network: {devices: [{networkName: VM Network, addressesFromPools: [{apiGroup: ipam.cluster.x-k8s.io, kind: InClusterIPPool, name: nodes}]}]}}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereMachine
metadata:
  name: web-cp-q8z4n
  owner: Machine/web-cp-q8z4n
  labels: {cluster.x-k8s.io/cluster-name: web}
  finalizers: [vspheremachine.infrastructure.cluster.x-k8s.io]
  annotations: {cluster.x-k8s.io/cloned-from-name: web, cluster.x-k8s.io/cloned-from-groupkind: VSphereMachineTemplate.infrastructure.cluster.x-k8s.io}
spec: {providerID: "HOST1", template: ubuntu, network: {devices: [{networkName: VM Network, addressesFromPools: [{apiGroup: ipam.cluster.x-k8s.io, kind: InClusterIPPool, name: nodes}]}]}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereMachine
metadata:
  name: web-md-7xk2p
  owner: Machine/web-md-7xk2p
  labels: {cluster.x-k8s.io/cluster-name: web}
  finalizers: [vspheremachine.infrastructure.cluster.x-k8s.io]
  annotations: {cluster.x-k8s.io/cloned-from-name: web, cluster.x-k8s.io/cloned-from-groupkind: VSphereMachineTemplate.infrastructure.cluster.x-k8s.io}
spec: {providerID: "HOST2", template: ubuntu, network: {devices: [{networkName: VM Network, addressesFromPools: [{apiGroup: ipam.cluster.x-k8s.io, kind: InClusterIPPool, name: nodes}]}]}}
---
apiVersion: v1
kind: Secret
metadata: {name: web, owner: VSphereCluster/web, finalizers: [vspherecluster/infrastructure.cluster.x-k8s.io]}
data: {username: dQ==, password: cA==}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereVM
metadata: {name: web-md-7xk2p, owner: VSphereMachine/web-md-7xk2p, finalizers: [vspherevm.infrastructure.cluster.x-k8s.io]}
spec: {template: ubuntu, biosUUID: 42000000-0000-0000-0000-000000000002, network: {devices: [{networkName: VM Network}]}}
---
apiVersion: ipam.cluster.x-k8s.io/v1beta2
kind: IPAddressClaim
metadata: {name: web-md-7xk2p-0-0, owner: VSphereVM/web-md-7xk2p, finalizers: [vspherevm.infrastructure.cluster.x-k8s.io/ip-claim-protection]}
spec: {poolRef: {apiGroup: ipam.cluster.x-k8s.io, kind: InClusterIPPool, name: nodes}}
---
apiVersion: ipam.cluster.x-k8s.io/v1beta2
kind: IPAddress
metadata: {name: web-md-7xk2p-0-0, owner: IPAddressClaim/web-md-7xk2p-0-0}
spec: {address: 10.0.0.11, prefix: 24, claimRef: {name: web-md-7xk2p-0-0}, poolRef: {apiGroup: ipam.cluster.x-k8s.io, kind: InClusterIPPool, name: nodes}}
---
apiVersion: ipam.cluster.x-k8s.io/v1alpha2
kind: InClusterIPPool
metadata: {name: nodes, annotations: {cluster.x-k8s.io/paused: ""}}
spec: {addresses: [10.0.0.10-10.0.0.20], prefix: 24}
