apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasCluster
metadata: {name: web, owner: Cluster/web, finalizers: [maascluster.infrastructure.cluster.x-k8s.io]}
spec:
  controlPlaneEndpoint: {host: web.example.internal, port: 6443}
  dnsDomain: example.internal
  failureDomains: [default]
status:
  ready: true
  initialization: {provisioned: true}
  network: {dnsName: web.example.internal}
  failureDomains: [{name: default, controlPlane: true}]
  conditions: [{type: LoadBalancerReady, status: "True", reason: Ready, message: "", lastTransitionTime: "2026-01-01T00:00:00Z"}]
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
spec: {providerID: "HOST1", systemID: abcde1, failureDomain: default, minCPU: 4, minMemory: 8192, image: custom/ubuntu}
status: {ready: true, initialization: {provisioned: true}, machineState: Deployed, machinePowered: true, hostname: node-1, addresses: [{type: ExternalIP, address: 192.0.2.1}]}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasMachine
metadata:
  name: web-md-7xk2p
  owner: Machine/web-md-7xk2p
  labels: {cluster.x-k8s.io/cluster-name: web}
  finalizers: [maasmachine.infrastructure.cluster.x-k8s.io]
  annotations: {cluster.x-k8s.io/cloned-from-name: web, cluster.x-k8s.io/cloned-from-groupkind: MaasMachineTemplate.infrastructure.cluster.x-k8s.io}
spec: {providerID: "HOST2", systemID: abcde2, failureDomain: default, minCPU: 4, minMemory: 8192, image: custom/ubuntu}
status: {ready: true, initialization: {provisioned: true}, machineState: Deployed, machinePowered: true, hostname: node-2, addresses: [{type: ExternalIP, address: 192.0.2.2}]}
