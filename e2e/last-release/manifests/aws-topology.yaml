# clusterctl generate cluster aws-topology -n aws-topology -i aws --worker-machine-count 1 --flavor topology --env examples/aws.env
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: aws-topology
  namespace: aws-topology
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
      name: aws-kubeadm
    version: v1.35.7
    controlPlane:
      replicas: 1
      variables:
        overrides:
        - name: instanceType
          value: m5.large
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: 1
    variables:
    - name: region
      value: eu-central-1
    - name: sshKeyName
      value: default
    - name: instanceType
      value: m5.large
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: aws-kubeadm
  namespace: aws-topology
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: AWSClusterTemplate
      name: aws-kubeadm
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlaneTemplate
      name: aws-kubeadm
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        name: aws-kubeadm
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
          kind: KubeadmConfigTemplate
          name: aws-kubeadm
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: AWSMachineTemplate
          name: aws-kubeadm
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
  - name: region
    required: true
    schema:
      openAPIV3Schema:
        description: Region of the cluster.
        type: string
        minLength: 1
  - name: sshKeyName
    required: true
    schema:
      openAPIV3Schema:
        description: Key pair of the instances; empty for none.
        type: string
        default: ''
  - name: instanceType
    required: true
    schema:
      openAPIV3Schema:
        description: Type of the instances.
        type: string
        default: m5.large
  patches:
  - name: cluster
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/region
        valueFrom:
          variable: region
      - op: add
        path: /spec/template/spec/sshKeyName
        valueFrom:
          variable: sshKeyName
  - name: machines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        matchResources:
          controlPlane: true
          machineDeploymentClass:
            names:
            - '*'
      jsonPatches:
      - op: add
        path: /spec/template/spec/instanceType
        valueFrom:
          variable: instanceType
      - op: add
        path: /spec/template/spec/sshKeyName
        valueFrom:
          variable: sshKeyName
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/iamInstanceProfile
        value: control-plane.cluster-api-provider-aws.sigs.k8s.io
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSClusterTemplate
metadata:
  name: aws-kubeadm
  namespace: aws-topology
spec:
  template:
    spec:
      controlPlaneLoadBalancer:
        loadBalancerType: nlb
        healthCheckProtocol: HTTPS
      network:
        vpc:
          availabilityZoneUsageLimit: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: aws-kubeadm
  namespace: aws-topology
spec:
  template:
    spec:
      instanceType: patched
      iamInstanceProfile: nodes.cluster-api-provider-aws.sigs.k8s.io
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata:
  name: aws-kubeadm
  namespace: aws-topology
spec:
  template:
    spec:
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
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: aws-kubeadm
  namespace: aws-topology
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
