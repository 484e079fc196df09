# An EKS cluster whose IAM roles CorrectionsTest chooses.
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: roles}
spec:
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSManagedCluster, name: roles}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: AWSManagedControlPlane, name: roles}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedCluster
metadata: {name: roles}
spec: {}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: AWSManagedControlPlane
metadata: {name: roles}
spec:
  region: eu-central-1
  version: "1.36"
  network: {vpc: {availabilityZoneUsageLimit: 2}}
  roleName: ${PLANE}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: managed}
spec:
  clusterName: roles
  template:
    spec:
      clusterName: roles
      bootstrap: {dataSecretName: ""}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSManagedMachinePool, name: managed}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedMachinePool
metadata: {name: managed}
spec: {roleName: "${NODES}", amiType: AL2023_x86_64_STANDARD, scaling: {minSize: 1, maxSize: 3}}
