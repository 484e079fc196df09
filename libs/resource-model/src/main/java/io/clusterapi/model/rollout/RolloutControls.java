package io.clusterapi.model.rollout;

import io.clusterapi.model.Groups;
import io.clusterapi.model.operations.RolloutPolicy;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The annotations of a RolloutPolicy with which people steer a rollout. A manifest in Git does not
 * have them, so applying it neither conflicts with them nor removes them.
 */
public final class RolloutControls {
  /** With {@code true}, no further replacement begins. */
  public static final String PAUSED = Groups.OPERATIONS + "/paused";

  /** Followed by a stage's name. The value is that stage's {@code changeToApprove}. */
  public static final String APPROVE = "approve." + Groups.OPERATIONS + "/";

  /**
   * Clusters that get no permit and for which no stage waits, with commas. An entry is {@code
   * [NAMESPACE/]NAME}; with {@code =CHANGE} it ends at the Cluster's next change.
   */
  public static final String SKIP = Groups.OPERATIONS + "/skip";

  /**
   * Urgent changes, as {@code [NAMESPACE/]NAME=CHANGE} with commas. They wait for no earlier stage,
   * approval or failure. Limit, window and pre-flight still count.
   */
  public static final String RELEASE_NOW = Groups.OPERATIONS + "/release-now";

  private RolloutControls() {}

  public static boolean isPaused(RolloutPolicy policy) {
    return Rollouts.annotation(policy.getMetadata(), PAUSED).equals("true");
  }

  /** The id that was last approved for a stage; empty for none. */
  public static String approval(RolloutPolicy policy, String stage) {
    return Rollouts.annotation(policy.getMetadata(), APPROVE + stage);
  }

  /** The entries of {@link #SKIP}, each with its namespace. */
  public static Set<String> skips(RolloutPolicy policy) {
    return readClusters(policy, SKIP);
  }

  /** The entries of {@link #RELEASE_NOW}, each with its namespace. */
  public static Set<String> releases(RolloutPolicy policy) {
    return readClusters(policy, RELEASE_NOW);
  }

  private static Set<String> readClusters(RolloutPolicy policy, String annotation) {
    return Rollouts.entries(policy.getMetadata(), annotation).stream()
        .map(entry ->
            entry.contains("/") ? entry : policy.getMetadata().getNamespace() + "/" + entry)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * @param cluster {@code NAMESPACE/NAME}
   */
  public static boolean isSkipped(Set<String> skips, String cluster, String change) {
    return skips.contains(cluster) || skips.contains(cluster + "=" + change);
  }
}
