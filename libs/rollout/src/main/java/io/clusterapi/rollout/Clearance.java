package io.clusterapi.rollout;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The steps that the WorkloadChecks of a Cluster permit. A Cluster has one exactly while a check
 * selects it.
 *
 * @param tokens of the {@link Checkpoint}s that may be passed
 * @param until when the tokens expire, also while cluster-svc is down; null without tokens
 * @param suspectSince the start of a failed change, whose Machines the pending change may replace
 *     without a token; else null
 * @param failure the check that holds a step; null unless one does
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Clearance(List<String> tokens, Instant until, Instant suspectSince, String failure) {

  /** The Cluster's condition with the result of its checks. */
  public static final String CONDITION = "WorkloadsHealthy";

  /** The {@link RolloutWait#reason} of a change that a check holds. */
  public static final String WAIT_REASON = "WaitingForWorkloads";

  public static final Clearance NONE = new Clearance(List.of(), null, null, null);

  public Clearance {
    tokens = tokens == null ? List.of() : List.copyOf(tokens);
  }

  /** Empty for a Cluster without checks. */
  public static Optional<Clearance> of(Map<String, String> annotations) {
    return RolloutAnnotations.read(annotations, RolloutAnnotations.CLEARANCE, Clearance.class);
  }

  /** The wait of a Cluster whose next step a failing or unknown check holds. */
  public static Optional<RolloutWait> findWait(HasMetadata cluster) {
    return of(cluster.getMetadata().getAnnotations())
        .map(Clearance::failure)
        .map(check -> new RolloutWait(WAIT_REASON, "waits for " + check, null));
  }

  public static boolean isHolding(ClusterRollout state) {
    return state.waiting() != null && WAIT_REASON.equals(state.waiting().reason());
  }

  public boolean permits(String token, Instant now) {
    return tokens.contains(token) && until != null && now.isBefore(until);
  }
}
