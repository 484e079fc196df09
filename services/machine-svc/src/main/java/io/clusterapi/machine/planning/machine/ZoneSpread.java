package io.clusterapi.machine.planning.machine;

import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.FailureDomain;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Spreads the Machines of a set over the Cluster's failure domains, if its template has the
 * annotation and names no domain.
 */
public final class ZoneSpread {
  public static final String ANNOTATION = "machines.clusterapi.io/spread";

  private final List<String> zones;
  private final Map<String, Integer> ofSet = new HashMap<>();
  private final Map<String, Integer> ofDeployment = new HashMap<>();

  private ZoneSpread(List<String> zones) {
    this.zones = zones;
  }

  /** Empty while the set must wait to learn the failure domains. */
  public static Optional<ZoneSpread> of(MachineSet set, ClusterSnapshot snapshot) {
    Machine fresh = SetMachines.machine(set, 0);
    if (!isAskedBy(fresh) || fresh.getSpec().failureDomain != null) {
      return Optional.of(new ZoneSpread(List.of()));
    }
    return snapshot
        .view(ClusterObserved.class)
        .filter(ClusterObserved::getInfrastructureProvisioned)
        .map(cluster -> cluster.getFailureDomains().stream().map(FailureDomain::getName).toList())
        .map(zones -> new ZoneSpread(zones).count(set, Machines.of(snapshot).staying().list()));
  }

  public static boolean isAskedBy(Machine machine) {
    return Objects.annotations(machine).containsKey(ANNOTATION);
  }

  private ZoneSpread count(MachineSet set, List<Machine> machines) {
    String deployment = Objects.labels(set).get(Labels.DEPLOYMENT);
    for (Machine machine : machines) {
      if (Objects.isControlledBy(machine, set)) {
        ofSet.merge(machine.getSpec().failureDomain, 1, Integer::sum);
      } else if (deployment != null
          && deployment.equals(Objects.labels(machine).get(Labels.DEPLOYMENT))) {
        ofDeployment.merge(machine.getSpec().failureDomain, 1, Integer::sum);
      }
    }
    return this;
  }

  /**
   * Gives a new Machine the emptiest zone. Among equals, a rollout stays in the old Machines'
   * zones, where their volumes are.
   */
  public Machine place(Machine machine) {
    zones.stream()
        .min(
            Comparator.comparing((String zone) -> ofSet.getOrDefault(zone, 0))
                .thenComparing(zone -> -ofDeployment.getOrDefault(zone, 0))
                .thenComparing(Comparator.naturalOrder()))
        .ifPresent(zone -> {
          machine.getSpec().failureDomain = zone;
          ofSet.merge(zone, 1, Integer::sum);
        });
    return machine;
  }
}
