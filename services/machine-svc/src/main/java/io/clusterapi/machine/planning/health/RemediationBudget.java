package io.clusterapi.machine.planning.health;

import io.clusterapi.machine.planning.state.Amounts;
import io.clusterapi.model.core.MachineHealthCheck;
import io.clusterapi.model.core.MachineHealthCheckSpec;
import io.fabric8.kubernetes.api.model.IntOrString;

/**
 * Whether remediation is allowed. Too many unhealthy Machines point to a cause outside the
 * Machines.
 *
 * @param left how many more Machines may become unhealthy
 * @param objection why no Machine is replaced; empty if remediation is allowed
 */
record RemediationBudget(int left, String objection) {

  boolean allowed() {
    return objection.isEmpty();
  }

  static RemediationBudget of(MachineHealthCheckSpec check, int total, int unhealthy) {
    MachineHealthCheckSpec.TriggerIf trigger =
        check.remediation == null ? null : check.remediation.triggerIf;
    if (trigger != null && trigger.unhealthyInRange != null) {
      String[] ends = trigger.unhealthyInRange.replaceAll("[\\[\\]]", "").split("-");
      int most = Integer.parseInt(ends[1]);
      return Integer.parseInt(ends[0]) <= unhealthy && unhealthy <= most
          ? new RemediationBudget(most - unhealthy, "")
          : new RemediationBudget(
              0,
              "Remediation is not allowed, the number of not started or unhealthy machines does not"
                  + " fall within the range (total: %d, unhealthy: %d, unhealthyInRange: %s)"
                      .formatted(total, unhealthy, trigger.unhealthyInRange));
    }
    IntOrString limit = trigger == null ? null : trigger.unhealthyLessThanOrEqualTo;
    int most = limit == null ? total : Amounts.resolve(limit, total, false);
    return unhealthy <= most
        ? new RemediationBudget(most - unhealthy, "")
        : new RemediationBudget(
            0,
            "Remediation is not allowed, the number of not started or unhealthy machines exceeds"
                + " unhealthyLessThanOrEqualTo (total: %d, unhealthy: %d, limit: %s)"
                    .formatted(total, unhealthy, limit.getValue()));
  }

  /**
   * The objection as a Machine shows it. It has no counts, or each unhealthy Machine would change
   * all the others.
   */
  static String restriction(MachineHealthCheck check) {
    MachineHealthCheckSpec.TriggerIf trigger = check.getSpec().remediation.triggerIf;
    return ("Not remediated: MachineHealthCheck %s remediates only while %s of its Machines are"
            + " unhealthy (spec.remediation.triggerIf)")
        .formatted(
            check.getMetadata().getName(),
            trigger.unhealthyInRange != null
                ? trigger.unhealthyInRange
                : "at most " + trigger.unhealthyLessThanOrEqualTo.getValue());
  }
}
