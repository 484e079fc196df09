# Two EKS clusters for EksUpgradeTest. The first has a class, the second has IPv6, pools of both kinds and a Fargate profile.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: eks}
spec:
  infrastructure:
    templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSManagedClusterTemplate, name: eks}
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: AWSManagedControlPlaneTemplate, name: eks}
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: NodeadmConfigTemplate, name: eks}
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: eks}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedClusterTemplate
metadata: {name: eks}
spec: {template: {spec: {}}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: AWSManagedControlPlaneTemplate
metadata: {name: eks}
spec: {template: {spec: {region: eu-central-1}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: NodeadmConfigTemplate
metadata: {name: eks}
spec: {template: {}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: eks}
spec:
  template:
    spec:
      instanceType: m5.large
      iamInstanceProfile: nodes.cluster-api-provider-aws.sigs.k8s.io
      ami: {eksLookupType: AmazonLinux2023}
      cloudInit: {insecureSkipSecretsManager: true}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: eks-classy}
spec:
  topology:
    classRef: {name: eks}
    version: v1.34.6
    workers: {machineDeployments: [{class: worker, name: md, replicas: 1}]}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: eks-pooled}
spec:
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSManagedCluster, name: eks-pooled}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: AWSManagedControlPlane, name: eks-pooled}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedCluster
metadata: {name: eks-pooled}
spec: {}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: AWSManagedControlPlane
metadata: {name: eks-pooled}
spec:
  region: eu-central-1
  version: "1.34"
  network: {vpc: {availabilityZoneUsageLimit: 2, ipv6: {}}}
  addons: [{name: vpc-cni, version: v1.19.2-eksbuild.1}]
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: own}
spec:
  clusterName: eks-pooled
  template:
    spec:
      clusterName: eks-pooled
      version: v1.34.6
      bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: NodeadmConfig, name: own}}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachinePool, name: own}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachinePool
metadata: {name: own}
spec:
  maxSize: 3
  awsLaunchTemplate:
    instanceType: m5.large
    iamInstanceProfile: nodes.cluster-api-provider-aws.sigs.k8s.io
    ami: {eksLookupType: AmazonLinux2023}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: NodeadmConfig
metadata: {name: own}
spec: {}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: managed}
spec:
  clusterName: eks-pooled
  template:
    spec:
      clusterName: eks-pooled
      bootstrap: {dataSecretName: ""}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSManagedMachinePool, name: managed}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedMachinePool
metadata: {name: managed}
spec: {amiType: AL2023_x86_64_STANDARD, scaling: {minSize: 1, maxSize: 3}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSFargateProfile
metadata: {name: serverless}
spec: {clusterName: eks-pooled, selectors: [{namespace: jobs}]}
