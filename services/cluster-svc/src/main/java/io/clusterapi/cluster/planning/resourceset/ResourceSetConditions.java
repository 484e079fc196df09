package io.clusterapi.cluster.planning.resourceset;

import io.clusterapi.cluster.planning.state.ClusterReason;
import io.clusterapi.cluster.planning.state.Clusters;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.addons.ClusterResourceSet;
import io.clusterapi.model.addons.ClusterResourceSetStatus;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.LegacyMessages;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reports one cluster's outcome in the conditions of the ClusterResourceSets that select it.
 *
 * <p>A problem replaces success, and only the same cluster's success clears it. If several clusters
 * have a problem, the first stays named. A change of the set replans all of them, so they would
 * otherwise overwrite each other without end.
 */
final class ResourceSetConditions {
  private static final String TYPE = "ResourcesApplied";
  private static final String PAUSED = "Paused";

  /**
   * @param reason upstream's reason; only {@code Applied} means success
   * @param message the problem, without the cluster's name
   */
  record Outcome(ClusterReason reason, String message) {
    /** Reported only to replace an earlier problem of the same cluster. */
    static final Outcome UNDER_WAY = new Outcome(ClusterReason.NotApplied, "not applied yet");
  }

  private final Instant now;
  private final String name;
  private final String prefix;

  ResourceSetConditions(Cluster cluster, Instant now) {
    this.now = now;
    this.name = cluster.getMetadata().getName();
    this.prefix = "Cluster " + name + ": ";
  }

  /** A paused set applies no resource. */
  static boolean isPaused(ClusterResourceSet set) {
    return set.getMetadata().getAnnotations() != null
        && set.getMetadata().getAnnotations().containsKey(Clusters.PAUSED);
  }

  Optional<Effect> report(ClusterResourceSet set, Outcome outcome) {
    boolean failed = isFailed(set);
    boolean thisCluster = failed && namesThisCluster(set);
    if ((failed && !thisCluster) || (outcome == Outcome.UNDER_WAY && !thisCluster)) {
      return isPaused(set) == hasPausedCondition(set)
          ? Optional.empty()
          : Optional.of(
              updateConditions(set, new Note(pauseReason(set), prefix + pauseReason(set).name())));
    }
    return outcome.reason() == ClusterReason.Applied
        ? setApplied(set, outcome, prefix + "applied")
        : setApplied(
            set,
            new Outcome(outcome.reason(), prefix + outcome.message()),
            prefix + outcome.message());
  }

  /**
   * Clears this cluster's problem when the set no longer applies to it. No other cluster would
   * clear it.
   */
  Optional<Effect> clearProblem(ClusterResourceSet set) {
    return isFailed(set) && namesThisCluster(set)
        ? setApplied(
            set, new Outcome(ClusterReason.Applied, ""), prefix + "nothing is left to apply")
        : Optional.empty();
  }

  private static boolean isFailed(ClusterResourceSet set) {
    return set.getStatus() != null && Conditions.isFalse(set.getStatus().conditions, TYPE);
  }

  /** Only the named Cluster rewrites a failure, so one without a cause would stay for ever. */
  private boolean namesThisCluster(ClusterResourceSet set) {
    List<Condition> conditions = set.getStatus().conditions;
    return ConditionCause.find(conditions, TYPE, ConditionCause.Code.ClusterFailed)
        .map(ConditionCause::subject)
        .or(() -> LegacyMessages.findFailedCluster(Conditions.message(conditions, TYPE)))
        .filter(name::equals)
        .isPresent();
  }

  private static boolean hasPausedCondition(ClusterResourceSet set) {
    return set.getStatus() != null && Conditions.isTrue(set.getStatus().conditions, PAUSED);
  }

  private static ClusterReason pauseReason(ClusterResourceSet set) {
    return isPaused(set) ? ClusterReason.Paused : ClusterReason.NotPaused;
  }

  private Optional<Effect> setApplied(ClusterResourceSet set, Outcome outcome, String because) {
    boolean applied = outcome.reason() == ClusterReason.Applied;
    Condition condition = Conditions.of(TYPE, applied, outcome.reason().name(), outcome.message());
    if (!applied) {
      new ConditionCause(ConditionCause.Code.ClusterFailed, name, "").addTo(condition);
    }
    return Optional.of(updateConditions(set, new Note(outcome.reason(), because), condition));
  }

  private Effect updateConditions(ClusterResourceSet set, Note because, Condition... changes) {
    ClusterResourceSet next = Mapper.copy(set, ClusterResourceSet.class);
    if (next.getStatus() == null) {
      next.setStatus(new ClusterResourceSetStatus());
    }
    List<Condition> all = new ArrayList<>(List.of(changes));
    all.add(Conditions.of(PAUSED, isPaused(set), pauseReason(set).name(), ""));
    next.getStatus().conditions =
        Conditions.setAll(
            next.getStatus().conditions, all, next.getMetadata().getGeneration(), now);
    next.getStatus().observedGeneration = next.getMetadata().getGeneration();
    return new Effect.Update(next, because);
  }
}
