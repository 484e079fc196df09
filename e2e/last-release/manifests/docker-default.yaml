# clusterctl generate cluster docker-default -n docker-default -i docker --worker-machine-count 1
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: docker-default
  namespace: docker-default
spec:
  clusterNetwork:
    pods:
      cidrBlocks:
      - 10.244.0.0/16
    services:
      cidrBlocks:
      - 10.96.0.0/12
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: DevCluster
    name: docker-default
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: docker-default-control-plane
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevCluster
metadata:
  name: docker-default
  namespace: docker-default
spec:
  backend:
    docker: {}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: docker-default-control-plane
  namespace: docker-default
spec:
  replicas: 1
  version: v1.34.3
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DevMachineTemplate
        name: docker-default-control-plane
  kubeadmConfigSpec:
    postKubeadmCommands:
    - |
      if [ -f /run/kubeadm/kubeadm.yaml ] && [ -d /kind/manifests ]; then
        pods=$(sed -n 's/^ *podSubnet: *"*\([^"]*\).*/\1/p' /run/kubeadm/kubeadm.yaml)
        for add_on in cni storage; do
          for try in 1 2 3 4 5 6 7 8 9 10; do
            sed "s|{{ .PodSubnet }}|$pods|" /kind/manifests/default-$add_on.yaml |
              kubectl --kubeconfig /etc/kubernetes/admin.conf apply -f - && break
            sleep 3
          done
        done
      fi
    initConfiguration:
      nodeRegistration:
        name: '{{ v1.local_hostname }}'
    joinConfiguration:
      nodeRegistration:
        name: '{{ v1.local_hostname }}'
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevMachineTemplate
metadata:
  name: docker-default-control-plane
  namespace: docker-default
spec:
  template:
    spec:
      backend:
        docker: {}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: docker-default-md-0
  namespace: docker-default
spec:
  clusterName: docker-default
  replicas: 1
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: docker-default
      cluster.x-k8s.io/deployment-name: docker-default-md-0
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: docker-default
        cluster.x-k8s.io/deployment-name: docker-default-md-0
    spec:
      clusterName: docker-default
      version: v1.34.3
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: docker-default-md-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DevMachineTemplate
        name: docker-default-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevMachineTemplate
metadata:
  name: docker-default-md-0
  namespace: docker-default
spec:
  template:
    spec:
      backend:
        docker: {}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: docker-default-md-0
  namespace: docker-default
spec:
  template:
    spec:
      joinConfiguration:
        nodeRegistration:
          name: '{{ v1.local_hostname }}'
