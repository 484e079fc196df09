package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.TopologyFinalizer;
import io.clusterapi.model.core.WorkerKind;
import io.clusterapi.topology.plan.TopologyPlan.Unwanted;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stored objects that the topology no longer needs.
 *
 * @param unwanted the objects to delete now
 * @param waits whether more objects can be deleted when their Machines are gone
 */
record Leftovers(List<Unwanted> unwanted, boolean waits) {

  /**
   * @param entries the keys of the topology's workers
   */
  static Leftovers find(
      CurrentTopology current,
      Set<String> entries,
      List<PartPlan> plans,
      List<ObjectNode> healthChecks) {

    List<MachineDeployment> removed =
        current.deployments().stream()
            .filter(deployment -> isRemoved(WorkerKind.DEPLOYMENT, deployment, entries))
            .toList();
    List<HasMetadata> removedWorkers = new ArrayList<>(removed);
    current.pools().stream()
        .filter(pool -> isRemoved(WorkerKind.POOL, pool, entries))
        .forEach(removedWorkers::add);
    Set<String> wantedChecks =
        healthChecks.stream().map(Metadata::name).collect(Collectors.toSet());
    Set<String> wantedTemplates =
        plans.stream().flatMap(plan -> plan.templatesInUse().stream()).collect(Collectors.toSet());
    // An old MachineSet or a removed MachineDeployment keeps its templates until its Machines are
    // gone.
    Set<String> heldTemplates =
        Stream.concat(
                removed.stream()
                    .filter(deployment -> !TopologyFinalizer.isDue(deployment))
                    .map(deployment -> deployment.getSpec().template.spec),
                current.sets().stream()
                    .filter(set -> !TopologyFinalizer.isDue(set))
                    .map(set -> set.getSpec().template.spec))
            .flatMap(machine -> CurrentTopology.templateNames(machine).stream())
            .collect(Collectors.toSet());

    List<Unwanted> unwanted = new ArrayList<>();
    for (HasMetadata workers : removedWorkers) {
      if (!workers.isMarkedForDeletion()) {
        unwanted.add(
            new Unwanted(
                workers.getKind(),
                workers.getMetadata().getName(),
                "the worker group was removed from spec.topology"));
      }
    }
    for (String check : current.healthChecks()) {
      if (!wantedChecks.contains(check)) {
        unwanted.add(
            new Unwanted(
                "MachineHealthCheck",
                check,
                "neither the ClusterClass nor spec.topology defines this health check"));
      }
    }
    for (ObjectNode template : current.templates()) {
      String name = Metadata.name(template);
      if (!wantedTemplates.contains(name) && !heldTemplates.contains(name)) {
        unwanted.add(new Unwanted(template.path("kind").asText(), name, "nothing refers to it"));
      }
    }
    unwanted.addAll(findPoolObjects(current, plans));
    return new Leftovers(
        List.copyOf(unwanted),
        !removedWorkers.isEmpty() || !wantedTemplates.containsAll(heldTemplates));
  }

  private static boolean isRemoved(WorkerKind kind, HasMetadata workers, Set<String> entries) {
    return !entries.contains(kind.key(CurrentTopology.topologyName(kind, workers)));
  }

  /** A MachinePool deletes its own objects. Those that it never got, or has given up, are left. */
  private static List<Unwanted> findPoolObjects(CurrentTopology current, List<PartPlan> plans) {
    Set<String> used = new HashSet<>();
    plans.forEach(plan ->
        plan.copies()
            .forEach(
                object -> used.add(object.path("kind").asText() + "/" + Metadata.name(object))));
    for (MachinePool pool : current.pools()) {
      MachineSpec machine = pool.getSpec().template.spec;
      Stream.concat(
              Stream.of(machine.infrastructureRef), Stream.ofNullable(machine.bootstrap.configRef))
          .forEach(reference -> used.add(reference.kind + "/" + reference.name));
    }
    return current.poolObjects().stream()
        .filter(object -> !object.path("metadata").has("deletionTimestamp"))
        .map(object ->
            new Unwanted(
                object.path("kind").asText(), Metadata.name(object), "no MachinePool refers to it"))
        .filter(object -> !used.contains(object.kind() + "/" + object.name()))
        .toList();
  }
}
