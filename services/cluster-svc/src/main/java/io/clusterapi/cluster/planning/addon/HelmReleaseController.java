package io.clusterapi.cluster.planning.addon;

import io.clusterapi.cluster.planning.workload.NodesObservation;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Obstacles;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.addons.HelmReleaseProxy;
import io.clusterapi.model.core.Cluster;
import java.util.Map;

/** Plans one release. A chart that is merely missing, as during a move, uninstalls nothing. */
public final class HelmReleaseController implements Controller<HelmReleaseProxy> {
  @Override
  public Class<HelmReleaseProxy> type() {
    return HelmReleaseProxy.class;
  }

  @Override
  public boolean isAffectedBy(HelmReleaseProxy release, Object change) {
    return !(change instanceof NodeObserved || change instanceof NodesObservation);
  }

  @Override
  public ResourcePlan<HelmReleaseProxy> plan(HelmReleaseProxy release, ClusterSnapshot snapshot) {
    ReleaseScope scope = new ReleaseScope(release, snapshot);
    scope.takeOutcome();
    snapshot.named(Cluster.class, snapshot.cluster()).ifPresent(cluster -> plan(scope, cluster));
    return scope.build();
  }

  private static void plan(ReleaseScope scope, Cluster cluster) {
    ClusterSnapshot snapshot = scope.snapshot();
    Map<String, ChartView> charts = ChartView.read(cluster, snapshot);
    String name = ChartView.nameIn(scope.object());
    ChartView chart = charts.get(name);
    Obstacles obstacles =
        Obstacles.of(Obstacles.readControlPlane(snapshot), snapshot, cluster, scope.object());
    if (obstacles.stopAll() || (chart != null && chart.paused())) {
      scope.findRunning().ifPresent(Operation::forget);
    } else if (cluster.isMarkedForDeletion()) {
      scope.drop("the Cluster is being deleted, so its Helm release needs no uninstall");
    } else if (!scope
            .object()
            .getMetadata()
            .getName()
            .equals(ReleasePlanner.nameOf(name, snapshot.cluster()))
        || (chart == null && scope.memory().places.isEmpty())) {
      scope.drop("no HelmChartProxy requires this release");
    } else if (chart == null) {
      scope.findRunning().ifPresent(Operation::forget);
      scope.withdrawReport();
      scope.show(
          AddonReason.ChartProxyMissing,
          ("HelmChartProxy %s is missing, but its Helm release stays installed: apply the"
                  + " HelmChartProxy again, or delete this HelmReleaseProxy")
              .formatted(name));
    } else {
      new ReleaseStep(scope, cluster, chart, charts.values(), obstacles).plan();
    }
  }
}
