package io.clusterapi.gateway.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.addons.HelmChartProxy;
import io.clusterapi.model.addons.HelmReleaseProxy;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.rollout.ReleaseForecast;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds to a plan the releases that its writes install, change and uninstall in one cluster. */
final class AddonEffects {
  private static final Kind CHART = Kinds.of(HelmChartProxy.class);
  private static final Kind CLUSTER = Kinds.of(Cluster.class);
  private final UserView view;
  private final String namespace;
  private final String clusterName;
  private final Plan plan;
  private boolean changes;

  AddonEffects(UserView view, String namespace, String clusterName, Plan plan) {
    this.view = view;
    this.namespace = namespace;
    this.clusterName = clusterName;
    this.plan = plan;
  }

  /**
   * @param written the objects that the writes would store
   */
  void addToPlan(List<ProposedWrite> writes, List<ObjectNode> written) {
    boolean ofCharts = writes.stream().anyMatch(write -> write.kind().equals(CHART));
    Optional<ObjectNode> proposed =
        written.stream()
            .filter(object -> Planning.kindOf(object).equals(CLUSTER.kind()))
            .findFirst();
    if (!ofCharts && proposed.isEmpty()) {
      return;
    }
    Optional<ObjectNode> stored = view.find(CLUSTER, namespace, clusterName);
    if (!ofCharts
        && stored
            .map(LabelSelectors::labelsOf)
            .filter(labels -> !labels.equals(LabelSelectors.labelsOf(proposed.get())))
            .isEmpty()) {
      return;
    }
    List<ObjectNode> before = view.list(CHART, namespace, "");
    List<ObjectNode> after = new ArrayList<>(before);
    after.removeIf(chart ->
        writes.stream()
            .anyMatch(write ->
                write.kind().equals(CHART) && write.name().equals(Planning.nameOf(chart))));
    written.stream()
        .filter(object -> Planning.kindOf(object).equals(CHART.kind()))
        .forEach(after::add);
    List<String> effects =
        ReleaseForecast.between(stored, before, proposed.or(() -> stored), after, listReleases());
    effects.forEach(plan::note);
    changes = !effects.isEmpty();
    if (ofCharts) {
      plan.note(
          "Changing a HelmChartProxy may also affect other Clusters that it selects."
              + " See: clusterctl rollout plan");
    }
  }

  /** A user who may read only the charts gets the plan with the declared names. */
  private List<ObjectNode> listReleases() {
    try {
      return view.list(
          Kinds.of(HelmReleaseProxy.class),
          namespace,
          Groups.CLUSTER_NAME_LABEL + "=" + clusterName);
    } catch (UserView.Hidden _) {
      return List.of();
    }
  }

  boolean changesReleases() {
    return changes;
  }
}
