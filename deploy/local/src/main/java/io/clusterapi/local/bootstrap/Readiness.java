package io.clusterapi.local.bootstrap;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.progress.StatusConditions;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.model.LeftVersions;
import io.clusterapi.topology.upgrade.MachineGroup;
import java.util.List;
import java.util.Optional;

/** What the new cluster still lacks before it can run a management plane. */
final class Readiness {
  private Readiness() {}

  static Optional<String> findPending(ClusterObjects objects) {
    List<MachineGroup> groups = MachineGroup.of(objects);
    if (objects.available()
        && groups.size() > 1
        && groups.stream().allMatch(MachineGroup::isComplete)) {
      return Optional.empty();
    }
    if (!StatusConditions.isTrue(objects.cluster(), "InfrastructureReady")) {
      return Optional.of("waiting for the infrastructure");
    }
    return Optional.of(
        "%d of %d Machines ready"
            .formatted(
                groups.stream().mapToInt(group -> group.ready().size()).sum(),
                groups.stream().mapToInt(MachineGroup::replicas).sum()));
  }

  /** The plane's servers need the storage driver, which a ready Node does not prove. */
  static Optional<String> findPendingChart(ApiClient api, String namespace) {
    return api.list(LeftVersions.HELM_VERSION, "HelmChartProxy", namespace).items().stream()
        .filter(chart -> !StatusConditions.isTrue(chart, "Ready"))
        .findFirst()
        .map(chart ->
            "HelmChartProxy %s: %s"
                .formatted(
                    MachineGroup.nameOf(chart),
                    chart.at("/status/conditions/0/message").asText("not ready")));
  }
}
