# clusterctl generate cluster vsphere-complete-topology -n vsphere-complete-topology -i vsphere --worker-machine-count 1 --flavor complete-topology --env examples/vsphere.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: vsphere-complete-topology
  labels:
    addons.clusterapi.io/network: cilium
    addons.clusterapi.io/class: vsphere-complete-cilium
  namespace: vsphere-complete-topology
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
      name: vsphere-complete-cilium
    version: v1.35.7
    controlPlane:
      replicas: 1
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: 1
    variables:
    - name: server
      value: vcenter.example.internal
    - name: thumbprint
      value: ''
    - name: credentials
      value: vsphere-complete-topology
    - name: endpointHost
      value: "127.77.0.12"
    - name: endpointPort
      value: 6443
    - name: vipInterface
      value: ''
    - name: kubeVipVersion
      value: v0.9.2
    - name: template
      value: ubuntu-2404-kube-v1.35.7
    - name: datacenter
      value: dc-1
    - name: datastore
      value: datastore-1
    - name: folder
      value: workload-clusters
    - name: resourcePool
      value: cluster-1/Resources
    - name: network
      value: VM Network
---
apiVersion: v1
kind: Secret
metadata:
  name: vsphere-complete-topology
  namespace: vsphere-complete-topology
stringData:
  username: administrator@vsphere.local
  password: simulated-password
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: vsphere-complete-cilium
  labels:
    addons.clusterapi.io/network: cilium
    addons.clusterapi.io/class: vsphere-complete-cilium
  namespace: vsphere-complete-topology
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: VSphereClusterTemplate
      name: vsphere-complete-cilium
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlaneTemplate
      name: vsphere-complete-cilium
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereMachineTemplate
        name: vsphere-complete-cilium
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
          name: vsphere-complete-cilium
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: VSphereMachineTemplate
          name: vsphere-complete-cilium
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
  - name: thumbprint
    required: true
    schema:
      openAPIV3Schema:
        description: Thumbprint of vCenter's certificate.
        type: string
        default: ''
  - name: credentials
    required: true
    schema:
      openAPIV3Schema:
        description: Name of the Secret with username and password.
        type: string
        minLength: 1
  - name: endpointHost
    required: true
    schema:
      openAPIV3Schema:
        description: A free address in the machines' network, for the API server.
        type: string
        minLength: 1
  - name: endpointPort
    required: true
    schema:
      openAPIV3Schema:
        description: Port of the API server.
        type: integer
        minimum: 1
        default: 6443
  - name: vipInterface
    required: true
    schema:
      openAPIV3Schema:
        description: Interface for that address; empty for the default one.
        type: string
        default: ''
  - name: kubeVipVersion
    required: true
    schema:
      openAPIV3Schema:
        description: Version of kube-vip.
        type: string
        default: v0.9.2
  - name: template
    required: true
    schema:
      openAPIV3Schema:
        description: Template of the machines. A version in its name, such as v1.35.3, follows upgrades.
        type: string
        minLength: 1
  - name: datastore
    required: true
    schema:
      openAPIV3Schema:
        description: Datastore of their disks.
        type: string
        minLength: 1
  - name: folder
    required: true
    schema:
      openAPIV3Schema:
        description: Folder of the machines.
        type: string
        minLength: 1
  - name: resourcePool
    required: true
    schema:
      openAPIV3Schema:
        description: Resource pool of the machines.
        type: string
        minLength: 1
  - name: network
    required: true
    schema:
      openAPIV3Schema:
        description: Network of the machines, with DHCP.
        type: string
        minLength: 1
  - name: numCPUs
    required: true
    schema:
      openAPIV3Schema:
        description: Processors of a machine.
        type: integer
        minimum: 1
        default: 2
  - name: memoryMiB
    required: true
    schema:
      openAPIV3Schema:
        description: Memory of a machine.
        type: integer
        minimum: 1
        default: 8192
  - name: sshPublicKey
    required: false
    schema:
      openAPIV3Schema:
        description: Public SSH key of the user capv.
        type: string
  - name: server
    required: true
    schema:
      openAPIV3Schema:
        description: Address of vCenter. The add-ons of this class are configured for it.
        type: string
        enum:
        - vcenter.example.internal
        default: vcenter.example.internal
  - name: datacenter
    required: true
    schema:
      openAPIV3Schema:
        description: Datacenter of the machines. The add-ons of this class are configured for it.
        type: string
        enum:
        - dc-1
        default: dc-1
  - name: zoneLabels
    required: true
    schema:
      openAPIV3Schema:
        description: Labels of the VSphereDeploymentZones to use; empty for all zones of the vCenter.
        type: object
        additionalProperties:
          type: string
        default: {}
  - name: images
    required: false
    schema:
      openAPIV3Schema:
        description: VM template for each Kubernetes version. It overrides template, and other versions are rejected.
        type: object
        maxProperties: 100
        additionalProperties:
          type: string
          maxLength: 512
          pattern: .
        x-kubernetes-validations:
        - rule: self.all(version, version.matches('^v1[.][0-9]+[.][0-9]+'))
          message: each key must be a full Kubernetes version, such as v1.35.7
  patches:
  - name: cluster
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/server
        valueFrom:
          variable: server
      - op: add
        path: /spec/template/spec/thumbprint
        valueFrom:
          variable: thumbprint
      - op: add
        path: /spec/template/spec/identityRef
        valueFrom:
          template: |
            kind: Secret
            name: {{ quote .credentials }}
      - op: add
        path: /spec/template/spec/controlPlaneEndpoint
        valueFrom:
          template: |
            host: {{ quote .endpointHost }}
            port: {{ .endpointPort }}
  - name: machines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereMachineTemplate
        matchResources:
          controlPlane: true
          machineDeploymentClass:
            names:
            - '*'
      jsonPatches:
      - op: add
        path: /spec/template/spec/template
        valueFrom:
          template: |
            {{ $version := coalesce .builtin.controlPlane.version .builtin.machineDeployment.version }}
            {{ regexReplaceAllLiteral `v1\.[0-9]+\.[0-9]+` .template $version | quote }}
      - op: add
        path: /spec/template/spec/datacenter
        valueFrom:
          variable: datacenter
      - op: add
        path: /spec/template/spec/datastore
        valueFrom:
          variable: datastore
      - op: add
        path: /spec/template/spec/folder
        valueFrom:
          variable: folder
      - op: add
        path: /spec/template/spec/resourcePool
        valueFrom:
          variable: resourcePool
      - op: add
        path: /spec/template/spec/numCPUs
        valueFrom:
          variable: numCPUs
      - op: add
        path: /spec/template/spec/memoryMiB
        valueFrom:
          variable: memoryMiB
      - op: add
        path: /spec/template/spec/network/devices
        valueFrom:
          template: |
            - networkName: {{ quote .network }}
              dhcp4: true
  - name: sshUser
    enabledIf: '{{ if .sshPublicKey }}true{{ end }}'
    definitions:
    - selector:
        apiVersion: controlplane.cluster.x-k8s.io/v1beta2
        kind: KubeadmControlPlaneTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/kubeadmConfigSpec/users
        valueFrom:
          template: |
            - name: capv
              sudo: ALL=(ALL) NOPASSWD:ALL
              sshAuthorizedKeys: [{{ quote .sshPublicKey }}]
    - selector:
        apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
        kind: KubeadmConfigTemplate
        matchResources:
          machineDeploymentClass:
            names:
            - '*'
      jsonPatches:
      - op: add
        path: /spec/template/spec/users
        valueFrom:
          template: |
            - name: capv
              sudo: ALL=(ALL) NOPASSWD:ALL
              sshAuthorizedKeys: [{{ quote .sshPublicKey }}]
  - name: bindPort
    definitions:
    - selector:
        apiVersion: controlplane.cluster.x-k8s.io/v1beta2
        kind: KubeadmControlPlaneTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/kubeadmConfigSpec/initConfiguration/localAPIEndpoint
        valueFrom:
          template: |
            bindPort: {{ .endpointPort }}
      - op: add
        path: /spec/template/spec/kubeadmConfigSpec/joinConfiguration/controlPlane
        valueFrom:
          template: |
            localAPIEndpoint:
              bindPort: {{ .endpointPort }}
  - name: kubeVip
    definitions:
    - selector:
        apiVersion: controlplane.cluster.x-k8s.io/v1beta2
        kind: KubeadmControlPlaneTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/kubeadmConfigSpec/files
        valueFrom:
          template: |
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
                    image: "ghcr.io/kube-vip/kube-vip:{{ .kubeVipVersion }}"
                    args: [manager]
                    env:
                    - {name: address, value: "{{ .endpointHost }}"}
                    - {name: port, value: "{{ .endpointPort }}"}
                    - {name: vip_arp, value: "true"}
                    - {name: vip_interface, value: "{{ .vipInterface }}"}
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
  - name: images
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereMachineTemplate
        matchResources:
          controlPlane: true
          machineDeploymentClass:
            names:
            - '*'
      jsonPatches:
      - op: add
        path: /spec/template/spec/template
        valueFrom:
          template: |
            {{/* To set the images of all Clusters, write: dict "VERSION" "IMAGE" "VERSION" "IMAGE" */}}
            {{ $ofClass := dict }}
            {{ $images := default $ofClass .images }}
            {{ $version := coalesce .builtin.controlPlane.version .builtin.machineDeployment.version }}
            {{ if $images }}
            {{ if not (hasKey $images $version) }}
            {{ fail (printf "images has no entry for Kubernetes %s, only for %s; add an image for that version" $version (keys $images | sortAlpha | join ", ")) }}
            {{ end }}
            {{ get $images $version | quote }}
            {{ else }}
            {{ regexReplaceAllLiteral `v1\.[0-9]+\.[0-9]+` .template $version | quote }}
            {{ end }}
  - name: zones
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/failureDomainSelector
        valueFrom:
          template: |
            matchLabels: {{ toJson .zoneLabels }}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereClusterTemplate
metadata:
  name: vsphere-complete-cilium
  namespace: vsphere-complete-topology
spec:
  template:
    spec:
      server: patched
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereMachineTemplate
metadata:
  name: vsphere-complete-cilium
  namespace: vsphere-complete-topology
spec:
  template:
    spec:
      template: patched
      powerOffMode: trySoft
      network:
        devices:
        - networkName: patched
          dhcp4: true
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: vsphere-complete-cilium
  namespace: vsphere-complete-topology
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
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata:
  name: vsphere-complete-cilium
  namespace: vsphere-complete-topology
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
        preKubeadmCommands:
        - hostnamectl set-hostname "{{ local_hostname }}"
        - 'if [ -f /run/kubeadm/kubeadm.yaml ]; then sed -i ''s#path: /etc/kubernetes/admin.conf#path: /etc/kubernetes/super-admin.conf#'' /etc/kubernetes/manifests/kube-vip.yaml; fi'
        initConfiguration:
          timeouts:
            kubernetesAPICallSeconds: 300
          nodeRegistration:
            name: '{{ local_hostname }}'
            kubeletExtraArgs:
            - name: cloud-provider
              value: external
        joinConfiguration:
          timeouts:
            kubernetesAPICallSeconds: 300
          nodeRegistration:
            name: '{{ local_hostname }}'
            kubeletExtraArgs:
            - name: cloud-provider
              value: external
---
apiVersion: v1
kind: Secret
metadata:
  name: vsphere-complete-cilium-addons
  namespace: vsphere-complete-topology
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
  name: vsphere-complete-cilium-cloud
  namespace: vsphere-complete-topology
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      addons.clusterapi.io/class: vsphere-complete-cilium
  repoURL: https://kubernetes.github.io/cloud-provider-vsphere
  chartName: vsphere-cpi
  version: "1.36.0"
  releaseName: vsphere-cpi
  namespace: kube-system
  options:
    wait: true
  valuesFrom:
  - secretName: vsphere-complete-cilium-addons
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
  name: vsphere-complete-cilium-storage
  namespace: vsphere-complete-topology
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      addons.clusterapi.io/class: vsphere-complete-cilium
  repoURL: https://vsphere-tmm.github.io/helm-charts
  chartName: vsphere-csi
  version: "3.8.1"
  releaseName: vsphere-csi
  namespace: vmware-system-csi
  options:
    wait: true
  valuesFrom:
  - secretName: vsphere-complete-cilium-addons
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
  name: vsphere-complete-cilium-network
  namespace: vsphere-complete-topology
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      addons.clusterapi.io/class: vsphere-complete-cilium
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
