# A patch for Flux's Kustomizations; see docs/guide/gitops.md. Generated from HealthTable.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: clusters
spec:
  healthCheckExprs:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    failed: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Available' && c.status == 'True') && (s.conditions.exists(c, c.type == 'Paused' && c.status == 'True') || has(spec.paused) && spec.paused) ? false :
        s.conditions.exists(c, c.type == 'TopologyReconciled' && c.observedGeneration != metadata.generation) ? false :
        s.conditions.exists(c, c.type == 'TopologyReconciled' && c.reason in ['ReconcileFailed']) ? true :
        s.conditions.exists(c, c.type == 'FaultFree' && c.reason in ['MachineHasFault']) ? true :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? true :
        false)
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Available' && c.status == 'True') && (s.conditions.exists(c, c.type == 'Paused' && c.status == 'True') || has(spec.paused) && spec.paused) ? true :
        s.conditions.exists(c, c.type == 'TopologyReconciled' && c.observedGeneration != metadata.generation) ? false :
        s.conditions.exists(c, c.type == 'TopologyReconciled' && c.reason in ['ReconcileFailed']) ? false :
        s.conditions.exists(c, c.type == 'FaultFree' && c.reason in ['MachineHasFault']) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'Available' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'ScalingUp' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'ScalingDown' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'Remediating' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'RollingOut' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'ControlPlaneMachinesReady' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'WorkerMachinesReady' && c.status == 'True') ? false :
        s.conditions.exists(c, c.type == 'RollingOut' && c.reason in ['RolloutHeld']) ? true :
        s.conditions.exists(c, c.type == 'TopologyReconciled' && c.reason in ['MachineDeploymentsUpgradeDeferred', 'MachinePoolsUpgradeDeferred']) ? true :
        s.conditions.exists(c, c.type == 'TopologyReconciled' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'ControlPlaneMachinesUpToDate' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'WorkerMachinesUpToDate' && c.status == 'True') ? false :
        s.conditions.exists(c, c.type == 'Reconciling' && c.status == 'True') ? false :
        true)
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: ClusterClass
    failed: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'VariablesReady' && c.status == 'False') ? true :
        false)
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'VariablesReady' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'VariablesReady' && c.status == 'True') ? false :
        true)
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: MachineDeployment
    failed: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Available' && c.status == 'True') && (s.conditions.exists(c, c.type == 'Paused' && c.status == 'True') || has(spec.paused) && spec.paused) ? false :
        s.conditions.exists(c, c.type == 'FaultFree' && c.status == 'False') ? true :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? true :
        false)
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Available' && c.status == 'True') && (s.conditions.exists(c, c.type == 'Paused' && c.status == 'True') || has(spec.paused) && spec.paused) ? true :
        s.conditions.exists(c, c.type == 'FaultFree' && c.status == 'False') ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'Available' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'ScalingUp' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'ScalingDown' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'Remediating' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'RollingOut' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'MachinesReady' && c.status == 'True') ? false :
        s.conditions.exists(c, c.type == 'RollingOut' && c.reason in ['RolloutHeld']) ? true :
        !s.conditions.exists(c, c.type == 'MachinesUpToDate' && c.status == 'True') ? false :
        s.conditions.exists(c, c.type == 'Reconciling' && c.status == 'True') ? false :
        true)
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: MachinePool
    failed: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Available' && c.status == 'True') && (s.conditions.exists(c, c.type == 'Paused' && c.status == 'True') || has(spec.paused) && spec.paused) ? false :
        s.conditions.exists(c, c.type == 'FaultFree' && c.status == 'False') ? true :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? true :
        false)
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Available' && c.status == 'True') && (s.conditions.exists(c, c.type == 'Paused' && c.status == 'True') || has(spec.paused) && spec.paused) ? true :
        s.conditions.exists(c, c.type == 'FaultFree' && c.status == 'False') ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'Available' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'ScalingUp' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'ScalingDown' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'Remediating' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'RollingOut' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'MachinesReady' && c.status == 'True') ? false :
        s.conditions.exists(c, c.type == 'RollingOut' && c.reason in ['RolloutHeld']) ? true :
        !s.conditions.exists(c, c.type == 'MachinesUpToDate' && c.status == 'True') ? false :
        s.conditions.exists(c, c.type == 'Reconciling' && c.status == 'True') ? false :
        true)
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: MachineHealthCheck
    failed: |
      false
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Paused' && c.status == 'True') ? true :
        s.conditions.exists(c, c.type == 'RemediationAllowed' && c.status == 'False') ? false :
        has(status.expectedMachines) && (has(status.currentHealthy) ? status.currentHealthy : 0) < status.expectedMachines ? false :
        true)
  - apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: KubeadmConfig
    failed: |
      false
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
    kind: KubeadmControlPlane
    failed: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Available' && c.status == 'True') && (s.conditions.exists(c, c.type == 'Paused' && c.status == 'True') || has(spec.paused) && spec.paused) ? false :
        s.conditions.exists(c, c.type == 'FaultFree' && c.status == 'False') ? true :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? true :
        false)
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Available' && c.status == 'True') && (s.conditions.exists(c, c.type == 'Paused' && c.status == 'True') || has(spec.paused) && spec.paused) ? true :
        s.conditions.exists(c, c.type == 'FaultFree' && c.status == 'False') ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'Available' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'ScalingUp' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'ScalingDown' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'Remediating' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'RollingOut' && c.status == 'False') ? false :
        !s.conditions.exists(c, c.type == 'MachinesReady' && c.status == 'True') ? false :
        s.conditions.exists(c, c.type == 'RollingOut' && c.reason in ['RolloutHeld']) ? true :
        !s.conditions.exists(c, c.type == 'MachinesUpToDate' && c.status == 'True') ? false :
        s.conditions.exists(c, c.type == 'Reconciling' && c.status == 'True') ? false :
        true)
  - apiVersion: addons.cluster.x-k8s.io/v1beta2
    kind: ClusterResourceSet
    failed: |
      false
    current: |
      !has(metadata.deletionTimestamp)
  - apiVersion: addons.cluster.x-k8s.io/v1alpha1
    kind: HelmChartProxy
    failed: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Ready' && c.reason in ['HelmReleaseNotReady', 'ReleaseConflict', 'ValueParsingFailed', 'GetCredentialsFailed', 'RepositoryNotAllowed', 'ChartUnavailable', 'ChartRefused', 'HelmLimitExceeded', 'HelmInstallOrUpgradeFailed', 'HelmReleaseDeletionFailed']) ? true :
        false)
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Ready' && c.reason in ['HelmReleaseNotReady', 'ReleaseConflict', 'ValueParsingFailed', 'GetCredentialsFailed', 'RepositoryNotAllowed', 'ChartUnavailable', 'ChartRefused', 'HelmLimitExceeded', 'HelmInstallOrUpgradeFailed', 'HelmReleaseDeletionFailed']) ? false :
        s.conditions.exists(c, c.type == 'Ready' && c.reason in ['RolloutHeld', 'UninstallHeld']) ? true :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: operations.clusterapi.io/v1alpha1
    kind: SnapshotStore
    failed: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? true :
        false)
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: operations.clusterapi.io/v1alpha1
    kind: EtcdSnapshotSchedule
    failed: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? true :
        false)
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: operations.clusterapi.io/v1alpha1
    kind: EtcdSnapshot
    failed: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? true :
        false)
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: operations.clusterapi.io/v1alpha1
    kind: EtcdRestore
    failed: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? true :
        false)
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: operations.clusterapi.io/v1alpha1
    kind: CredentialRotation
    failed: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? true :
        false)
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: operations.clusterapi.io/v1alpha1
    kind: AccessGrant
    failed: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? true :
        false)
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: operations.clusterapi.io/v1alpha1
    kind: DeletionRequest
    failed: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? true :
        false)
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? false :
        s.conditions.exists(c, c.type == 'Ready' && c.reason in ['GracePeriod']) ? true :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: operations.clusterapi.io/v1alpha1
    kind: RolloutPolicy
    failed: |
      false
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        true)
  - apiVersion: operations.clusterapi.io/v1alpha1
    kind: MaintenanceWindow
    failed: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? true :
        false)
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: operations.clusterapi.io/v1alpha1
    kind: WorkloadCheck
    failed: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? true :
        false)
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: operations.clusterapi.io/v1alpha1
    kind: UpgradeCheck
    failed: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? true :
        false)
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(status.observedGeneration) || !has(s.conditions) ? false :
        s.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: AWSCluster
    failed: |
      false
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(s.conditions) ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: AWSMachinePool
    failed: |
      false
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(s.conditions) ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: VSphereCluster
    failed: |
      false
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(s.conditions) ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureCluster
    failed: |
      false
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(s.conditions) ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureMachinePool
    failed: |
      false
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(s.conditions) ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureASOManagedCluster
    failed: |
      false
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(s.conditions) ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureASOManagedControlPlane
    failed: |
      false
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(s.conditions) ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureASOManagedMachinePool
    failed: |
      false
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(s.conditions) ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: MaasCluster
    failed: |
      false
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(s.conditions) ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: DevCluster
    failed: |
      false
    current: |
      [has(status.v1beta2) ? status.v1beta2 : status].all(s,
        has(metadata.deletionTimestamp) ? false :
        !has(s.conditions) ? false :
        !s.conditions.exists(c, c.type == 'Ready' && c.status == 'True') ? false :
        true)
