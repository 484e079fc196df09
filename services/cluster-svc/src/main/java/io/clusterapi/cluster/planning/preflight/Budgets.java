package io.clusterapi.cluster.planning.preflight;

import io.clusterapi.model.operations.UpgradeFinding;
import io.clusterapi.model.operations.UpgradeRisk;
import io.clusterapi.workload.survey.Survey;
import java.util.List;

/** Finds the PodDisruptionBudgets that would stop a drain. */
public final class Budgets {
  private Budgets() {}

  public static List<UpgradeFinding> judge(List<Survey.Budget> budgets) {
    List<UpgradeFinding> findings =
        budgets.stream()
            .filter(budget -> budget.allowed() == 0 && budget.expected() > 0)
            .map(Budgets::describe)
            .toList();
    return findings.isEmpty()
        ? List.of(UpgradeRisk.BUDGETS.passed("No PodDisruptionBudget forbids all evictions"))
        : findings;
  }

  /** A budget with unready Pods may open by itself. */
  private static UpgradeFinding describe(Survey.Budget budget) {
    String object = "PodDisruptionBudget " + budget.name();
    String found =
        "The PodDisruptionBudget does not allow any eviction, with %d of %d Pods healthy"
            .formatted(budget.healthy(), budget.expected());
    return budget.healthy() >= budget.expected()
        ? UpgradeRisk.BUDGETS.failed(
            object,
            found,
            "Add a replica to the workload, or lower spec.minAvailable or raise spec.maxUnavailable"
                + " in the PodDisruptionBudget")
        : UpgradeRisk.BUDGETS.warning(
            object, found, "Repair the unhealthy Pods; otherwise Node drains will wait for them");
  }
}
