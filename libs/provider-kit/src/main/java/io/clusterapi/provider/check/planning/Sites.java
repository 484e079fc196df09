package io.clusterapi.provider.check.planning;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.check.MachineGroup;
import io.clusterapi.provider.lifecycle.DryRunObjects;
import io.clusterapi.provider.lifecycle.InfraClusterController;
import io.clusterapi.provider.lifecycle.InfraMachineController;
import io.clusterapi.provider.lifecycle.InfraPoolController;
import io.clusterapi.provider.part.Parts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the objects of a check, each with its controller. */
public record Sites(List<Controller<?>> controllers, ClusterSnapshot snapshot) {
  /** The object with the network and the account: a managed control plane, if there is one. */
  public Optional<Site> ofCluster(JsonNode cluster) {
    for (String field : List.of("controlPlaneRef", "infrastructureRef")) {
      JsonNode reference = cluster.path("spec").path(field);
      if (controllerOf(reference.path("kind").asText()).orElse(null)
          instanceof InfraClusterController<?> clusters) {
        return DryRunObjects.ofCluster(clusters, reference.path("name").asText(), snapshot)
            .map(dryRun -> new Site(dryRun, Optional.empty(), 0));
      }
    }
    return Optional.empty();
  }

  /**
   * A pool, or one machine for each failure domain that gets machines of the group. Empty if the
   * provider lacks the group's infrastructure object.
   */
  public List<Site> ofGroup(
      MachineGroup group, List<String> controlPlaneDomains, Parts clusterParts) {
    Controller<?> controller =
        controllerOf(group.infrastructureKind().replaceFirst("Template$", "")).orElse(null);
    List<Site> sites = new ArrayList<>();
    if (controller instanceof InfraPoolController<?, ?> pools) {
      DryRunObjects.ofPool(pools, group, clusterParts, snapshot)
          .ifPresent(
              dryRun -> sites.add(new Site(dryRun, Optional.of(group), group.newMachines())));
    } else if (controller instanceof InfraMachineController<?, ?, ?> machines) {
      List<String> named = group.controlPlane() ? controlPlaneDomains : group.failureDomains();
      List<String> domains = named.isEmpty() ? List.of("") : named.stream().sorted().toList();
      int used = Math.min(domains.size(), Math.max(1, group.newMachines()));
      for (int i = 0; i < used; i++) {
        int share = group.newMachines() / used + (i < group.newMachines() % used ? 1 : 0);
        DryRunObjects.ofMachine(machines, group, domains.get(i), clusterParts, snapshot)
            .ifPresent(dryRun -> sites.add(new Site(dryRun, Optional.of(group), share)));
      }
    }
    return sites;
  }

  private Optional<Controller<?>> controllerOf(String kind) {
    return controllers.stream()
        .filter(controller -> Kinds.of(controller.type()).kind().equals(kind))
        .findFirst();
  }
}
