package io.clusterapi.controlplane.planning.machines;

import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.events.FailureDomain;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Spreads a control plane's Machines over the failure domains meant for it. */
public final class FailureDomains {
  private FailureDomains() {}

  /**
   * Chooses the domain of the next Machine: fewest up-to-date Machines that stay, then fewest
   * Machines, then by name. Upstream breaks ties at random, but a plan must be repeatable. Empty
   * when the infrastructure names no domain.
   */
  public static String forNext(
      List<FailureDomain> domains,
      List<ControlPlaneMachine> machines,
      Predicate<ControlPlaneMachine> upToDate) {
    return domains.stream()
        .filter(FailureDomain::getControlPlane)
        .map(FailureDomain::getName)
        .min(
            Comparator.<String>comparingLong(name ->
                    count(machines, name, machine -> !machine.deleting() && upToDate.test(machine)))
                .thenComparingLong(name -> count(machines, name, _ -> true))
                .thenComparing(Comparator.naturalOrder()))
        .orElse("");
  }

  /**
   * Chooses the candidate to delete: first from a domain that is not meant for control planes, then
   * from the domain with most Machines, then the oldest.
   */
  public static ControlPlaneMachine mostCrowded(
      List<FailureDomain> domains,
      List<ControlPlaneMachine> candidates,
      List<ControlPlaneMachine> machines) {
    List<String> known =
        domains.stream()
            .filter(FailureDomain::getControlPlane)
            .map(FailureDomain::getName)
            .toList();
    return candidates.stream()
        .min(
            Comparator.<ControlPlaneMachine>comparingInt(
                    machine -> known.contains(machine.failureDomain()) ? 1 : 0)
                .thenComparingLong(machine -> -count(machines, machine.failureDomain(), _ -> true))
                .thenComparing(ControlPlaneMachine::createdAt)
                .thenComparing(ControlPlaneMachine::name))
        .orElseThrow();
  }

  private static long count(
      List<ControlPlaneMachine> machines, String domain, Predicate<ControlPlaneMachine> filter) {
    return machines.stream()
        .filter(machine -> machine.failureDomain().equals(domain))
        .filter(filter)
        .count();
  }
}
