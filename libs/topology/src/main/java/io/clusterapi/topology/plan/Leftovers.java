package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.core.ClusterTopology.MachineDeploymentTopology;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.topology.plan.TopologyPlan.Unwanted;
import java.util.ArrayList;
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

  static Leftovers find(
      CurrentTopology current,
      List<MachineDeploymentTopology> entries,
      List<PartPlan> plans,
      List<ObjectNode> healthChecks) {
    Set<String> entryNames = entries.stream().map(entry -> entry.name).collect(Collectors.toSet());
    List<MachineDeployment> removed =
        current.deployments().stream()
            .filter(deployment -> !entryNames.contains(CurrentTopology.topologyName(deployment)))
            .toList();
    Set<String> wantedChecks =
        healthChecks.stream().map(Metadata::name).collect(Collectors.toSet());
    Set<String> wantedTemplates =
        plans.stream().flatMap(plan -> plan.templatesInUse().stream()).collect(Collectors.toSet());
    // An old MachineSet or a removed MachineDeployment keeps its templates until it is gone.
    Set<String> heldTemplates =
        Stream.concat(
                removed.stream().map(deployment -> deployment.getSpec().template.spec),
                current.sets().stream().map(set -> set.getSpec().template.spec))
            .flatMap(machine -> CurrentTopology.templateNames(machine).stream())
            .collect(Collectors.toSet());

    List<Unwanted> unwanted = new ArrayList<>();
    for (MachineDeployment deployment : removed) {
      if (!deployment.isMarkedForDeletion()) {
        unwanted.add(
            new Unwanted(
                "MachineDeployment",
                deployment.getMetadata().getName(),
                "spec.topology no longer has it"));
      }
    }
    for (String check : current.healthChecks()) {
      if (!wantedChecks.contains(check)) {
        unwanted.add(
            new Unwanted("MachineHealthCheck", check, "neither class nor topology asks for it"));
      }
    }
    for (ObjectNode template : current.templates()) {
      String name = Metadata.name(template);
      if (!wantedTemplates.contains(name) && !heldTemplates.contains(name)) {
        unwanted.add(new Unwanted(template.path("kind").asText(), name, "nothing refers to it"));
      }
    }
    return new Leftovers(
        List.copyOf(unwanted), !removed.isEmpty() || !wantedTemplates.containsAll(heldTemplates));
  }
}
