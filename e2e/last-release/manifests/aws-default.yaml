# clusterctl generate cluster aws-default -n aws-default -i aws --worker-machine-count 1 --env examples/aws.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: aws-default
  namespace: aws-default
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
    name: aws-default
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: aws-default-control-plane
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata:
  name: aws-default
  namespace: aws-default
spec:
  region: eu-central-1
  sshKeyName: default
  controlPlaneLoadBalancer:
    loadBalancerType: nlb
    healthCheckProtocol: HTTPS
  network:
    vpc:
      availabilityZoneUsageLimit: 3
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: aws-default-control-plane
  namespace: aws-default
spec:
  replicas: 1
  version: v1.35.7
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: aws-default-control-plane
  kubeadmConfigSpec:
    initConfiguration:
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ ds.meta_data.local_hostname }}'
        kubeletExtraArgs:
        - name: provider-id
          value: aws:///{{ v1.availability_zone }}/{{ v1.instance_id }}
    joinConfiguration:
      timeouts:
        kubernetesAPICallSeconds: 300
      nodeRegistration:
        name: '{{ ds.meta_data.local_hostname }}'
        kubeletExtraArgs:
        - name: provider-id
          value: aws:///{{ v1.availability_zone }}/{{ v1.instance_id }}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: aws-default-control-plane
  namespace: aws-default
spec:
  template:
    spec:
      instanceType: m5.large
      iamInstanceProfile: control-plane.cluster-api-provider-aws.sigs.k8s.io
      sshKeyName: default
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: aws-default-md-0
  namespace: aws-default
spec:
  clusterName: aws-default
  replicas: 1
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: aws-default
      cluster.x-k8s.io/deployment-name: aws-default-md-0
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: aws-default
        cluster.x-k8s.io/deployment-name: aws-default-md-0
    spec:
      clusterName: aws-default
      version: v1.35.7
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: aws-default-md-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: aws-default-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: aws-default-md-0
  namespace: aws-default
spec:
  template:
    spec:
      instanceType: m5.large
      iamInstanceProfile: nodes.cluster-api-provider-aws.sigs.k8s.io
      sshKeyName: default
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: aws-default-md-0
  namespace: aws-default
spec:
  template:
    spec:
      joinConfiguration:
        timeouts:
          kubernetesAPICallSeconds: 300
        nodeRegistration:
          name: '{{ ds.meta_data.local_hostname }}'
          kubeletExtraArgs:
          - name: provider-id
            value: aws:///{{ v1.availability_zone }}/{{ v1.instance_id }}
