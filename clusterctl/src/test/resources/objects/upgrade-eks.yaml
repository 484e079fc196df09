apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: demo, namespace: team}
spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: AWSManagedControlPlane, name: eks}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: AWSManagedControlPlane
metadata: {name: eks, namespace: team}
spec: {version: "1.33"}
status: {version: "1.33", ready: true}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: mp, namespace: team, labels: {cluster.x-k8s.io/cluster-name: demo}}
spec:
  template:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachinePool, name: group}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachinePool
metadata: {name: group, namespace: team, labels: {cluster.x-k8s.io/cluster-name: demo}}
spec: {awsLaunchTemplate: {ami: {id: ami-1}}}
status: {conditions: [{type: Ready, status: "False", reason: ScalingFailed, message: no capacity}]}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSFargateProfile
metadata: {name: serverless, namespace: team, labels: {cluster.x-k8s.io/cluster-name: demo}}
status: {conditions: [{type: Ready, status: "True", reason: Ready}]}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: mp-1
  namespace: team
  labels: {cluster.x-k8s.io/cluster-name: demo, cluster.x-k8s.io/pool-name: mp}
spec:
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachinePool, name: group}
status: {nodeInfo: {kubeletVersion: v1.33.5-eks-1}, conditions: [{type: Ready, status: "True"}]}
