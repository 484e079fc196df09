package io.clusterapi.cluster.planning.addon;

import io.clusterapi.cluster.planning.state.Clusters;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Groups;
import io.clusterapi.model.addons.HelmReleaseProxy;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import org.apache.avro.specific.SpecificRecord;

/**
 * Gives a Cluster one HelmReleaseProxy for each chart that selects it. They go with the Cluster.
 */
public final class ReleasePlanner implements ClusterPlanner {
  @Override
  public boolean isAffectedBy(Object change) {
    return !(change instanceof SpecificRecord);
  }

  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    List<HelmReleaseProxy> releases = snapshot.all(HelmReleaseProxy.class);
    Cluster cluster = snapshot.named(Cluster.class, snapshot.cluster()).orElse(null);
    if (cluster == null) {
      return releases.stream()
          .<Effect>map(release ->
              new Effect.Delete(
                  release, new Note(AddonReason.HelmReleaseDeleted, "the Cluster is gone")))
          .toList();
    }
    return ChartView.read(cluster, snapshot).values().stream()
        .filter(chart ->
            chart.isWanted()
                && !chart.paused()
                && !cluster.isMarkedForDeletion()
                && !Clusters.isPaused(cluster))
        .filter(chart ->
            snapshot
                .named(HelmReleaseProxy.class, nameOf(chart.name(), snapshot.cluster()))
                .isEmpty())
        .<Effect>map(chart ->
            new Effect.Create(
                newRelease(chart, cluster, snapshot),
                Note.of(
                    AddonReason.PreparingToHelmInstall,
                    "HelmChartProxy %s selects the Cluster",
                    chart.name())))
        .toList();
  }

  /** The name of the HelmReleaseProxy of a chart in a cluster. */
  public static String nameOf(String chart, String cluster) {
    return chart + "-" + cluster + "-" + ChildNames.suffix(5, chart + "/" + cluster);
  }

  private static HelmReleaseProxy newRelease(
      ChartView chart, Cluster cluster, ClusterSnapshot snapshot) {
    HelmReleaseProxy release = new HelmReleaseProxy();
    release.setMetadata(
        new ObjectMetaBuilder()
            .withName(nameOf(chart.name(), snapshot.cluster()))
            .withNamespace(snapshot.namespace())
            .addToLabels(Groups.CLUSTER_NAME_LABEL, snapshot.cluster())
            .addToLabels(HelmReleaseProxy.CHART_LABEL, chart.name())
            .addNewOwnerReference()
            .withApiVersion(cluster.getApiVersion())
            .withKind(cluster.getKind())
            .withName(snapshot.cluster())
            .withUid(cluster.getMetadata().getUid())
            .endOwnerReference()
            .build());
    release.setSpec(chart.describeFor(snapshot, chart.place()));
    return release;
  }
}
