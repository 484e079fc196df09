package io.clusterapi.machine.planning.state;

import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.TopologyFinalizer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Sets the {@link TopologyFinalizer}, and removes it where cluster-svc has nothing to delete. */
public final class TemplateHold {
  private TemplateHold() {}

  public static void plan(MachineDeployment deployment, ClusterSnapshot snapshot) {
    plan(deployment, TopologyFinalizer.DEPLOYMENT, snapshot);
  }

  public static void plan(MachineSet set, ClusterSnapshot snapshot) {
    plan(set, TopologyFinalizer.SET, snapshot);
    if (Objects.isDeleting(set) && isUsedByDeployment(set.getSpec().template.spec, snapshot)) {
      Objects.removeFinalizer(set, TopologyFinalizer.SET.key());
    }
  }

  /** The templates of a deleted Cluster go with it, and nobody applies its topology. */
  private static void plan(
      HasMetadata object, TopologyFinalizer finalizer, ClusterSnapshot snapshot) {
    boolean applies = Objects.labels(object).containsKey(Labels.TOPOLOGY_OWNED);
    boolean served =
        ClusterSummary.of(snapshot)
            .filter(cluster -> cluster.hasTopology() && !cluster.deleting())
            .isPresent();
    if (!applies || (!served && Objects.isDeleting(object))) {
      Objects.removeFinalizer(object, finalizer.key());
    } else if (served && !Objects.isDeleting(object)) {
      Objects.addFinalizer(object, finalizer.key());
    }
  }

  private static boolean isUsedByDeployment(MachineSpec machine, ClusterSnapshot snapshot) {
    return snapshot.all(MachineDeployment.class).stream()
        .anyMatch(
            deployment -> templates(deployment.getSpec().template.spec).equals(templates(machine)));
  }

  private static List<Reference> templates(MachineSpec machine) {
    return Stream.concat(
            Stream.of(machine.infrastructureRef), Stream.ofNullable(machine.bootstrap.configRef))
        .map(Objects::reference)
        .toList();
  }

  /** The message of the condition Deleting, if the object waits only for its templates. */
  public static Optional<String> describe(HasMetadata object) {
    return TopologyFinalizer.isDue(object)
        ? Optional.of(
            "Waiting for the topology controller to delete this object's templates; see the"
                + " Cluster's condition TopologyReconciled")
        : Optional.empty();
  }
}
