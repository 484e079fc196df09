# clusterctl generate cluster azure-complete-topology -n azure-complete-topology -i azure --worker-machine-count 1 --flavor complete-topology --env examples/azure.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: azure-complete-topology
  labels:
    addons.clusterapi.io/network: cilium
    addons.clusterapi.io/class: azure-complete-cilium
  namespace: azure-complete-topology
spec:
  clusterNetwork:
    pods:
      cidrBlocks:
      - 192.168.0.0/16
    services:
      cidrBlocks:
      - 172.20.0.0/16
  topology:
    classRef:
      name: azure-complete-cilium
    version: v1.35.7
    controlPlane:
      replicas: 1
      variables:
        overrides:
        - name: vmSize
          value: Standard_D2s_v5
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: 1
    variables:
    - name: location
      value: eastus2
    - name: subscriptionID
      value: "00000000-0000-0000-0000-000000000001"
    - name: resourceGroup
      value: azure-complete-topology
    - name: identity
      value: azure-complete-topology
    - name: vmSize
      value: Standard_D2s_v5
    - name: sshPublicKey
      value: ''
    - name: controlPlaneIdentity
      value: /subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/capz-ci/providers/Microsoft.ManagedIdentity/userAssignedIdentities/cloud-provider-user-identity
---
apiVersion: v1
kind: Secret
metadata:
  name: azure-complete-topology-identity
  namespace: azure-complete-topology
stringData:
  clientSecret: simulated-password
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureClusterIdentity
metadata:
  name: azure-complete-topology
  namespace: azure-complete-topology
spec:
  type: ServicePrincipal
  clientSecret:
    name: azure-complete-topology-identity
    namespace: azure-complete-topology
  tenantID: "00000000-0000-0000-0000-000000000002"
  clientID: "00000000-0000-0000-0000-000000000003"
  allowedNamespaces:
    list:
    - azure-complete-topology
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: azure-complete-cilium
  labels:
    addons.clusterapi.io/network: cilium
    addons.clusterapi.io/class: azure-complete-cilium
  namespace: azure-complete-topology
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: AzureClusterTemplate
      name: azure-complete-cilium
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlaneTemplate
      name: azure-complete-cilium
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureMachineTemplate
        name: azure-complete-cilium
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
          name: azure-complete-cilium
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
          kind: AzureMachineTemplate
          name: azure-complete-cilium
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
  - name: location
    required: true
    schema:
      openAPIV3Schema:
        description: Region of the cluster.
        type: string
        minLength: 1
  - name: subscriptionID
    required: true
    schema:
      openAPIV3Schema:
        description: Subscription of the cluster.
        type: string
        minLength: 1
  - name: resourceGroup
    required: true
    schema:
      openAPIV3Schema:
        description: Resource group of the cluster.
        type: string
        minLength: 1
  - name: identity
    required: true
    schema:
      openAPIV3Schema:
        description: Name of the AzureClusterIdentity.
        type: string
        minLength: 1
  - name: vmSize
    required: true
    schema:
      openAPIV3Schema:
        description: Size of the virtual machines.
        type: string
        default: Standard_D2s_v5
  - name: sshPublicKey
    required: true
    schema:
      openAPIV3Schema:
        description: Public SSH key in base64; empty for none.
        type: string
        default: ''
  - name: controlPlaneIdentity
    required: true
    schema:
      openAPIV3Schema:
        description: Resource ID of the managed identity that the add-ons use.
        type: string
        minLength: 1
  - name: images
    required: false
    schema:
      openAPIV3Schema:
        description: Resource ID of your own image for each Kubernetes version. Other versions are rejected.
        type: object
        maxProperties: 100
        additionalProperties:
          type: string
          maxLength: 512
          pattern: ^/subscriptions/.+
        x-kubernetes-validations:
        - rule: self.all(version, version.matches('^v1[.][0-9]+[.][0-9]+'))
          message: each key must be a full Kubernetes version, such as v1.35.7
  - name: galleryImage
    required: false
    schema:
      openAPIV3Schema:
        description: Resource ID of your own gallery image definition, whose latest version is used. The Kubernetes version in its name, such as v1.35.7, follows upgrades. Without it or images, Machines boot upstream's trial images.
        type: string
        pattern: ^(/subscriptions/[^/]+/resourceGroups/[^/]+/providers/Microsoft\.Compute/galleries/[^/]+/images/[^/]*v1\.[0-9]+\.[0-9]+[^/]*)?$
  patches:
  - name: cluster
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/location
        valueFrom:
          variable: location
      - op: add
        path: /spec/template/spec/subscriptionID
        valueFrom:
          variable: subscriptionID
      - op: add
        path: /spec/template/spec/resourceGroup
        valueFrom:
          variable: resourceGroup
      - op: add
        path: /spec/template/spec/identityRef/name
        valueFrom:
          variable: identity
  - name: machines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureMachineTemplate
        matchResources:
          controlPlane: true
          machineDeploymentClass:
            names:
            - '*'
      jsonPatches:
      - op: add
        path: /spec/template/spec/vmSize
        valueFrom:
          variable: vmSize
      - op: add
        path: /spec/template/spec/sshPublicKey
        valueFrom:
          variable: sshPublicKey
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
  - name: galleryImage
    enabledIf: '{{ if and .galleryImage (not .images) }}true{{ end }}'
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureMachineTemplate
        matchResources:
          controlPlane: true
          machineDeploymentClass:
            names:
            - '*'
      jsonPatches:
      - op: add
        path: /spec/template/spec/image
        valueFrom:
          template: |
            {{ $id := splitList "/" .galleryImage }}
            {{ $version := coalesce .builtin.controlPlane.version .builtin.machineDeployment.version }}
            computeGallery:
              subscriptionID: {{ index $id 2 | quote }}
              resourceGroup: {{ index $id 4 | quote }}
              gallery: {{ index $id 8 | quote }}
              name: {{ regexReplaceAllLiteral `v1\.[0-9]+\.[0-9]+` (index $id 10) $version | quote }}
              version: latest
  - name: images
    enabledIf: '{{ if .images }}true{{ end }}'
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureMachineTemplate
        matchResources:
          controlPlane: true
          machineDeploymentClass:
            names:
            - '*'
      jsonPatches:
      - op: add
        path: /spec/template/spec/image
        valueFrom:
          template: |
            {{ $images := .images }}
            {{ $version := coalesce .builtin.controlPlane.version .builtin.machineDeployment.version }}
            {{ if not (hasKey $images $version) }}
            {{ fail (printf "images has no entry for Kubernetes %s, only for %s; add an image for that version" $version (keys $images | sortAlpha | join ", ")) }}
            {{ end }}
            id: {{ get $images $version | quote }}
  - name: addOnCredentials
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/identity
        value: UserAssigned
      - op: add
        path: /spec/template/spec/userAssignedIdentities
        valueFrom:
          template: |
            - providerID: {{ print "azure://" .controlPlaneIdentity | quote }}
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
            - path: /etc/kubernetes/azure.json
              owner: root:root
              permissions: "0644"
              contentFrom:
                secret:
                  name: "{{ .builtin.controlPlane.machineTemplate.infrastructureRef.name }}-azure-json"
                  key: control-plane-azure.json
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureClusterTemplate
metadata:
  name: azure-complete-cilium
  namespace: azure-complete-topology
spec:
  template:
    spec:
      location: patched
      identityRef:
        kind: AzureClusterIdentity
        name: patched
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata:
  name: azure-complete-cilium
  namespace: azure-complete-topology
spec:
  template:
    spec:
      vmSize: patched
      osDisk:
        osType: Linux
        diskSizeGB: 128
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: azure-complete-cilium
  namespace: azure-complete-topology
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
  name: azure-complete-cilium
  namespace: azure-complete-topology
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
  name: azure-complete-cilium-cloud
  namespace: azure-complete-topology
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      addons.clusterapi.io/class: azure-complete-cilium
  repoURL: https://raw.githubusercontent.com/kubernetes-sigs/cloud-provider-azure/master/helm/repo
  chartName: cloud-provider-azure
  version: "1.36.0"
  releaseName: cloud-provider-azure
  namespace: kube-system
  options:
    wait: true
  valuesTemplate: |
    {{- $minor := (semver .ControlPlane.spec.version).Minor }}
    {{- $tag := get (dict "25" "v1.25.24" "26" "v1.26.22" "27" "v1.27.21" "28" "v1.28.14" "29" "v1.29.15" "30" "v1.30.15" "31" "v1.31.12" "32" "v1.32.17" "33" "v1.33.12" "34" "v1.34.9" "35" "v1.35.4" "36" "v1.36.0" "37" "v1.37.0") ($minor | max 25 | min 37 | toString) }}
    infra:
      clusterName: "{{ .Cluster.metadata.name }}"
    cloudNodeManager:
      imageTag: {{ $tag }}
    cloudControllerManager:
      imageTag: {{ $tag }}
      clusterCIDR: "{{ join "," .Cluster.spec.clusterNetwork.pods.cidrBlocks }}"
      allocateNodeCidrs: "false"
      configureCloudRoutes: "false"
      # A new Pod needs the old Pod's port on the host.
      updateStrategy: {type: Recreate}
      tolerations:
      - {key: node-role.kubernetes.io/control-plane, operator: Exists}
      - {key: node.cloudprovider.kubernetes.io/uninitialized, operator: Exists}
      - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoSchedule}
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata:
  name: azure-complete-cilium-storage
  namespace: azure-complete-topology
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      addons.clusterapi.io/class: azure-complete-cilium
  repoURL: https://raw.githubusercontent.com/kubernetes-sigs/azuredisk-csi-driver/master/charts
  chartName: azuredisk-csi-driver
  version: "1.34.5"
  releaseName: azuredisk-csi-driver
  namespace: kube-system
  options:
    wait: true
  valuesTemplate: |
    # Only the control plane has azure.json and an identity.
    controller: {runOnControlPlane: true, replicas: 1}
    linux:
      getNodeInfoFromLabels: true
      # The driver registers the zone once, so it must wait until cloud-node-manager has set the label.
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchExpressions:
            - {key: topology.kubernetes.io/zone, operator: Exists}
            - {key: type, operator: NotIn, values: [virtual-kubelet]}
    windows: {enabled: false}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: azure-complete-cilium-storage-class
  namespace: azure-complete-topology
data:
  class.yaml: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: standard
      annotations: {storageclass.kubernetes.io/is-default-class: "true"}
    provisioner: disk.csi.azure.com
    volumeBindingMode: WaitForFirstConsumer
    allowVolumeExpansion: true
    parameters: {skuName: StandardSSD_LRS}
---
apiVersion: addons.cluster.x-k8s.io/v1beta2
kind: ClusterResourceSet
metadata:
  name: azure-complete-cilium-storage-class
  namespace: azure-complete-topology
spec:
  clusterSelector:
    matchLabels:
      addons.clusterapi.io/class: azure-complete-cilium
  resources:
  - kind: ConfigMap
    name: azure-complete-cilium-storage-class
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata:
  name: azure-complete-cilium-network
  namespace: azure-complete-topology
  annotations:
    addons.clusterapi.io/keep-releases: ''
spec:
  clusterSelector:
    matchLabels:
      addons.clusterapi.io/class: azure-complete-cilium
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
