package io.clusterapi.controlplane.planning.cluster;

import io.clusterapi.planning.Reason;

/**
 * The reasons in controlplane-svc's conditions and events. They are upstream's where upstream has
 * them.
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
  HoldOverridden,
  CertificatesExpireSoon,
  CertificatesExpired,
  Initialized,
  NotInitialized,
  ScalingUp,
  NotScalingUp,
  ScalingDown,
  NotScalingDown,
  RollingOut,
  NotRollingOut,
  InPlaceUpdating,
  Remediating,
  NotRemediating,
  Restoring,
  CannotBeRemediated,
  RemediationDeferred,
  MachineDeleting,
  MovingEtcdLeadership,
  RemovingEtcdMember,
  ObservingEtcd,
  DefragmentingEtcd,
  NotDefragmented,
  UpdatingKubeadmConfig,
  UpdatingKubeProxy,
  UpdatingCoreDns,
  ReadingCertificate,
  RemovingHook,
  WaitingForReplacement,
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
  // lifecycle
  Paused,
  NotPaused,
  Deleting,
  NotDeleting,
  ClusterProtected,
  WaitingForWorkersDeletion,
  WaitingForMachineDeletion,
  DeletionCompleted,
  // bootstrap data
  CreatingBootstrapToken,
  RefreshingBootstrapToken,
  DeletingBootstrapToken,
  PoolDeleted,
  BootstrapDataRendered
}
