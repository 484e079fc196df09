# clusterctl generate cluster vsphere-complete -n vsphere-complete -i vsphere --worker-machine-count 1 --flavor complete --env examples/vsphere.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: vsphere-complete
  namespace: vsphere-complete
  labels:
    cluster.x-k8s.io/cluster-name: vsphere-complete
    addons.clusterapi.io/network: cilium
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
    name: vsphere-complete
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: vsphere-complete-control-plane
---
apiVersion: v1
kind: Secret
metadata:
  name: vsphere-complete
  namespace: vsphere-complete
stringData:
  username: administrator@vsphere.local
  password: simulated-password
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereCluster
metadata:
  name: vsphere-complete
  namespace: vsphere-complete
spec:
  server: vcenter.example.internal
  thumbprint: ''
  controlPlaneEndpoint:
    host: "127.77.0.12"
    port: 6443
  identityRef:
    kind: Secret
    name: vsphere-complete
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: vsphere-complete-control-plane
  namespace: vsphere-complete
spec:
  replicas: 1
  version: v1.35.7
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: VSphereMachineTemplate
        name: vsphere-complete-control-plane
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
    clusterConfiguration:
      controllerManager:
        extraArgs:
        - name: cloud-provider
          value: external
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
        - name: cloud-provider
          value: external
    joinConfiguration:
      controlPlane:
        localAPIEndpoint:
          bindPort: 6443
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ local_hostname }}'
        kubeletExtraArgs:
        - name: cloud-provider
          value: external
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereMachineTemplate
metadata:
  name: vsphere-complete-control-plane
  namespace: vsphere-complete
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
  name: vsphere-complete-md-0
  namespace: vsphere-complete
spec:
  clusterName: vsphere-complete
  replicas: 1
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: vsphere-complete
      cluster.x-k8s.io/deployment-name: vsphere-complete-md-0
  template:
    metadata:
      annotations:
        machines.clusterapi.io/spread: ''
      labels:
        cluster.x-k8s.io/cluster-name: vsphere-complete
        cluster.x-k8s.io/deployment-name: vsphere-complete-md-0
    spec:
      clusterName: vsphere-complete
      version: v1.35.7
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: vsphere-complete-md-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: VSphereMachineTemplate
        name: vsphere-complete-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereMachineTemplate
metadata:
  name: vsphere-complete-md-0
  namespace: vsphere-complete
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
  name: vsphere-complete-md-0
  namespace: vsphere-complete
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
          - name: cloud-provider
            value: external
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  name: vsphere-complete-md-0
  namespace: vsphere-complete
spec:
  clusterName: vsphere-complete
  selector:
    matchLabels:
      cluster.x-k8s.io/deployment-name: vsphere-complete-md-0
  checks:
    nodeStartupTimeoutSeconds: 1200
    unhealthyNodeConditions:
    - type: Ready
      status: Unknown
      timeoutSeconds: 600
    - type: Ready
      status: 'False'
      timeoutSeconds: 1200
  remediation:
    triggerIf:
      unhealthyLessThanOrEqualTo: 2
---
apiVersion: v1
kind: Secret
metadata:
  name: vsphere-complete-addons
  namespace: vsphere-complete
stringData:
  cloud.yaml: |
    config:
      username: "administrator@vsphere.local"
      password: "simulated-password"
  storage.yaml: |
    global:
      config:
        vcenter:
          "vcenter.example.internal":
            user: |-
              administrator@vsphere.local
            password: |-
              simulated-password
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata:
  name: vsphere-complete-cloud
  namespace: vsphere-complete
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: vsphere-complete
  repoURL: https://kubernetes.github.io/cloud-provider-vsphere
  chartName: vsphere-cpi
  version: "1.36.0"
  releaseName: vsphere-cpi
  namespace: kube-system
  options:
    wait: true
  valuesFrom:
  - secretName: vsphere-complete-addons
    key: cloud.yaml
  valuesTemplate: |
    {{- $minor := (semver .ControlPlane.spec.version).Minor }}
    {{- $tag := get (dict "28" "v1.28.0" "29" "v1.29.0" "30" "v1.30.1" "31" "v1.31.0" "32" "v1.32.2" "33" "v1.33.0" "34" "v1.34.0" "35" "v1.35.1" "36" "v1.36.0" "37" "v1.37.0") ($minor | max 28 | min 37 | toString) }}
    daemonset:
      tag: {{ $tag }}
      tolerations: [{operator: Exists}]
    config:
      enabled: true
      vcenter: "vcenter.example.internal"
      datacenter: "dc-1"
      thumbprint: "{{ .InfraCluster.spec.thumbprint | default "" | upper }}"
      # Without thumbprint and file, the chart would accept any certificate.
      caFile: /etc/ssl/certs/ca-certificates.crt
      # The chart's defaults would need tags on each host.
      region: ""
      zone: ""
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata:
  name: vsphere-complete-storage
  namespace: vsphere-complete
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: vsphere-complete
  repoURL: https://vsphere-tmm.github.io/helm-charts
  chartName: vsphere-csi
  version: "3.8.1"
  releaseName: vsphere-csi
  namespace: vmware-system-csi
  options:
    wait: true
  valuesFrom:
  - secretName: vsphere-complete-addons
    key: storage.yaml
  valuesTemplate: |
    controller: {replicaCount: 1}
    global:
      config:
        global:
          cluster-id: "{{ printf "%s.%s" .Cluster.metadata.name .Cluster.metadata.namespace | trunc 64 }}"
          insecure-flag: false
          {{- with .InfraCluster.spec.thumbprint }}
          thumbprint: "{{ upper . }}"
          {{- end }}
        vcenter:
          "vcenter.example.internal":
            datacenters: ["dc-1"]
        storageclass: {enabled: true, name: standard, default: true, expansion: true}
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata:
  name: vsphere-complete-network
  namespace: vsphere-complete
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: vsphere-complete
  repoURL: https://helm.cilium.io
  chartName: cilium
  version: "1.20.0"
  releaseName: cilium
  namespace: kube-system
  options:
    wait: true
  valuesTemplate: |
    ipam: {mode: kubernetes}
    routingMode: tunnel
    tunnelProtocol: vxlan
    tunnelPort: 8223
    # A second replica would need a second Node.
    operator: {replicas: 1}
    # Nobody would renew Hubble's certificates.
    hubble: {enabled: false}
