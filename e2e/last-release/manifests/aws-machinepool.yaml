# clusterctl generate cluster aws-machinepool -n aws-machinepool -i aws --worker-machine-count 1 --flavor machinepool --env examples/aws.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: aws-machinepool
  namespace: aws-machinepool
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
    name: aws-machinepool
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: aws-machinepool-control-plane
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata:
  name: aws-machinepool
  namespace: aws-machinepool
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
  name: aws-machinepool-control-plane
  namespace: aws-machinepool
spec:
  replicas: 1
  version: v1.35.7
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: aws-machinepool-control-plane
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
  name: aws-machinepool-control-plane
  namespace: aws-machinepool
spec:
  template:
    spec:
      instanceType: m5.large
      iamInstanceProfile: control-plane.cluster-api-provider-aws.sigs.k8s.io
      sshKeyName: default
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: aws-machinepool-mp-0
  namespace: aws-machinepool
spec:
  clusterName: aws-machinepool
  replicas: 1
  template:
    spec:
      clusterName: aws-machinepool
      version: v1.35.7
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfig
          name: aws-machinepool-mp-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachinePool
        name: aws-machinepool-mp-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachinePool
metadata:
  name: aws-machinepool-mp-0
  namespace: aws-machinepool
spec:
  minSize: 0
  maxSize: 100
  awsLaunchTemplate:
    instanceType: m5.large
    iamInstanceProfile: nodes.cluster-api-provider-aws.sigs.k8s.io
    sshKeyName: default
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfig
metadata:
  name: aws-machinepool-mp-0
  namespace: aws-machinepool
spec:
  joinConfiguration:
    timeouts:
      kubernetesAPICallSeconds: 300
    nodeRegistration:
      name: '{{ ds.meta_data.local_hostname }}'
      kubeletExtraArgs:
      - name: provider-id
        value: aws:///{{ v1.availability_zone }}/{{ v1.instance_id }}
