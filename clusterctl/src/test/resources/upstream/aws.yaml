apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata: {name: web, owner: Cluster/web, finalizers: [awscluster.infrastructure.cluster.x-k8s.io]}
spec:
  controlPlaneEndpoint: {host: web.example.internal, port: 6443}
  region: eu-central-1
  identityRef: {kind: AWSClusterStaticIdentity, name: prod}
  network:
    vpc: {id: vpc-0a1, cidrBlock: 10.0.0.0/16, tags: {sigs.k8s.io/cluster-api-provider-aws/cluster/web: owned}}
    subnets: [{id: web-subnet-public-eu-central-1a, resourceID: subnet-0b2, cidrBlock: 10.0.0.0/17, availabilityZone: eu-central-1a, isPublic: true}]
status: 
  ready: true
  networkStatus: {apiServerElb: {name: 2l9zq0c5d8h1m4r7u0x3a6e9i2n5-k8s}}
  conditions: [{type: Paused, status: "False", lastTransitionTime: "2026-01-01T00:00:00Z"}]
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: web, owner: Cluster/web}
spec: {template: {spec: {instanceType: m5.large, cloudInit: {secureSecretsBackend: secrets-manager}}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachine
metadata:
  name: web-cp-q8z4n
  owner: Machine/web-cp-q8z4n
  labels: {cluster.x-k8s.io/cluster-name: web}
  finalizers: [awsmachine.infrastructure.cluster.x-k8s.io]
  annotations: {cluster.x-k8s.io/cloned-from-name: web, cluster.x-k8s.io/cloned-from-groupkind: AWSMachineTemplate.infrastructure.cluster.x-k8s.io}
spec: {providerID: "HOST1", instanceType: m5.large, cloudInit: {secureSecretsBackend: secrets-manager}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachine
metadata:
  name: web-md-7xk2p
  owner: Machine/web-md-7xk2p
  labels: {cluster.x-k8s.io/cluster-name: web}
  finalizers: [awsmachine.infrastructure.cluster.x-k8s.io]
  annotations: {cluster.x-k8s.io/cloned-from-name: web, cluster.x-k8s.io/cloned-from-groupkind: AWSMachineTemplate.infrastructure.cluster.x-k8s.io}
spec: {providerID: "HOST2", instanceType: m5.large, cloudInit: {secureSecretsBackend: secrets-manager}}
---
{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSClusterStaticIdentity, metadata: {name: prod, namespace: ""}, spec: {secretRef: prod, allowedNamespaces: {}}}
---
{apiVersion: v1, kind: Secret, metadata: {name: prod, namespace: capa-system}, data: {AccessKeyID: aWQ=, SecretAccessKey: a2V5}}
