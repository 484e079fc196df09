# clusterctl generate cluster aws-complete-topology -n aws-complete-topology -i aws --worker-machine-count 1 --flavor complete-topology --env examples/aws.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: aws-complete-topology
  labels:
    addons.clusterapi.io/network: cilium
    addons.clusterapi.io/class: aws-complete-cilium
  namespace: aws-complete-topology
spec:
  clusterNetwork:
    pods:
      cidrBlocks:
      - 192.168.0.0/16
    services:
      cidrBlocks:
      - 10.96.0.0/12
  topology:
    classRef:
      name: aws-complete-cilium
    version: v1.35.7
    controlPlane:
      replicas: 1
      variables:
        overrides:
        - name: instanceType
          value: m5.large
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: 1
    variables:
    - name: region
      value: eu-central-1
    - name: sshKeyName
      value: default
    - name: instanceType
      value: m5.large
    - name: controlPlaneProfile
      value: control-plane.cluster-api-provider-aws.sigs.k8s.io
    - name: nodeProfile
      value: nodes.cluster-api-provider-aws.sigs.k8s.io
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: aws-complete-cilium
  labels:
    addons.clusterapi.io/network: cilium
    addons.clusterapi.io/class: aws-complete-cilium
  namespace: aws-complete-topology
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: AWSClusterTemplate
      name: aws-complete-cilium
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlaneTemplate
      name: aws-complete-cilium
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        name: aws-complete-cilium
    healthCheck:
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
  workers:
    machineDeployments:
    - class: worker
      metadata:
        annotations:
          machines.clusterapi.io/spread: ''
      bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
          kind: KubeadmConfigTemplate
          name: aws-complete-cilium
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: AWSMachineTemplate
          name: aws-complete-cilium
      healthCheck:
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
  variables:
  - name: region
    required: true
    schema:
      openAPIV3Schema:
        description: Region of the cluster.
        type: string
        minLength: 1
  - name: sshKeyName
    required: true
    schema:
      openAPIV3Schema:
        description: Key pair of the instances; empty for none.
        type: string
        default: ''
  - name: instanceType
    required: true
    schema:
      openAPIV3Schema:
        description: Type of the instances.
        type: string
        default: m5.large
  - name: controlPlaneProfile
    required: true
    schema:
      openAPIV3Schema:
        description: Instance profile of the control plane. The add-ons use its role.
        type: string
        default: control-plane.cluster-api-provider-aws.sigs.k8s.io
  - name: nodeProfile
    required: true
    schema:
      openAPIV3Schema:
        description: Instance profile of the workers.
        type: string
        default: nodes.cluster-api-provider-aws.sigs.k8s.io
  - name: images
    required: false
    schema:
      openAPIV3Schema:
        description: Your own AMI ID for each Kubernetes version. Other versions are rejected.
        type: object
        maxProperties: 100
        additionalProperties:
          type: string
          maxLength: 512
          pattern: ^ami-[0-9a-z]+$
        x-kubernetes-validations:
        - rule: self.all(version, version.matches('^v1[.][0-9]+[.][0-9]+'))
          message: each key must be a full Kubernetes version, such as v1.35.7
  - name: imageLookupOrg
    required: false
    schema:
      openAPIV3Schema:
        description: AWS account in which your own images are looked up. Without it or images, Machines boot upstream's trial images.
        type: string
        pattern: ^([0-9]{12})?$
  - name: imageLookupFormat
    required: false
    schema:
      openAPIV3Schema:
        description: Name pattern of the images in that account, such as nodes-v{{.K8sVersion}}-*. The newest match is used.
        type: string
        pattern: ^$|\.K8sVersion
  patches:
  - name: cluster
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/region
        valueFrom:
          variable: region
      - op: add
        path: /spec/template/spec/sshKeyName
        valueFrom:
          variable: sshKeyName
  - name: machines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        matchResources:
          controlPlane: true
          machineDeploymentClass:
            names:
            - '*'
      jsonPatches:
      - op: add
        path: /spec/template/spec/instanceType
        valueFrom:
          variable: instanceType
      - op: add
        path: /spec/template/spec/sshKeyName
        valueFrom:
          variable: sshKeyName
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/iamInstanceProfile
        value: control-plane.cluster-api-provider-aws.sigs.k8s.io
  - name: requirePodNetwork
    enabledIf: |
      {{ if not .builtin.cluster.network.pods }}{{ fail "set spec.clusterNetwork.pods.cidrBlocks in the Cluster" }}{{ end }}
    definitions:
    - selector:
        apiVersion: controlplane.cluster.x-k8s.io/v1beta2
        kind: KubeadmControlPlaneTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/rollout
        value: {}
  - name: imageLookupOrg
    enabledIf: '{{ if and .imageLookupOrg (not .images) }}true{{ end }}'
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        matchResources:
          controlPlane: true
          machineDeploymentClass:
            names:
            - '*'
      jsonPatches:
      - op: add
        path: /spec/template/spec/imageLookupOrg
        valueFrom:
          variable: imageLookupOrg
  - name: imageLookupFormat
    enabledIf: '{{ if and .imageLookupFormat (not .images) }}true{{ end }}'
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        matchResources:
          controlPlane: true
          machineDeploymentClass:
            names:
            - '*'
      jsonPatches:
      - op: add
        path: /spec/template/spec/imageLookupFormat
        valueFrom:
          template: |
            {{ if not .imageLookupOrg }}{{ fail "imageLookupFormat requires imageLookupOrg; set it to the AWS account that owns the images" }}{{ end }}
            {{ quote .imageLookupFormat }}
  - name: images
    enabledIf: '{{ if .images }}true{{ end }}'
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        matchResources:
          controlPlane: true
          machineDeploymentClass:
            names:
            - '*'
      jsonPatches:
      - op: add
        path: /spec/template/spec/ami
        valueFrom:
          template: |
            {{ $images := .images }}
            {{ $version := coalesce .builtin.controlPlane.version .builtin.machineDeployment.version }}
            {{ if not (hasKey $images $version) }}
            {{ fail (printf "images has no entry for Kubernetes %s, only for %s; add an image for that version" $version (keys $images | sortAlpha | join ", ")) }}
            {{ end }}
            id: {{ get $images $version | quote }}
  - name: profiles
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/iamInstanceProfile
        valueFrom:
          variable: controlPlaneProfile
      - op: add
        path: /spec/template/spec/instanceMetadataOptions
        value:
          httpTokens: required
          httpPutResponseHopLimit: 3
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        matchResources:
          machineDeploymentClass:
            names:
            - '*'
      jsonPatches:
      - op: add
        path: /spec/template/spec/iamInstanceProfile
        valueFrom:
          variable: nodeProfile
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSClusterTemplate
metadata:
  name: aws-complete-cilium
  namespace: aws-complete-topology
spec:
  template:
    spec:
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
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: aws-complete-cilium
  namespace: aws-complete-topology
spec:
  template:
    spec:
      instanceType: patched
      instanceMetadataOptions:
        httpTokens: required
        httpPutResponseHopLimit: 1
      rootVolume:
        size: 40
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: aws-complete-cilium
  namespace: aws-complete-topology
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
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata:
  name: aws-complete-cilium
  namespace: aws-complete-topology
spec:
  template:
    spec:
      rollout:
        before:
          certificatesExpiryDays: 30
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
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata:
  name: aws-complete-cilium-cloud
  namespace: aws-complete-topology
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      addons.clusterapi.io/class: aws-complete-cilium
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
  name: aws-complete-cilium-storage
  namespace: aws-complete-topology
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      addons.clusterapi.io/class: aws-complete-cilium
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
  name: aws-complete-cilium-network
  namespace: aws-complete-topology
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      addons.clusterapi.io/class: aws-complete-cilium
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
