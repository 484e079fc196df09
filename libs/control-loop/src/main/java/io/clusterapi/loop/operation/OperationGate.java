package io.clusterapi.loop.operation;

import io.clusterapi.loop.plan.ClusterKey;
import io.smallrye.mutiny.Uni;

/** Tells whether this management plane may still change a cluster and its cloud (ADR 0098). */
public interface OperationGate {
  /** What a try that writes may do. */
  enum Verdict {
    /** Nothing shows that another management plane has the cluster. */
    PERMITTED,
    /** The cluster does not answer. The try runs, because it may be the repair. */
    UNVERIFIED,
    /** The try does not run now. */
    WAIT
  }

  /**
   * Never fails.
   *
   * @param fresh whether a failure to reach the cluster must be newer than this call
   */
  Uni<Verdict> check(ClusterKey cluster, boolean fresh);
}
