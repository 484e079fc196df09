package io.clusterapi.http.fence;

import io.clusterapi.loop.operation.OperationGate.Verdict;
import io.clusterapi.loop.plan.ClusterKey;
import io.smallrye.mutiny.Uni;
import java.time.Duration;

/** Checks who manages a cluster. Only cluster-svc has such a bean, and serves it as a call. */
public interface FenceCheck {
  String CALL = "fence-check";

  /** The call by which cluster-svc has another service hold clusters. */
  String HOLD_CALL = "fence-hold";

  /**
   * @param fresh whether a failure to reach the cluster must be newer than this question
   */
  record Question(String namespace, String cluster, boolean fresh) {
    public ClusterKey key() {
      return new ClusterKey(namespace, cluster);
    }
  }

  /**
   * @param validMillis how long the asker may reuse a permit
   */
  record Answer(Verdict verdict, long validMillis) {
    public static final Answer WAIT = new Answer(Verdict.WAIT, 0);
    public static final Answer UNVERIFIED = new Answer(Verdict.UNVERIFIED, 0);

    public static Answer permit(Duration valid) {
      return new Answer(Verdict.PERMITTED, valid.toMillis());
    }
  }

  Uni<Answer> check(Question question);
}
