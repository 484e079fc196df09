# clusterctl generate cluster vsphere-default -n vsphere-default -i vsphere --worker-machine-count 1 --env examples/vsphere.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: vsphere-default
  namespace: vsphere-default
spec:
  clusterNetwork:
    pods:
      cidrBlocks:
      - 192.168.0.0/16
    services:
      cidrBlocks:
      - 10.96.0.0/12
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: VSphereCluster
    name: vsphere-default
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: vsphere-default-control-plane
---
apiVersion: v1
kind: Secret
metadata:
  name: vsphere-default
  namespace: vsphere-default
stringData:
  username: administrator@vsphere.local
  password: simulated-password
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereCluster
metadata:
  name: vsphere-default
  namespace: vsphere-default
spec:
  server: vcenter.example.internal
  thumbprint: ''
  controlPlaneEndpoint:
    host: "127.77.0.12"
    port: 6443
  identityRef:
    kind: Secret
    name: vsphere-default
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: vsphere-default-control-plane
  namespace: vsphere-default
spec:
  replicas: 1
  version: v1.35.7
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: VSphereMachineTemplate
        name: vsphere-default-control-plane
  kubeadmConfigSpec:
    files:
    - path: /etc/kubernetes/manifests/kube-vip.yaml
      owner: root:root
      permissions: "0644"
      content: |
        apiVersion: v1
        kind: Pod
        metadata: {name: kube-vip, namespace: kube-system}
        spec:
          hostNetwork: true
          hostAliases:
          - {ip: 127.0.0.1, hostnames: [kubernetes]}
          containers:
          - name: kube-vip
            image: "ghcr.io/kube-vip/kube-vip:v0.9.2"
            args: [manager]
            env:
            - {name: address, value: "127.77.0.12"}
            - {name: port, value: "6443"}
            - {name: vip_arp, value: "true"}
            - {name: vip_interface, value: ""}
            - {name: cp_enable, value: "true"}
            - {name: cp_namespace, value: kube-system}
            - {name: vip_leaderelection, value: "true"}
            - {name: vip_leaseduration, value: "15"}
            - {name: vip_renewdeadline, value: "10"}
            - {name: vip_retryperiod, value: "2"}
            securityContext:
              capabilities: {add: [NET_ADMIN, NET_RAW]}
            volumeMounts:
            - {name: kubeconfig, mountPath: /etc/kubernetes/admin.conf}
          volumes:
          - name: kubeconfig
            hostPath:
              path: /etc/kubernetes/admin.conf
    preKubeadmCommands:
    - hostnamectl set-hostname "{{ local_hostname }}"
    - 'if [ -f /run/kubeadm/kubeadm.yaml ]; then sed -i ''s#path: /etc/kubernetes/admin.conf#path: /etc/kubernetes/super-admin.conf#'' /etc/kubernetes/manifests/kube-vip.yaml; fi'
    initConfiguration:
      localAPIEndpoint:
        bindPort: 6443
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ local_hostname }}'
        kubeletExtraArgs:
        - name: provider-id
          value: vsphere://{{ ds.meta_data.bios_uuid }}
    joinConfiguration:
      controlPlane:
        localAPIEndpoint:
          bindPort: 6443
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ local_hostname }}'
        kubeletExtraArgs:
        - name: provider-id
          value: vsphere://{{ ds.meta_data.bios_uuid }}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereMachineTemplate
metadata:
  name: vsphere-default-control-plane
  namespace: vsphere-default
spec:
  template:
    spec:
      template: ubuntu-2404-kube-v1.35.7
      datacenter: dc-1
      datastore: datastore-1
      folder: workload-clusters
      resourcePool: cluster-1/Resources
      numCPUs: 2
      memoryMiB: 8192
      powerOffMode: trySoft
      network:
        devices:
        - networkName: VM Network
          dhcp4: true
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: vsphere-default-md-0
  namespace: vsphere-default
spec:
  clusterName: vsphere-default
  replicas: 1
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: vsphere-default
      cluster.x-k8s.io/deployment-name: vsphere-default-md-0
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: vsphere-default
        cluster.x-k8s.io/deployment-name: vsphere-default-md-0
    spec:
      clusterName: vsphere-default
      version: v1.35.7
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: vsphere-default-md-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: VSphereMachineTemplate
        name: vsphere-default-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereMachineTemplate
metadata:
  name: vsphere-default-md-0
  namespace: vsphere-default
spec:
  template:
    spec:
      template: ubuntu-2404-kube-v1.35.7
      datacenter: dc-1
      datastore: datastore-1
      folder: workload-clusters
      resourcePool: cluster-1/Resources
      numCPUs: 2
      memoryMiB: 8192
      powerOffMode: trySoft
      network:
        devices:
        - networkName: VM Network
          dhcp4: true
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: vsphere-default-md-0
  namespace: vsphere-default
spec:
  template:
    spec:
      preKubeadmCommands:
      - hostnamectl set-hostname "{{ local_hostname }}"
      joinConfiguration:
        timeouts:
          kubernetesAPICallSeconds: 300
        nodeRegistration:
          name: '{{ local_hostname }}'
          kubeletExtraArgs:
          - name: provider-id
            value: vsphere://{{ ds.meta_data.bios_uuid }}
