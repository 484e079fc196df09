# A cluster with one control-plane Machine and one worker, as upstream's controllers leave it.
# Written for this test. INFRA is the provider's prefix, such as AWS. The test adds UIDs, creation
# times and the namespace, and completes each owner, which is given as Kind/name.
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: web, finalizers: [cluster.cluster.x-k8s.io]}
spec:
  controlPlaneEndpoint: {host: web.example.internal, port: 6443}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: web-cp}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: INFRACluster, name: web}
status:
  initialization: {controlPlaneInitialized: true, infrastructureProvisioned: true}
  deprecated: {v1beta1: {conditions: []}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: web-cp, owner: Cluster/web, finalizers: [kubeadm.controlplane.cluster.x-k8s.io]}
spec:
  replicas: 1
  version: v1.35.3
  machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: INFRAMachineTemplate, name: web}}}
  kubeadmConfigSpec:
    preKubeadmCommands: [hostname]
    files: [{path: /etc/audit.yaml, contentFrom: {secret: {name: audit, key: policy}}}]
status: {replicas: 1, upToDateReplicas: 1, observedGeneration: 1, initialization: {controlPlaneInitialized: true}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: web-cp-q8z4n
  owner: KubeadmControlPlane/web-cp
  labels: {cluster.x-k8s.io/cluster-name: web, cluster.x-k8s.io/control-plane: ""}
  finalizers: [machine.cluster.x-k8s.io]
spec:
  clusterName: web
  version: v1.35.3
  providerID: HOST1
  bootstrap: {dataSecretName: web-cp-q8z4n, configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: web-cp-q8z4n}}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: INFRAMachine, name: web-cp-q8z4n}
status: {nodeRef: {name: node-1}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfig
metadata: {name: web-cp-q8z4n, owner: Machine/web-cp-q8z4n}
spec:
  format: cloud-config
  preKubeadmCommands: [hostname]
  files: [{path: /etc/audit.yaml, contentFrom: {secret: {name: audit, key: policy}}}]
  clusterConfiguration: {controlPlaneEndpoint: "web.example.internal:6443", featureGates: {ControlPlaneKubeletLocalMode: true}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web-md, owner: Cluster/web, finalizers: [cluster.x-k8s.io/machinedeployment, machinedeployment.topology.cluster.x-k8s.io]}
spec:
  clusterName: web
  replicas: 1
  selector: {matchLabels: {cluster.x-k8s.io/cluster-name: web, cluster.x-k8s.io/deployment-name: web-md}}
  template:
    metadata: {labels: {cluster.x-k8s.io/cluster-name: web, cluster.x-k8s.io/deployment-name: web-md}}
    spec:
      clusterName: web
      version: v1.35.3
      bootstrap: {dataSecretName: workers}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: INFRAMachineTemplate, name: web}
status: {replicas: 1, upToDateReplicas: 1, observedGeneration: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata: {name: web-md-7xk2p, owner: MachineDeployment/web-md, labels: {cluster.x-k8s.io/cluster-name: web}, finalizers: [machine.cluster.x-k8s.io]}
spec:
  clusterName: web
  version: v1.35.3
  providerID: HOST2
  bootstrap: {dataSecretName: workers}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: INFRAMachine, name: web-md-7xk2p}
status: {nodeRef: {name: node-2}}
---
{apiVersion: v1, kind: Secret, metadata: {name: web-ca, owner: KubeadmControlPlane/web-cp, labels: {cluster.x-k8s.io/cluster-name: web}}, type: cluster.x-k8s.io/secret, data: {tls.crt: Y3J0, tls.key: a2V5}}
---
{apiVersion: v1, kind: Secret, metadata: {name: web-etcd, owner: KubeadmControlPlane/web-cp, labels: {cluster.x-k8s.io/cluster-name: web}}, type: cluster.x-k8s.io/secret, data: {tls.crt: Y3J0, tls.key: a2V5}}
---
{apiVersion: v1, kind: Secret, metadata: {name: web-proxy, owner: KubeadmControlPlane/web-cp, labels: {cluster.x-k8s.io/cluster-name: web}}, type: cluster.x-k8s.io/secret, data: {tls.crt: Y3J0, tls.key: a2V5}}
---
{apiVersion: v1, kind: Secret, metadata: {name: web-sa, owner: KubeadmControlPlane/web-cp, labels: {cluster.x-k8s.io/cluster-name: web}}, type: cluster.x-k8s.io/secret, data: {tls.crt: Y3J0, tls.key: a2V5}}
---
{apiVersion: v1, kind: Secret, metadata: {name: web-cp-q8z4n, owner: KubeadmConfig/web-cp-q8z4n, labels: {cluster.x-k8s.io/cluster-name: web}}, type: cluster.x-k8s.io/secret, data: {value: ZGF0YQ==}}
---
{apiVersion: v1, kind: Secret, metadata: {name: audit}, data: {policy: ZGF0YQ==}}
---
{apiVersion: v1, kind: Secret, metadata: {name: unrelated}, data: {token: ZGF0YQ==}}
