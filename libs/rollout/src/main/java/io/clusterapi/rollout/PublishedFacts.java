package io.clusterapi.rollout;

import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.model.rollout.RolloutAnnotations;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The facts that a control plane publishes for all planners of its cluster (ADR 0066). Each is an
 * annotation, and is null while it does not apply.
 *
 * @param restore the EtcdRestore that has passed its checks. Until its end, no Node tells the truth
 *     and no Machine can join.
 * @param undoVersion the older version that an unfinished restore names
 * @param heldBy the obstacle of the declared version that also stops the workers' upgrade
 * @param heldAt the version that runs while the declared version is held
 */
public record PublishedFacts(String restore, String undoVersion, String heldBy, String heldAt) {

  public static PublishedFacts of(Map<String, String> annotations) {
    return new PublishedFacts(
        annotations.get(EtcdRestore.IN_PROGRESS),
        annotations.get(EtcdRestore.VERSION),
        annotations.get(RolloutAnnotations.HELD_BY),
        annotations.get(RolloutAnnotations.HELD_AT));
  }

  /**
   * @param annotate sets an annotation, or removes it for null
   */
  public void write(BiConsumer<String, String> annotate) {
    annotate.accept(EtcdRestore.IN_PROGRESS, restore);
    annotate.accept(EtcdRestore.VERSION, undoVersion);
    annotate.accept(RolloutAnnotations.HELD_BY, heldBy);
    annotate.accept(RolloutAnnotations.HELD_AT, heldAt);
  }
}
