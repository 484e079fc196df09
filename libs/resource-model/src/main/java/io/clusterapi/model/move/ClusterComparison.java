package io.clusterapi.model.move;

import java.util.List;
import java.util.Map;

/**
 * What one service finds when it compares a stored cluster with the cloud.
 *
 * @param accounts those in which it observes the cluster
 * @param known the identifiers of the cluster's resources, by their mark
 */
public record ClusterComparison(
    List<Difference> differences, List<CloudAccount> accounts, Map<String, List<String>> known) {
  public static final ClusterComparison NOTHING =
      new ClusterComparison(List.of(), List.of(), Map.of());
}
