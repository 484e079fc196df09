package io.clusterapi.controlplane.planning;

import io.clusterapi.planning.Reason;

/**
 * Words of controlplane-svc for why it acts, waits or reports; upstream's where upstream has one.
 */
public enum ControlPlaneReason implements Reason {
  Adopted,
  AdoptionFailed,
  Requested,
  ClusterDeleting,
  // certificates and kubeconfig
  GeneratingCertificates,
  IssuingKubeconfig,
  // machines
  Initializing,
  Initialized,
  NotInitialized,
  ScalingUp,
  NotScalingUp,
  ScalingDown,
  NotScalingDown,
  RollingOut,
  NotRollingOut,
  Remediating,
  NotRemediating,
  CannotBeRemediated,
  RemediationDeferred,
  MachineDeleting,
  MovingEtcdLeadership,
  RemovingEtcdMember,
  ObservingEtcd,
  UpdatingKubeadmConfig,
  UpdatingKubeProxy,
  UpdatingCoreDns,
  ReadingCertificate,
  RemovingHook,
  MachinesReported,
  NoReplicas,
  // health
  Available,
  NotAvailable,
  Healthy,
  NotHealthy,
  HealthUnknown,
  ConnectionDown,
  InspectionFailed,
  Set,
  NotSet,
  NotUpToDate,
  InternalError,
  // life
  Paused,
  NotPaused,
  Deleting,
  NotDeleting,
  WaitingForWorkersDeletion,
  WaitingForMachineDeletion,
  DeletionCompleted,
  // bootstrap data
  CreatingBootstrapToken,
  RefreshingBootstrapToken,
  DeletingBootstrapToken,
  BootstrapDataRendered
}
