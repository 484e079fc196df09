package io.clusterapi.cluster.planning.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.plan.CountRequest;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.fabric8.kubernetes.api.model.LabelSelector;

/** A window's or a check's request to count its Clusters. */
public record SelectedClusters(String namespace, LabelSelector selector) implements CountRequest {

  static SelectedClusters of(MaintenanceWindow window) {
    return new SelectedClusters(
        window.getMetadata().getNamespace(), window.getSpec().clusterSelector);
  }

  @Override
  public Kind kind() {
    return Kinds.of(Cluster.class);
  }

  @Override
  public boolean counts(JsonNode cluster) {
    return LabelSelectors.selects(selector, cluster);
  }
}
