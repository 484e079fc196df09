package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.planning.Reason;

/**
 * The reasons in the conditions and events of a RolloutPolicy, and of the Clusters that it holds.
 */
enum StageReason implements Reason {
  Enrolling,
  UpToDate,
  RolloutStarted,
  RolloutCompleted,
  RolloutFailed,
  RolloutContinued,
  Paused,
  NotPaused,
  Resumed,
  Approved,
  Skipped,
  Permitted,
  ClusterUpdated,
  ImageProved,
  StageEmpty,
  StageWaiting,
  AwaitingApproval,
  StageRolling,
  StageSoaking,
  StageFailed,
  StageComplete,
  DeadlineExceeded,
  GateFailed,
  GateUnknown,
  PreflightFailed,
  PolicyConflict,
  PolicyNotFound,
  WaitingForPermit
}
