# clusterctl generate cluster vsphere-topology -n vsphere-topology -i vsphere --worker-machine-count 1 --flavor topology --env examples/vsphere.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: vsphere-topology
  namespace: vsphere-topology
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
      name: vsphere-kubeadm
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
      value: vsphere-topology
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
  name: vsphere-topology
  namespace: vsphere-topology
stringData:
  username: administrator@vsphere.local
  password: simulated-password
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: vsphere-kubeadm
  namespace: vsphere-topology
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: VSphereClusterTemplate
      name: vsphere-kubeadm
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlaneTemplate
      name: vsphere-kubeadm
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereMachineTemplate
        name: vsphere-kubeadm
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
          kind: KubeadmConfigTemplate
          name: vsphere-kubeadm
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: VSphereMachineTemplate
          name: vsphere-kubeadm
      healthCheck:
        checks:
          nodeStartupTimeoutSeconds: 1200
          unhealthyNodeConditions:
          - type: Ready
            status: Unknown
            timeoutSeconds: 600
        remediation:
          triggerIf:
            unhealthyLessThanOrEqualTo: 40%
  variables:
  - name: server
    required: true
    schema:
      openAPIV3Schema:
        description: Address of vCenter.
        type: string
        minLength: 1
  - name: datacenter
    required: true
    schema:
      openAPIV3Schema:
        description: Datacenter of the machines.
        type: string
        minLength: 1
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
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereClusterTemplate
metadata:
  name: vsphere-kubeadm
  namespace: vsphere-topology
spec:
  template:
    spec:
      server: patched
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereMachineTemplate
metadata:
  name: vsphere-kubeadm
  namespace: vsphere-topology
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
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata:
  name: vsphere-kubeadm
  namespace: vsphere-topology
spec:
  template:
    spec:
      kubeadmConfigSpec:
        preKubeadmCommands:
        - hostnamectl set-hostname "{{ local_hostname }}"
        - 'if [ -f /run/kubeadm/kubeadm.yaml ]; then sed -i ''s#path: /etc/kubernetes/admin.conf#path: /etc/kubernetes/super-admin.conf#'' /etc/kubernetes/manifests/kube-vip.yaml; fi'
        initConfiguration:
          timeouts:
            kubernetesAPICallSeconds: 300
          nodeRegistration:
            name: '{{ local_hostname }}'
            kubeletExtraArgs:
            - name: provider-id
              value: vsphere://{{ ds.meta_data.bios_uuid }}
        joinConfiguration:
          timeouts:
            kubernetesAPICallSeconds: 300
          nodeRegistration:
            name: '{{ local_hostname }}'
            kubeletExtraArgs:
            - name: provider-id
              value: vsphere://{{ ds.meta_data.bios_uuid }}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: vsphere-kubeadm
  namespace: vsphere-topology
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
