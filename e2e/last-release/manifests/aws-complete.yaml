# clusterctl generate cluster aws-complete -n aws-complete -i aws --worker-machine-count 1 --flavor complete --env examples/aws.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: aws-complete
  namespace: aws-complete
  labels:
    cluster.x-k8s.io/cluster-name: aws-complete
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
    kind: AWSCluster
    name: aws-complete
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: aws-complete-control-plane
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata:
  name: aws-complete
  namespace: aws-complete
spec:
  region: eu-central-1
  sshKeyName: default
  controlPlaneLoadBalancer:
    loadBalancerType: nlb
    healthCheckProtocol: HTTPS
  network:
    vpc:
      availabilityZoneUsageLimit: 3
    cni:
      cniIngressRules:
      - description: Cilium VXLAN
        protocol: udp
        fromPort: 8472
        toPort: 8472
      - description: Cilium health
        protocol: tcp
        fromPort: 4240
        toPort: 4240
      - description: Cilium ping
        protocol: icmp
        fromPort: -1
        toPort: -1
      - description: Calico VXLAN
        protocol: udp
        fromPort: 4789
        toPort: 4789
      - description: Calico Typha
        protocol: tcp
        fromPort: 5473
        toPort: 5473
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: aws-complete-control-plane
  namespace: aws-complete
spec:
  replicas: 1
  version: v1.35.7
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: aws-complete-control-plane
  kubeadmConfigSpec:
    clusterConfiguration:
      controllerManager:
        extraArgs:
        - name: cloud-provider
          value: external
    initConfiguration:
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ ds.meta_data.local_hostname }}'
        kubeletExtraArgs:
        - name: cloud-provider
          value: external
    joinConfiguration:
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ ds.meta_data.local_hostname }}'
        kubeletExtraArgs:
        - name: cloud-provider
          value: external
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: aws-complete-control-plane
  namespace: aws-complete
spec:
  template:
    spec:
      instanceType: m5.large
      iamInstanceProfile: control-plane.cluster-api-provider-aws.sigs.k8s.io
      instanceMetadataOptions:
        httpTokens: required
        httpPutResponseHopLimit: 3
      rootVolume:
        size: 40
      sshKeyName: default
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: aws-complete-md-0
  namespace: aws-complete
spec:
  clusterName: aws-complete
  replicas: 1
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: aws-complete
      cluster.x-k8s.io/deployment-name: aws-complete-md-0
  template:
    metadata:
      annotations:
        machines.clusterapi.io/spread: ''
      labels:
        cluster.x-k8s.io/cluster-name: aws-complete
        cluster.x-k8s.io/deployment-name: aws-complete-md-0
    spec:
      clusterName: aws-complete
      version: v1.35.7
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: aws-complete-md-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: aws-complete-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: aws-complete-md-0
  namespace: aws-complete
spec:
  template:
    spec:
      instanceType: m5.large
      iamInstanceProfile: nodes.cluster-api-provider-aws.sigs.k8s.io
      instanceMetadataOptions:
        httpTokens: required
        httpPutResponseHopLimit: 1
      rootVolume:
        size: 40
      sshKeyName: default
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: aws-complete-md-0
  namespace: aws-complete
spec:
  template:
    spec:
      joinConfiguration:
        timeouts:
          kubernetesAPICallSeconds: 300
        nodeRegistration:
          name: '{{ ds.meta_data.local_hostname }}'
          kubeletExtraArgs:
          - name: cloud-provider
            value: external
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  name: aws-complete-md-0
  namespace: aws-complete
spec:
  clusterName: aws-complete
  selector:
    matchLabels:
      cluster.x-k8s.io/deployment-name: aws-complete-md-0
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
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata:
  name: aws-complete-cloud
  namespace: aws-complete
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: aws-complete
  repoURL: https://kubernetes.github.io/cloud-provider-aws
  chartName: aws-cloud-controller-manager
  version: "0.0.11"
  releaseName: aws-cloud-controller-manager
  namespace: kube-system
  options:
    wait: true
  valuesTemplate: |
    {{- $minor := (semver .ControlPlane.spec.version).Minor }}
    {{- $tag := get (dict "25" "v1.25.15" "26" "v1.26.14" "27" "v1.27.10" "28" "v1.28.11" "29" "v1.29.10" "30" "v1.30.10" "31" "v1.31.9" "32" "v1.32.8" "33" "v1.33.4" "34" "v1.34.3" "35" "v1.35.2" "36" "v1.36.1" "37" "v1.37.0") ($minor | max 25 | min 37 | toString) }}
    image:
      tag: {{ $tag }}
    args:
    - --v=2
    - --cloud-provider=aws
    - --cluster-name={{ .Cluster.metadata.name }}
    - --configure-cloud-routes=false
    hostNetworking: true
    tolerations: [{operator: Exists}]
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata:
  name: aws-complete-storage
  namespace: aws-complete
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: aws-complete
  repoURL: https://kubernetes-sigs.github.io/aws-ebs-csi-driver
  chartName: aws-ebs-csi-driver
  version: "2.63.1"
  releaseName: aws-ebs-csi-driver
  namespace: kube-system
  options:
    wait: true
  valuesTemplate: |
    controller:
      region: "{{ .InfraCluster.spec.region }}"
      k8sTagClusterId: "{{ .Cluster.metadata.name }}"
      # Only the control plane's role may manage volumes.
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations:
      - {key: node-role.kubernetes.io/control-plane, operator: Exists}
    node: {hostNetwork: true, enableWindows: false}
    storageClasses:
    - name: standard
      annotations: {storageclass.kubernetes.io/is-default-class: "true"}
      volumeBindingMode: WaitForFirstConsumer
      allowVolumeExpansion: true
      parameters: {type: gp3, encrypted: "true"}
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata:
  name: aws-complete-network
  namespace: aws-complete
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: aws-complete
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
    # A second replica would need a second Node.
    operator: {replicas: 1}
    # Nobody would renew Hubble's certificates.
    hubble: {enabled: false}
