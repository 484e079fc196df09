package io.clusterapi.loop.runtime;

import io.clusterapi.planning.Reason;

/** Reasons for changes that the runtime makes itself. */
enum LoopReason implements Reason {
  OwnerGone,
  OwnerDeleting,
  Orphaned,
  OwnerVersionRenewed,
  DependantsDone,
  ConditionTurned,
  FollowsWhatIsKnown,
  OperationSucceeded,
  InternalError
}
