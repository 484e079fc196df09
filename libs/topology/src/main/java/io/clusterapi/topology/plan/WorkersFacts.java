package io.clusterapi.topology.plan;

import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterTopology.MachineDeploymentTopology;
import io.clusterapi.model.core.ClusterTopology.MachinePoolTopology;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.core.TemplateMetadata;
import io.clusterapi.model.core.WorkerKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The upgrade's view of one entry of {@code spec.topology.workers}.
 *
 * @param name of the MachineDeployment or MachinePool; empty if it does not exist
 * @param version of its template
 * @param upgrading whether Machines of another version are left
 * @param deferred whether an annotation holds the entry back
 */
record WorkersFacts(
    WorkerKind kind,
    String topologyName,
    String name,
    String version,
    boolean upgrading,
    boolean deferred) {

  /** The facts of all entries, in the order of the topology. */
  static List<WorkersFacts> of(Cluster cluster, CurrentTopology current) {
    List<WorkersFacts> facts = new ArrayList<>();
    boolean held = false;
    for (MachineDeploymentTopology entry : TopologyPlanner.deployments(cluster)) {
      held |= Metadata.annotations(entry.metadata).containsKey(TopologyLabels.HOLD_UPGRADES);
      Optional<MachineDeployment> existing = current.deployment(entry.name);
      facts.add(
          new WorkersFacts(
              WorkerKind.DEPLOYMENT,
              entry.name,
              existing.map(deployment -> deployment.getMetadata().getName()).orElse(""),
              existing.map(deployment -> deployment.getSpec().template.spec.version).orElse(""),
              existing
                  .filter(current::isUpgrading)
                  .filter(one -> !isAhead(one, cluster, current))
                  .isPresent(),
              held || isDeferred(entry.metadata)));
    }
    held = false;
    for (MachinePoolTopology entry : TopologyPlanner.pools(cluster)) {
      held |= Metadata.annotations(entry.metadata).containsKey(TopologyLabels.HOLD_UPGRADES);
      Optional<MachinePool> existing = current.pool(entry.name);
      facts.add(
          new WorkersFacts(
              WorkerKind.POOL,
              entry.name,
              existing.map(pool -> pool.getMetadata().getName()).orElse(""),
              existing.map(pool -> pool.getSpec().template.spec.version).orElse(""),
              existing.map(CurrentTopology::isUpgrading).orElse(false),
              held || isDeferred(entry.metadata)));
    }
    return facts;
  }

  /** Whether a restore has adopted Machines of a version that the deployment has yet to get. */
  private static boolean isAhead(
      MachineDeployment deployment, Cluster cluster, CurrentTopology current) {
    String declared = deployment.getSpec().template.spec.version;
    return current.sets().stream()
        .filter(set -> set.hasOwnerReferenceFor(deployment.getMetadata().getUid()))
        .filter(set -> set.getSpec().replicas != null && set.getSpec().replicas > 0)
        .anyMatch(set ->
            UpgradeVersions.isOnTheWay(
                set.getSpec().template.spec.version, declared, cluster.getSpec().topology.version));
  }

  private static boolean isDeferred(TemplateMetadata metadata) {
    return Metadata.annotations(metadata).containsKey(TopologyLabels.DEFER_UPGRADE);
  }

  /** Its key in {@link UpgradeSteps#workers}. */
  String key() {
    return kind.key(topologyName);
  }

  boolean exists() {
    return !name.isEmpty();
  }
}
