package io.clusterapi.cluster.planning;

import io.clusterapi.planning.Reason;

/**
 * The reasons in cluster-svc's conditions and events. They are upstream's where upstream has them.
 */
public enum ClusterReason implements Reason {
  Provisioned,
  Ready,
  NotReady,
  Initialized,
  NotInitialized,
  Available,
  NotAvailable,
  ProbeSucceeded,
  ProbeFailed,
  NotPaused,
  Paused,
  NotDeleting,
  WaitingForWorkersDeletion,
  WaitingForControlPlaneDeletion,
  WaitingForInfrastructureDeletion,
  DeletionCompleted,
  EndpointKnown,
  InfrastructureReady,
  ControlPlaneInitialized,
  NodeSeen,
  ConnectionChanged,
  ResourcesApplied,
  UpToDate,
  Applied,
  NotApplied,
  WrongSecretType,
  InternalError,
  ReconcileSucceeded,
  ReconcileFailed,
  ClusterClassNotReconciled,
  TopologyChanged,
  TopologyApplied,
  TemplateOwned,
  VariablesReady,
  RefVersionsUpToDate,
  VariableDiscoveryFailed,
  ClusterCreating,
  WaitingForBeforeDeleteHook,
  Discovered,
  NotDiscovered,
  ExtensionCalled,
  HookPassed
}
