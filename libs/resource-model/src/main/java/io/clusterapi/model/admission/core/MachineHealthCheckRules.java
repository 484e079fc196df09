package io.clusterapi.model.admission.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Selectors;
import io.clusterapi.model.admission.Trees;
import java.util.Optional;
import java.util.Set;

/** Upstream's webhook for MachineHealthCheck. */
public final class MachineHealthCheckRules implements Rules {
  private static final int SHORTEST_STARTUP = 30;
  private static final String STARTUP = "checks.nodeStartupTimeoutSeconds";
  private static final String TRIGGER = "remediation.triggerIf.";

  /** Conditions that a health check sets itself, so it must not check them. */
  private static final Set<String> FOLLOWING =
      Set.of(
          "Ready", "Available", "HealthCheckSucceeded", "OwnerRemediated", "ExternallyRemediated");

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    MachineSpecRules.labelWithCluster(object);
    Trees.setDefault(object, "spec." + STARTUP, 600);
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    MachineSpecRules.clusterNameUnchanged(object, existing, problems);
    selector(object, problems);
    check(object.path("spec"), "spec", problems);
  }

  /** Checks {@code checks} and {@code remediation}, which classes of Machines have too. */
  static void check(JsonNode holder, String path, Problems problems) {
    JsonNode startup = Trees.at(holder, STARTUP);
    if (startup.asInt() != 0 && startup.asInt() < SHORTEST_STARTUP) {
      problems.invalid(
          path + "." + STARTUP,
          startup,
          "must be at least " + SHORTEST_STARTUP + ", or 0 for no limit");
    }
    JsonNode conditions = Trees.at(holder, "checks.unhealthyMachineConditions");
    for (int i = 0; i < conditions.size(); i++) {
      JsonNode type = conditions.get(i).path("type");
      if (FOLLOWING.contains(type.asText())) {
        problems.invalid(
            path + ".checks.unhealthyMachineConditions[" + i + "].type",
            type,
            "must not be a condition that is derived from this health check's result; use an"
                + " independent one, such as InfrastructureReady");
      }
    }
    String trigger = path + "." + TRIGGER;
    MachineDeploymentRules.numberOrPercentage(
        Trees.at(holder, TRIGGER + "unhealthyLessThanOrEqualTo"),
        trigger + "unhealthyLessThanOrEqualTo",
        problems);
    range(Trees.at(holder, TRIGGER + "unhealthyInRange"), trigger + "unhealthyInRange", problems);
  }

  private static void selector(ObjectNode object, Problems problems) {
    JsonNode selector = Trees.at(object, "spec.selector");
    if (!Selectors.check(selector, "spec.selector", problems)) {
      return;
    }
    if (selector.isObject() && Selectors.isEmpty(selector)) {
      problems.required("spec.selector", "must not be empty: it would select every Machine");
    }
    JsonNode cluster = selector.path("matchLabels").path(Groups.CLUSTER_NAME_LABEL);
    if (!cluster.isMissingNode()
        && !cluster.asText().equals(MachineSpecRules.clusterName(object))) {
      problems.invalid(
          "spec.selector.matchLabels[" + Groups.CLUSTER_NAME_LABEL + "]",
          cluster,
          "must be the same as spec.clusterName");
    }
  }

  private static void range(JsonNode range, String path, Problems problems) {
    String[] ends = range.asText("").replaceAll("[\\[\\]]", "").split("-");
    if (ends.length != 2) {
      return; // absent, or already refused by the schema
    }
    boolean fits = ends[0].length() < 10 && ends[1].length() < 10;
    if (!fits || Integer.parseInt(ends[0]) > Integer.parseInt(ends[1])) {
      problems.invalid(
          path,
          range,
          "the start of the range must not be greater than its end, and neither number may have"
              + " more than 9 digits");
    }
  }
}
