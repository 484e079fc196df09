package io.clusterapi.loop.runtime.round;

import io.clusterapi.planning.Reason;

/** Reasons for changes that the runtime makes itself. */
public enum LoopReason implements Reason {
  OwnerGone,
  OwnerDeleting,
  Orphaned,
  Retained,
  OwnerVersionRenewed,
  DependantsDone,
  ConditionTurned,
  FollowsWhatIsKnown,
  OperationSucceeded,
  InternalError,
  RecordTooLarge
}
