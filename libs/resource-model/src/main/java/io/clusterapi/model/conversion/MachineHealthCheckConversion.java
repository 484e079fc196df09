package io.clusterapi.model.conversion;

import static io.clusterapi.model.conversion.Durations.seconds;
import static io.clusterapi.model.conversion.Steps.dropIfEmpty;
import static io.clusterapi.model.conversion.Steps.each;
import static io.clusterapi.model.conversion.Steps.move;
import static io.clusterapi.model.conversion.Steps.special;
import static io.clusterapi.model.conversion.Steps.within;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** MachineHealthCheck. */
final class MachineHealthCheckConversion {
  static final List<VersionPair> PAIRS =
      List.of(
          VersionPair.of(
              "cluster.x-k8s.io",
              "MachineHealthCheck",
              within(
                  "spec",
                  dropIfEmpty("unhealthyConditions", "unhealthyMachineConditions"),
                  each("unhealthyConditions", seconds("timeout", "timeoutSeconds")),
                  each("unhealthyMachineConditions", seconds("timeout", "timeoutSeconds")),
                  move("unhealthyConditions", "checks.unhealthyNodeConditions"),
                  move("unhealthyMachineConditions", "checks.unhealthyMachineConditions"),
                  move("unhealthyExpressions", "checks.unhealthyExpressions"),
                  seconds("nodeStartupTimeout", "checks.nodeStartupTimeoutSeconds"),
                  move("maxUnhealthy", "remediation.triggerIf.unhealthyLessThanOrEqualTo"),
                  move("unhealthyRange", "remediation.triggerIf.unhealthyInRange"),
                  special(MachineHealthCheckConversion::nameAndKind, _ -> {}),
                  move("remediationTemplate", "remediation.templateRef"),
                  dropIfEmpty("remediation.templateRef", "remediation")),
              within(
                  "status", StatusSteps.versioned(List.of("conditions"), List.of("conditions")))));

  private MachineHealthCheckConversion() {}

  /** v1beta1 has a whole object reference; the template is in the namespace of the check. */
  private static void nameAndKind(Scope scope) {
    if (scope.get("remediationTemplate") instanceof ObjectNode template) {
      template.retain("apiVersion", "kind", "name");
    }
  }
}
