package io.clusterapi.topology.plan;

import io.clusterapi.model.core.ClusterTopology.MachineDeploymentTopology;
import io.clusterapi.model.core.MachineDeployment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The upgrade's view of one entry of {@code spec.topology.workers}.
 *
 * @param name of the MachineDeployment; empty if it does not exist
 * @param version of the MachineDeployment's template
 * @param upgrading whether Machines of another version are left
 * @param deferred whether an annotation holds the entry back
 */
record WorkersFacts(
    String topologyName, String name, String version, boolean upgrading, boolean deferred) {

  /** The facts of all entries, in the order of the topology. */
  static List<WorkersFacts> of(List<MachineDeploymentTopology> entries, CurrentTopology current) {
    List<WorkersFacts> facts = new ArrayList<>();
    boolean held = false;
    for (MachineDeploymentTopology entry : entries) {
      Map<String, String> annotations = Metadata.annotations(entry.metadata);
      held |= annotations.containsKey(TopologyLabels.HOLD_UPGRADES);
      Optional<MachineDeployment> existing = current.deployment(entry.name);
      facts.add(
          new WorkersFacts(
              entry.name,
              existing.map(deployment -> deployment.getMetadata().getName()).orElse(""),
              existing.map(deployment -> deployment.getSpec().template.spec.version).orElse(""),
              existing.map(current::isUpgrading).orElse(false),
              held || annotations.containsKey(TopologyLabels.DEFER_UPGRADE)));
    }
    return facts;
  }

  boolean exists() {
    return !name.isEmpty();
  }
}
