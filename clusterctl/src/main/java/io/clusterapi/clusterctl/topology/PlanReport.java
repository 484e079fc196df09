package io.clusterapi.clusterctl.topology;

import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.WorkerKind;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.topology.explain.TopologyChange;
import io.clusterapi.topology.plan.UpgradeSteps;
import io.clusterapi.topology.proposal.PlannedCluster;
import io.clusterapi.topology.proposal.StoredObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The text of {@code topology plan}: each Cluster that would change, and the totals. */
public final class PlanReport {
  private final StoredObjects stored;
  private final Lines lines = new Lines();
  private int clusters;
  private int changed;
  private int failed;
  private int replaced;
  private boolean governed;

  public PlanReport(StoredObjects stored) {
    this.stored = stored;
  }

  public void add(PlannedCluster planned, List<TopologyChange> changes) {
    clusters++;
    boolean held =
        planned.plan().upgrade().workers().values().stream().anyMatch(UpgradeSteps.Step::waits);
    if (changes.isEmpty() && !held && planned.plan().warnings().isEmpty()) {
      return;
    }
    governed |= ClusterRollout.of(planned.cluster().getMetadata().getAnnotations()).isPresent();
    changed += changes.isEmpty() ? 0 : 1;
    heading(planned.cluster());
    planned.plan().warnings().forEach(warning -> lines.add(2, "warning: " + warning));
    upgrade(planned.plan().upgrade());
    changes.forEach(change -> change(planned, change));
    lines.add(0, "");
  }

  /** A Cluster that cannot take the change. */
  public void addFailure(Cluster cluster, String reason) {
    clusters++;
    failed++;
    heading(cluster);
    ("cannot be planned: " + reason).lines().forEach(line -> lines.add(2, line));
    lines.add(0, "");
  }

  public boolean hasFailures() {
    return failed > 0;
  }

  public List<String> lines() {
    List<String> all = new ArrayList<>(lines.all());
    all.add(
        "Clusters: %d to change, %d unchanged, %d failed. Machines to replace: %d."
            .formatted(changed, clusters - changed - failed, failed, replaced));
    if (governed && replaced > 0) {
      all.add(
          "Rollout stages or maintenance windows control when the Machines are replaced."
              + " See: clusterctl rollout plan -f FILE");
    }
    all.add("Nothing was applied.");
    return all;
  }

  private void heading(Cluster cluster) {
    lines.add(
        0,
        "Cluster %s/%s of the class %s"
            .formatted(
                cluster.getMetadata().getNamespace(),
                cluster.getMetadata().getName(),
                cluster.getSpec().topology.classRef.name));
  }

  private void upgrade(UpgradeSteps upgrade) {
    if (!upgrade.plans().controlPlane().isEmpty()) {
      lines.add(
          2,
          "upgrade the control plane to " + String.join(", then ", upgrade.plans().controlPlane()));
    }
    if (!upgrade.plans().workers().isEmpty()) {
      lines.add(2, "upgrade the workers to " + String.join(", then ", upgrade.plans().workers()));
    }
    upgrade
        .workers()
        .forEach((name, step) -> {
          if (step.waits()) {
            lines.add(
                2, "hold " + name + " at " + step.version() + ": only its health check changes");
          }
        });
  }

  private void change(PlannedCluster planned, TopologyChange change) {
    lines.add(
        2,
        change.action().name().toLowerCase(Locale.ROOT)
            + " "
            + change.kind()
            + " "
            + change.name()
            + (change.remark().isEmpty() ? "" : " (" + change.remark() + ")"));
    for (TopologyChange.Field field : change.fields()) {
      lines.add(
          4,
          field.path()
              + ": "
              + Lines.value(field.before(), field.after())
              + " -> "
              + Lines.value(field.after(), field.before()));
    }
    boolean goes =
        change.action() == TopologyChange.Action.DELETE
            && WorkerKind.find(change.kind()).isPresent();
    if (goes || change.replacesMachines()) {
      List<String> machines = planned.machines(stored, change);
      replaced += goes ? 0 : machines.size();
      machines.forEach(name -> lines.add(4, (goes ? "deletes" : "replaces") + " Machine " + name));
    } else if (change.mayReplaceInstances(planned.before())) {
      planned.machines(stored, change).forEach(name -> lines.add(4, "may replace Machine " + name));
    }
  }
}
