package io.clusterapi.model.move;

import java.util.List;
import java.util.Map;

/**
 * What one service finds when it compares a stored cluster with the cloud.
 *
 * @param accounts those in which it observes the cluster
 * @param known the identifiers of the cluster's resources, by their mark
 * @param hosts its infrastructure machines
 * @param creations the Machines that its planners would add, for people
 */
public record ClusterComparison(
    List<Difference> differences,
    List<CloudAccount> accounts,
    Map<String, List<String>> known,
    List<StoredHost> hosts,
    List<String> creations) {
  public static final ClusterComparison NOTHING =
      new ClusterComparison(List.of(), List.of(), Map.of(), List.of(), List.of());

  public static ClusterComparison of(List<Difference> differences) {
    return new ClusterComparison(differences, List.of(), Map.of(), List.of(), List.of());
  }

  /**
   * An infrastructure machine.
   *
   * @param made false while its provider has yet to create or find the host
   */
  public record StoredHost(String name, String mark, boolean made) {}
}
