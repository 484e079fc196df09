apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasCluster
metadata: {name: web, owner: Cluster/web, finalizers: [maascluster.infrastructure.cluster.x-k8s.io]}
spec:
  controlPlaneEndpoint: {host: web.example.internal, port: 6443}
  dnsDomain: example.internal
status: {ready: true, network: {dnsName: web.example.internal}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasMachineTemplate
metadata: {name: web, owner: Cluster/web}
spec: {template: {spec: {minCPU: 4, minMemory: 8192, image: custom/ubuntu}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasMachine
metadata:
  name: web-cp-q8z4n
  owner: Machine/web-cp-q8z4n
  labels: {cluster.x-k8s.io/cluster-name: web}
  finalizers: [maasmachine.infrastructure.cluster.x-k8s.io]
  annotations: {cluster.x-k8s.io/cloned-from-name: web, cluster.x-k8s.io/cloned-from-groupkind: MaasMachineTemplate.infrastructure.cluster.x-k8s.io}
spec: {providerID: "HOST1", minCPU: 4, minMemory: 8192, image: custom/ubuntu}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasMachine
metadata:
  name: web-md-7xk2p
  owner: Machine/web-md-7xk2p
  labels: {cluster.x-k8s.io/cluster-name: web}
  finalizers: [maasmachine.infrastructure.cluster.x-k8s.io]
  annotations: {cluster.x-k8s.io/cloned-from-name: web, cluster.x-k8s.io/cloned-from-groupkind: MaasMachineTemplate.infrastructure.cluster.x-k8s.io}
spec: {providerID: "HOST2", minCPU: 4, minMemory: 8192, image: custom/ubuntu}
