package io.clusterapi.safety;

import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.EtcdSnapshotSchedule;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.clusterapi.model.operations.SafeguardStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.time.Instant;
import java.util.List;

/**
 * How many Clusters a safeguard covers. It has a condition of its own and leaves Ready alone, since
 * GitOps tools apply a safeguard before its Clusters and wait until it is ready.
 */
public record Coverage(int clusters, Reason reason, String message) {

  public static final String CONDITION = "CoversClusters";

  /** The reasons of the condition. */
  public enum Reason {
    Covering,
    NoCluster,
    EmptyStage
  }

  public static Coverage of(MaintenanceWindow window, int clusters) {
    return of(window.getSpec().clusterSelector, clusters);
  }

  public static Coverage of(LabelSelector selector, int clusters) {
    return clusters > 0
        ? covering(clusters)
        : none("selects no Cluster: " + describeLack("Cluster", selector));
  }

  /**
   * @param clusters the selected Clusters that can have snapshots
   */
  public static Coverage of(EtcdSnapshotSchedule schedule, int clusters) {
    return clusters > 0
        ? covering(clusters)
        : none(
            "selects no Cluster that can have snapshots: "
                + describeLack(
                    "Cluster with a KubeadmControlPlane and stacked etcd",
                    schedule.getSpec().clusterSelector));
  }

  public static Coverage ofStages(List<RolloutPolicyStatus.Stage> stages) {
    int clusters = stages.stream().mapToInt(stage -> stage.clusters).sum();
    if (clusters == 0) {
      return none("selects no Cluster: no Cluster matches the clusterSelector of any stage");
    }
    List<String> empty =
        stages.stream().filter(stage -> stage.clusters == 0).map(stage -> stage.name).toList();
    if (empty.isEmpty()) {
      return covering(clusters);
    }
    return new Coverage(
        clusters,
        Reason.EmptyStage,
        (empty.size() == 1 ? "stage %s selects" : "stages %s select")
                .formatted(String.join(", ", empty))
            + " no Cluster: a Cluster belongs to the first stage that matches it");
  }

  public void writeTo(SafeguardStatus status, HasMetadata object, Instant now) {
    status.clusters = clusters;
    status.conditions =
        Conditions.set(
            status.conditions,
            Conditions.of(CONDITION, reason == Reason.Covering, reason.name(), message),
            object.getMetadata().getGeneration(),
            now);
  }

  private static Coverage covering(int clusters) {
    return new Coverage(
        clusters,
        Reason.Covering,
        "covers " + clusters + (clusters == 1 ? " Cluster" : " Clusters"));
  }

  private static Coverage none(String message) {
    return new Coverage(0, Reason.NoCluster, message);
  }

  private static String describeLack(String candidate, LabelSelector selector) {
    return "this namespace has no "
        + candidate
        + (LabelSelectors.isEmpty(selector)
            ? ""
            : " that matches " + LabelSelectors.format(selector));
  }
}
