apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureCluster
metadata: {name: web, owner: Cluster/web, finalizers: [azurecluster.infrastructure.cluster.x-k8s.io]}
spec:
  controlPlaneEndpoint: {host: web.example.internal, port: 6443}
  location: westeurope
  subscriptionID: 00000000-0000-0000-0000-000000000001
  identityRef: {kind: AzureClusterIdentity, name: id}
  resourceGroup: web
  azureEnvironment: AzurePublicCloud
  bastionSpec: {}
  controlPlaneEnabled: true
  networkSpec:
    vnet: {name: web-vnet, resourceGroup: web, cidrBlocks: [10.0.0.0/8], tags: {sigs.k8s.io_cluster-api-provider-azure_cluster_web: owned}}
    subnets:
    - name: control-plane-subnet
      role: control-plane
      cidrBlocks: [10.0.0.0/16]
      routeTable: {name: ""}
      natGateway: {name: "", ip: {name: ""}}
      securityGroup:
        name: web-controlplane-nsg
        securityRules: [{name: allow_ssh, description: Allow SSH, priority: 2200, protocol: Tcp, direction: Inbound, action: Allow, source: "*", sourcePorts: "*", destination: "*", destinationPorts: "22"}]
    - name: node-subnet
      role: node
      cidrBlocks: [10.1.0.0/16]
      routeTable: {name: web-node-routetable}
      natGateway: {name: web-node-natgw-1, ip: {name: pip-web-node-natgw-1}}
      securityGroup: {name: web-node-nsg}
    apiServerLB:
      name: web-public-lb
      type: Public
      sku: Standard
      idleTimeoutInMinutes: 4
      backendPool: {name: web-public-lb-backendPool}
      frontendIPs: [{name: web-public-lb-frontEnd, publicIP: {name: pip-web-apiserver, dnsName: web.example.internal}}]
status:
  ready: true
  failureDomains: {"1": {controlPlane: true}}
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-01-01T00:00:00Z"}]
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata: {name: web, owner: Cluster/web}
spec: {template: {spec: {vmSize: Standard_D2s_v3, sshPublicKey: "", osDisk: {osType: Linux}}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachine
metadata:
  name: web-cp-q8z4n
  owner: Machine/web-cp-q8z4n
  labels: {cluster.x-k8s.io/cluster-name: web}
  finalizers: [azuremachine.infrastructure.cluster.x-k8s.io]
  annotations: {cluster.x-k8s.io/cloned-from-name: web, cluster.x-k8s.io/cloned-from-groupkind: AzureMachineTemplate.infrastructure.cluster.x-k8s.io}
spec:
  providerID: "HOST1"
  vmSize: Standard_D2s_v3
  identity: None
  sshPublicKey: c3NoLWVkMjU1MTkgQUFBQUMzTnphQzFsWkRJMU5URTVBQUFBSUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUEK
  osDisk: {osType: Linux, diskSizeGB: 128, cachingType: None}
  diagnostics: {boot: {storageAccountType: Managed}}
  networkInterfaces: [{subnetName: control-plane-subnet, privateIPConfigs: 1}]
status: {ready: true, vmState: Succeeded, addresses: [{type: InternalIP, address: 10.0.0.1}]}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachine
metadata:
  name: web-md-7xk2p
  owner: Machine/web-md-7xk2p
  labels: {cluster.x-k8s.io/cluster-name: web}
  finalizers: [azuremachine.infrastructure.cluster.x-k8s.io]
  annotations: {cluster.x-k8s.io/cloned-from-name: web, cluster.x-k8s.io/cloned-from-groupkind: AzureMachineTemplate.infrastructure.cluster.x-k8s.io}
spec:
  providerID: "HOST2"
  vmSize: Standard_D2s_v3
  identity: None
  sshPublicKey: c3NoLWVkMjU1MTkgQUFBQUMzTnphQzFsWkRJMU5URTVBQUFBSUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUEK
  osDisk: {osType: Linux, diskSizeGB: 128, cachingType: None}
  diagnostics: {boot: {storageAccountType: Managed}}
  networkInterfaces: [{subnetName: node-subnet, privateIPConfigs: 1}]
status: {ready: true, vmState: Succeeded, addresses: [{type: InternalIP, address: 10.0.0.2}]}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureClusterIdentity
metadata: {name: id, finalizers: [azurecluster.infrastructure.cluster.x-k8s.io/team-web]}
spec: {type: WorkloadIdentity, tenantID: 00000000-0000-0000-0000-000000000002, clientID: 00000000-0000-0000-0000-000000000003, allowedNamespaces: {}}
---
{apiVersion: v1, kind: Secret, metadata: {name: web-azure-json, owner: AzureMachineTemplate/web, labels: {web: owned}}, data: {azure.json: e30=}}
---
apiVersion: resources.azure.com/v1api20200601
kind: ResourceGroup
metadata: {name: web, owner: AzureCluster/web, annotations: {serviceoperator.azure.com/reconcile-policy: manage}, finalizers: [serviceoperator.azure.com/finalizer]}
spec: {location: westeurope}
