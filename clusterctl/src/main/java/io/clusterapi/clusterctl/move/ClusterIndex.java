package io.clusterapi.clusterctl.move;

import io.clusterapi.model.move.ClusterName;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds clusters by a name that may lack its namespace, without a pass over the fleet. */
final class ClusterIndex {
  private final Map<String, List<ClusterName>> byName;
  private final Collection<ClusterName> all;

  ClusterIndex(Collection<ClusterName> clusters) {
    this.byName = clusters.stream().collect(Collectors.groupingBy(ClusterName::name));
    this.all = clusters.stream().collect(Collectors.toSet());
  }

  /** The clusters that the name may mean. */
  List<ClusterName> coveredBy(ClusterName named) {
    if (named.namespace().equals(ClusterName.ANY)) {
      return byName.getOrDefault(named.name(), List.of());
    }
    return all.contains(named) ? List.of(named) : List.of();
  }

  /** The names that may mean the same cluster as this one. */
  List<ClusterName> overlapping(ClusterName named) {
    ClusterName anywhere = new ClusterName(ClusterName.ANY, named.name());
    if (named.equals(anywhere) || !all.contains(anywhere)) {
      return coveredBy(named);
    }
    return all.contains(named) ? List.of(named, anywhere) : List.of(anywhere);
  }

  boolean overlaps(ClusterName named) {
    return !overlapping(named).isEmpty();
  }
}
