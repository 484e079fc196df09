package io.clusterapi.machine.planning.adoption;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.machine.planning.deployment.DeploymentSets;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.move.HostAdoption.Refused;
import io.clusterapi.model.move.YoungerHost;
import io.clusterapi.planning.ChildNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the MachineSets of adopted workers. The backup may lack the sets that made them. */
final class SetChoice {

  private final ClusterSnapshot snapshot;
  private final List<MachineSet> sets;

  SetChoice(ClusterSnapshot snapshot) {
    this.snapshot = snapshot;
    this.sets = new ArrayList<>(snapshot.all(MachineSet.class));
  }

  /** The stored sets, and those that {@link #choose} has added. */
  List<MachineSet> sets() {
    return sets;
  }

  MachineSet choose(YoungerHost host) {
    String owner = host.node().owner().isEmpty() ? stem(host.name()) : host.node().owner();
    return sets.stream()
        .filter(set -> set.getMetadata().getName().equals(owner) && hasVersion(set, host))
        .findFirst()
        .orElseGet(() -> choose(host, findDeployment(owner)));
  }

  private MachineDeployment findDeployment(String set) {
    List<MachineDeployment> found =
        snapshot.all(MachineDeployment.class).stream()
            .filter(one ->
                stem(ChildNames.child(one.getMetadata().getName(), "", "")).equals(stem(set)))
            .toList();
    if (found.size() != 1) {
      throw new Refused(
          ("the instance's Machine belongs to MachineSet %s, whose name matches either no"
                  + " MachineDeployment or more than one."
                  + " Apply the MachineDeployment that created the instance, or wait until the instance has"
                  + " joined the cluster")
              .formatted(set));
    }
    return found.getFirst();
  }

  /**
   * The newest set of the host's version. A version that the backup lacks gets a set of its own.
   */
  private MachineSet choose(YoungerHost host, MachineDeployment deployment) {
    Optional<MachineSet> fitting =
        sets.stream()
            .filter(set ->
                Objects.isControlledBy(set, deployment)
                    && !Objects.isDeleting(set)
                    && hasVersion(set, host))
            .max(Comparator.comparing(set -> set.getMetadata().getCreationTimestamp()));
    if (fitting.isPresent()) {
      return fitting.get();
    }
    MachineDeployment running = Mapper.copy(deployment, MachineDeployment.class);
    MachineSpec template = running.getSpec().template.spec;
    template.version = host.node().versionAs(template.version);
    MachineSet added = DeploymentSets.machineSet(running, 0, false);
    added.getMetadata().setUid(host.uidOf(added.getKind()));
    sets.add(added);
    return added;
  }

  private static boolean hasVersion(MachineSet set, YoungerHost host) {
    String version = set.getSpec().template.spec.version;
    return version == null || version.equals(host.node().versionAs(version));
  }

  /** A derived name without its suffix. */
  private static String stem(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf('-')));
  }
}
