# The default cluster of upstream's provider 1.26. Written for this test from its source, not from
# our defaults. NET stands for the start of the identifiers of the group's network resources.
networkSpec:
  vnet:
    name: demo-vnet
    id: NET/virtualNetworks/demo-vnet
    resourceGroup: demo
    cidrBlocks: [10.0.0.0/8]
    tags: {Name: demo-vnet, sigs.k8s.io_cluster-api-provider-azure_cluster_demo: owned, sigs.k8s.io_cluster-api-provider-azure_role: common}
  subnets:
  - name: control-plane-subnet
    id: NET/virtualNetworks/demo-vnet/subnets/control-plane-subnet
    role: control-plane
    cidrBlocks: [10.0.0.0/16]
    routeTable: {name: ""}
    natGateway: {name: "", ip: {name: ""}}
    securityGroup:
      name: demo-controlplane-nsg
      # The user has declared the first rule, so upstream has added no allow_ssh.
      securityRules:
      - {name: office, description: SSH from the office, priority: 100, protocol: Tcp, direction: Inbound, action: Allow, source: 192.0.2.0/24, sourcePorts: "*", destination: "*", destinationPorts: "22"}
      - {name: allow_apiserver, description: Allow K8s API Server, priority: 2201, protocol: Tcp, direction: Inbound, action: Allow, source: "*", sourcePorts: "*", destination: "*", destinationPorts: "6443"}
  - name: node-subnet
    id: NET/virtualNetworks/demo-vnet/subnets/node-subnet
    role: node
    cidrBlocks: [10.1.0.0/16]
    routeTable: {name: demo-node-routetable}
    securityGroup: {name: demo-node-nsg}
    natGateway: {name: demo-node-natgw-1, id: NET/natGateways/demo-node-natgw-1, ip: {name: pip-demo-node-natgw-1}}
  apiServerLB:
    name: demo-public-lb
    type: Public
    sku: Standard
    idleTimeoutInMinutes: 4
    backendPool: {name: demo-public-lb-backendPool}
    frontendIPs: [{name: demo-public-lb-frontEnd, publicIP: {name: pip-demo-apiserver}}]
resources:
- {type: GROUP, name: "", body: {}}
- {type: NETWORK, name: demo-vnet, body: {properties: {addressSpace: {addressPrefixes: [10.0.0.0/8]}}}}
- type: SECURITY_GROUP
  name: demo-controlplane-nsg
  body:
    properties:
      securityRules:
      - name: office
        properties: {description: SSH from the office, priority: 100, protocol: Tcp, direction: Inbound, access: Allow, sourceAddressPrefix: 192.0.2.0/24, sourcePortRange: "*", destinationAddressPrefix: "*", destinationPortRange: "22"}
      - name: allow_apiserver
        properties: {description: Allow K8s API Server, priority: 2201, protocol: Tcp, direction: Inbound, access: Allow, sourceAddressPrefix: "*", sourcePortRange: "*", destinationAddressPrefix: "*", destinationPortRange: "6443"}
- {type: SECURITY_GROUP, name: demo-node-nsg, body: {properties: {securityRules: []}}}
- {type: ROUTE_TABLE, name: demo-node-routetable, body: {properties: {}}}
- type: PUBLIC_ADDRESS
  name: pip-demo-apiserver
  body: {sku: {name: Standard}, properties: {publicIPAddressVersion: IPv4, publicIPAllocationMethod: Static, dnsSettings: {domainNameLabel: demo-5d1c77a0}}}
- type: PUBLIC_ADDRESS
  name: pip-demo-node-natgw-1
  body: {sku: {name: Standard}, properties: {publicIPAddressVersion: IPv4, publicIPAllocationMethod: Static}}
- type: NAT_GATEWAY
  name: demo-node-natgw-1
  body: {sku: {name: Standard}, properties: {publicIpAddresses: [{id: NET/publicIPAddresses/pip-demo-node-natgw-1}]}}
- type: SUBNET
  name: demo-vnet/control-plane-subnet
  body: {properties: {addressPrefix: 10.0.0.0/16, networkSecurityGroup: {id: NET/networkSecurityGroups/demo-controlplane-nsg}}}
- type: SUBNET
  name: demo-vnet/node-subnet
  body:
    properties:
      addressPrefix: 10.1.0.0/16
      networkSecurityGroup: {id: NET/networkSecurityGroups/demo-node-nsg}
      routeTable: {id: NET/routeTables/demo-node-routetable}
      natGateway: {id: NET/natGateways/demo-node-natgw-1}
- type: LOAD_BALANCER
  name: demo-public-lb
  body:
    sku: {name: Standard}
    properties:
      frontendIPConfigurations: [{name: demo-public-lb-frontEnd, properties: {publicIPAddress: {id: NET/publicIPAddresses/pip-demo-apiserver}}}]
      backendAddressPools: [{name: demo-public-lb-backendPool}]
      probes: [{name: HTTPSProbe, properties: {protocol: Https, port: 6443, requestPath: /readyz, intervalInSeconds: 15, probeThreshold: 1}}]
      outboundRules:
      - name: OutboundNATAllProtocols
        properties:
          protocol: All
          idleTimeoutInMinutes: 4
          frontendIPConfigurations: [{id: NET/loadBalancers/demo-public-lb/frontendIPConfigurations/demo-public-lb-frontEnd}]
          backendAddressPool: {id: NET/loadBalancers/demo-public-lb/backendAddressPools/demo-public-lb-backendPool}
      loadBalancingRules:
      - name: LBRuleHTTPS
        properties:
          protocol: Tcp
          frontendPort: 6443
          backendPort: 6443
          idleTimeoutInMinutes: 4
          disableOutboundSnat: true
          enableFloatingIP: false
          loadDistribution: Default
          frontendIPConfiguration: {id: NET/loadBalancers/demo-public-lb/frontendIPConfigurations/demo-public-lb-frontEnd}
          backendAddressPool: {id: NET/loadBalancers/demo-public-lb/backendAddressPools/demo-public-lb-backendPool}
          probe: {id: NET/loadBalancers/demo-public-lb/probes/HTTPSProbe}
