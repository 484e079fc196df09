apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: c1, namespace: default}
spec:
  clusterNetwork: {pods: {cidrBlocks: [192.168.0.0/16]}}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: c1}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSCluster, name: c1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: cc1, namespace: default}
spec:
  infrastructure:
    templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSClusterTemplate, name: t}
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: t}
    machineInfrastructure:
      templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: t}
  workers:
    machineDeployments:
    - class: default-worker
      bootstrap:
        templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: t}
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: w}
  variables:
  - {name: region, required: true, schema: {openAPIV3Schema: {type: string, default: us-east-1}}}
  patches:
  - name: region
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSClusterTemplate
        matchResources: {infrastructureCluster: true}
      jsonPatches:
      - {op: add, path: /spec/template/spec/region, valueFrom: {variable: region}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata: {name: m1, namespace: default}
spec:
  clusterName: c1
  version: v1.33.1
  bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: m1}}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: m1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata: {name: ms1, namespace: default}
spec:
  clusterName: c1
  replicas: 2
  selector: {}
  template:
    spec:
      clusterName: c1
      version: v1.33.1
      bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: t}}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: t}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: md1, namespace: default}
spec:
  clusterName: c1
  replicas: 2
  selector: {matchLabels: null}
  template:
    spec:
      clusterName: c1
      version: v1.33.1
      bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: t}}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: t}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: mp1, namespace: default}
spec:
  clusterName: c1
  template:
    spec:
      clusterName: c1
      version: v1.33.1
      bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: mp1}}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachinePool, name: mp1}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachinePool
metadata: {name: mp1, namespace: default}
spec: {awsLaunchTemplate: {instanceType: m5.large}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachinePoolTemplate
metadata: {name: mpt1, namespace: default}
spec: {template: {spec: {awsLaunchTemplate: {instanceType: m5.large}}}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: AWSManagedControlPlane
metadata: {name: eks.1, namespace: default}
spec: {region: eu-west-1, version: v1.34.1, endpointAccess: {public: true}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: AWSManagedControlPlaneTemplate
metadata: {name: eks.1, namespace: default}
spec: {template: {spec: {region: eu-west-1}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedCluster
metadata: {name: eks.1, namespace: default}
spec: {}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedMachinePool
metadata: {name: eks.1, namespace: default}
spec: {instanceType: m5.large}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSFargateProfile
metadata: {name: eks.1, namespace: default}
spec: {clusterName: eks, selectors: [{namespace: default}]}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedClusterTemplate
metadata: {name: eks.1, namespace: default}
spec: {template: {spec: {}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: NodeadmConfig
metadata: {name: eks.1, namespace: default}
spec: {kubelet: {config: {maxPods: 58}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: NodeadmConfigTemplate
metadata: {name: eks.1, namespace: default}
spec: {template: {}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata: {name: mhc1, namespace: default}
spec:
  clusterName: c1
  selector: {matchLabels: {pool: a}}
  checks: {unhealthyNodeConditions: [{type: Ready, status: Unknown, timeoutSeconds: 300}]}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDrainRule
metadata: {name: mdr1, namespace: default}
spec:
  drain: {behavior: Drain, order: -5}
  machines: [{selector: {matchLabels: {os: linux}}, clusterSelector: {matchLabels: {stage: production}}}]
  pods: [{selector: {matchLabels: {app: web}}, namespaceSelector: {matchLabels: {team: a}}}]
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfig
metadata: {name: kc1, namespace: default}
spec: {joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: cloud-provider, value: external}]}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: kct1, namespace: default}
spec: {template: {spec: {joinConfiguration: {nodeRegistration: {name: n}}}}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: kcp1, namespace: default}
spec:
  replicas: 3
  version: v1.33.1
  machineTemplate:
    spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: t}}
  kubeadmConfigSpec:
    clusterConfiguration: {certificatesDir: /etc/kubernetes/pki, dns: {imageTag: v1.12.0}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata: {name: kcpt1, namespace: default}
spec: {template: {spec: {kubeadmConfigSpec: {initConfiguration: {nodeRegistration: {name: n}}}}}}
---
apiVersion: addons.cluster.x-k8s.io/v1beta2
kind: ClusterResourceSet
metadata: {name: crs1, namespace: default}
spec:
  clusterSelector: {matchLabels: {cni: calico}}
  resources: [{kind: ConfigMap, name: calico}]
---
apiVersion: operations.clusterapi.io/v1alpha1
kind: SnapshotStore
metadata: {name: o1, namespace: default}
spec: {folder: {name: nightly}, encryption: {secretName: keys}}
---
apiVersion: operations.clusterapi.io/v1alpha1
kind: EtcdSnapshotSchedule
metadata: {name: o1, namespace: default}
spec: {clusterSelector: {matchLabels: {tier: prod}}, storeName: o1, every: 1h, keep: {hourly: 24}}
---
apiVersion: operations.clusterapi.io/v1alpha1
kind: EtcdSnapshot
metadata: {name: o1, namespace: default}
spec: {clusterName: c1, storeName: o1}
---
apiVersion: operations.clusterapi.io/v1alpha1
kind: EtcdRestore
metadata: {name: o1, namespace: default}
spec: {clusterName: c1, clusterUID: u1, snapshotName: o1, destroyControlPlane: true}
---
apiVersion: operations.clusterapi.io/v1alpha1
kind: DeletionRequest
metadata: {name: o1, namespace: default}
spec: {clusterName: c1, clusterUID: u1, gracePeriod: 24h}
---
apiVersion: operations.clusterapi.io/v1alpha1
kind: MaintenanceWindow
metadata: {name: o1, namespace: default}
spec: {clusterSelector: {}, windows: [{start: "02:00", duration: 4h}]}
---
apiVersion: operations.clusterapi.io/v1alpha1
kind: WorkloadCheck
metadata: {name: o1, namespace: default}
spec: {clusterSelector: {}, rules: [{apiVersion: apps/v1, kind: Deployment, expression: "has(object.status)"}]}
---
apiVersion: operations.clusterapi.io/v1alpha1
kind: RolloutPolicy
metadata: {name: o1, namespace: default}
spec: {stages: [{name: all, clusterSelector: {}}]}
---
apiVersion: operations.clusterapi.io/v1alpha1
kind: UpgradeCheck
metadata: {name: o1, namespace: default}
spec: {clusterName: c1}
---
apiVersion: operations.clusterapi.io/v1alpha1
kind: CredentialRotation
metadata: {name: o1, namespace: default}
spec: {clusterName: c1, targets: [ClusterCA]}
---
apiVersion: operations.clusterapi.io/v1alpha1
kind: AccessGrant
metadata: {name: o1, namespace: default}
spec: {clusterName: c1, user: u1, role: view, publicKey: "-----BEGIN PUBLIC KEY-----MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEjLONUarXOK6W/O0AWyxCMUhInOS2c2hMASrSLsjq9I4lmvkboLSHWCxxI0AVm74UCpIN8UrubiuIaEu7uCBphQ==-----END PUBLIC KEY-----"}
---
apiVersion: runtime.cluster.x-k8s.io/v1beta2
kind: ExtensionConfig
metadata: {name: ext}
spec: {clientConfig: {service: {namespace: tools, name: ext}}}
---
apiVersion: addons.cluster.x-k8s.io/v1beta2
kind: ClusterResourceSetBinding
metadata: {name: c1, namespace: default}
spec: {clusterName: c1}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata: {name: ac1, namespace: default}
spec: {region: eu-west-1, controlPlaneLoadBalancer: {loadBalancerType: nlb, healthCheckProtocol: HTTPS}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSClusterTemplate
metadata: {name: act1, namespace: default}
spec: {template: {spec: {region: eu-west-1, controlPlaneLoadBalancer: {loadBalancerType: nlb}}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachine
metadata: {name: am1, namespace: default}
spec: {instanceType: m5.large}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: amt1, namespace: default}
spec: {template: {spec: {instanceType: m5.large, sshKeyName: default}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSClusterControllerIdentity
metadata: {name: default}
spec: {allowedNamespaces: {}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSClusterRoleIdentity
metadata: {name: role}
spec:
  roleARN: arn:aws:iam::1:role/r
  sourceIdentityRef: {kind: AWSClusterControllerIdentity, name: default}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSClusterStaticIdentity
metadata: {name: static}
spec: {secretRef: key}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasCluster
metadata: {name: mc1, namespace: default}
spec: {dnsDomain: maas.example.org}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasClusterTemplate
metadata: {name: mct1, namespace: default}
spec: {template: {spec: {dnsDomain: maas.example.org}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasMachine
metadata: {name: mm1, namespace: default}
spec: {minCPU: 4, minMemory: 8192, image: custom/ubuntu, tags: [worker]}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasMachineTemplate
metadata: {name: mmt1, namespace: default}
spec: {template: {spec: {minCPU: 4, minMemory: 8192, image: custom/ubuntu}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereCluster
metadata: {name: vc1, namespace: default}
spec:
  server: vcenter.example.internal
  controlPlaneEndpoint: {host: 10.0.0.10, port: 6443}
  identityRef: {kind: Secret, name: vc1}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereClusterTemplate
metadata: {name: vct1, namespace: default}
spec: {template: {spec: {server: vcenter.example.internal}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereMachine
metadata: {name: vm1, namespace: default}
spec:
  template: ubuntu
  network: {devices: [{networkName: VM Network, dhcp4: true}]}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereMachineTemplate
metadata: {name: vmt1, namespace: default}
spec: {template: {spec: {template: ubuntu, network: {devices: [{networkName: VM Network, dhcp4: true}]}}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereVM
metadata: {name: vv1, namespace: default}
spec: {template: ubuntu, network: {devices: [{networkName: VM Network, dhcp4: true}]}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereFailureDomain
metadata: {name: fd1}
spec:
  region: {name: r1, type: Datacenter, tagCategory: k8s-region}
  zone: {name: z1, type: ComputeCluster, tagCategory: k8s-zone}
  topology: {datacenter: dc-1, computeCluster: cluster-1, networks: [VM Network]}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereDeploymentZone
metadata: {name: dz1}
spec: {server: vcenter.example.internal, failureDomain: fd1, placementConstraint: {resourcePool: pool}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereClusterIdentity
metadata: {name: account}
spec: {secretName: account, allowedNamespaces: {selector: {}}}
---
apiVersion: ipam.cluster.x-k8s.io/v1alpha2
kind: InClusterIPPool
metadata: {name: pool, namespace: default}
spec: {addresses: [10.0.0.10-10.0.0.20], prefix: 24, gateway: 10.0.0.1}
---
apiVersion: ipam.cluster.x-k8s.io/v1alpha2
kind: GlobalInClusterIPPool
metadata: {name: pool}
spec: {addresses: ["fd00::/64"], prefix: 64}
---
apiVersion: ipam.cluster.x-k8s.io/v1beta2
kind: IPAddressClaim
metadata: {name: claim, namespace: default}
spec:
  poolRef: {apiGroup: ipam.cluster.x-k8s.io, kind: InClusterIPPool, name: pool}
---
apiVersion: ipam.cluster.x-k8s.io/v1beta2
kind: IPAddress
metadata: {name: claim, namespace: default}
spec:
  claimRef: {name: claim}
  poolRef: {apiGroup: ipam.cluster.x-k8s.io, kind: InClusterIPPool, name: pool}
  address: 10.0.0.10
  prefix: 24
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureCluster
metadata: {name: c1, namespace: default}
spec:
  subscriptionID: 00000000-0000-0000-0000-000000000001
  location: westeurope
  identityRef: {kind: AzureClusterIdentity, name: id}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureClusterTemplate
metadata: {name: act1, namespace: default}
spec: {template: {spec: {location: westeurope}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachine
metadata: {name: m1, namespace: default}
spec: {vmSize: Standard_D2s_v3, sshPublicKey: '', osDisk: {osType: Linux, diskSizeGB: 128}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachinePool
metadata: {name: mp1, namespace: default}
spec: {location: westeurope, template: {vmSize: Standard_D2s_v3, osDisk: {osType: Linux}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachinePoolTemplate
metadata: {name: mpt1, namespace: default}
spec: {template: {spec: {location: westeurope, template: {vmSize: Standard_D2s_v3, osDisk: {osType: Linux}}}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureManagedCluster
metadata: {name: aks1, namespace: default}
spec: {}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureManagedClusterTemplate
metadata: {name: aks1, namespace: default}
spec: {template: {spec: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureManagedControlPlane
metadata: {name: aks1, namespace: default}
spec: {version: v1.33.2, location: westeurope, subscriptionID: s, resourceGroupName: g, identityRef: {name: id}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureManagedControlPlaneTemplate
metadata: {name: aks1, namespace: default}
spec: {template: {spec: {version: v1.33.2, location: westeurope, subscriptionID: s, resourceGroupName: g, identityRef: {name: id}}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureManagedMachinePool
metadata: {name: aks1, namespace: default}
spec: {mode: System, sku: Standard_D2s_v3}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureManagedMachinePoolTemplate
metadata: {name: aks1, namespace: default}
spec: {template: {spec: {mode: System, sku: Standard_D2s_v3}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachinePoolMachine
metadata: {name: mp1-0, namespace: default}
spec: {providerID: 'azure:///one'}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata: {name: mt1, namespace: default}
spec: {template: {spec: {vmSize: Standard_D2s_v3, sshPublicKey: '', osDisk: {osType: Linux}}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedCluster
metadata: {name: demo, namespace: default}
spec:
  resources:
  - {apiVersion: resources.azure.com/v1api20200601, kind: ResourceGroup, metadata: {name: demo}, spec: {location: westeurope}}
  - apiVersion: network.azure.com/v1api20240301
    kind: VirtualNetwork
    metadata: {name: demo}
    spec: {owner: {name: demo}, location: westeurope, addressSpace: {addressPrefixes: [10.1.0.0/16]}}
  - apiVersion: network.azure.com/v1api20240301
    kind: VirtualNetworksSubnet
    metadata: {name: nodes}
    spec: {owner: {name: demo}, addressPrefix: 10.1.0.0/20}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedClusterTemplate
metadata: {name: demo, namespace: default}
spec: {template: {spec: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedControlPlane
metadata: {name: demo, namespace: default}
spec:
  version: v1.33.3
  resources:
  - apiVersion: containerservice.azure.com/v1api20240901
    kind: ManagedCluster
    metadata: {name: demo}
    spec: {owner: {name: demo}, location: westeurope, dnsPrefix: demo, identity: {type: SystemAssigned}}
  - apiVersion: containerservice.azure.com/v1api20240901
    kind: MaintenanceConfiguration
    metadata: {name: images}
    spec:
      owner: {name: demo}
      azureName: aksManagedNodeOSUpgradeSchedule
      maintenanceWindow: {durationHours: 6, startTime: "22:00", schedule: {daily: {intervalDays: 3}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedControlPlaneTemplate
metadata: {name: demo, namespace: default}
spec: {template: {spec: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedMachinePool
metadata: {name: demo, namespace: default}
spec:
  resources:
  - apiVersion: containerservice.azure.com/v1api20240901
    kind: ManagedClustersAgentPool
    metadata: {name: demo-general}
    spec: {owner: {name: demo}, azureName: general, mode: System, vmSize: Standard_D2s_v3, availabilityZones: ["1", "2"]}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedMachinePoolTemplate
metadata: {name: demo, namespace: default}
spec: {template: {spec: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureClusterIdentity
metadata: {name: id, namespace: default}
spec: {type: WorkloadIdentity, tenantID: t, clientID: c, allowedNamespaces: {}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevCluster
metadata: {name: d1, namespace: default}
spec: {backend: {docker: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevClusterTemplate
metadata: {name: d1, namespace: default}
spec: {template: {spec: {backend: {docker: {}}}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevMachine
metadata: {name: d1, namespace: default}
spec: {backend: {docker: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevMachineTemplate
metadata: {name: d1, namespace: default}
spec: {template: {spec: {backend: {docker: {}}}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevMachinePool
metadata: {name: d1, namespace: default}
spec: {backend: {docker: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevMachinePoolTemplate
metadata: {name: d1, namespace: default}
spec: {template: {spec: {backend: {docker: {}}}}}
---
apiVersion: v1
kind: Secret
metadata: {name: s1, namespace: default}
stringData: {password: hunter2}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cm1, namespace: default}
data: {key: value}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: ci, namespace: default}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: "team:Readers", namespace: default}
rules: [{apiGroups: [""], resources: [configmaps], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: ci, namespace: default}
roleRef: {kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: ci}, {kind: Group, name: team}]
---
apiVersion: v1
kind: Namespace
metadata: {name: team-a}
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata: {name: network, namespace: default}
spec: {clusterSelector: {}, repoURL: "https://charts.example.com", chartName: network}
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmReleaseProxy
metadata:
  name: network-demo
  namespace: default
  labels: {cluster.x-k8s.io/cluster-name: demo, helmreleaseproxy.addons.cluster.x-k8s.io/helmchartproxy-name: network}
spec: {clusterRef: {name: demo}, repoURL: "https://charts.example.com", chartName: network}
