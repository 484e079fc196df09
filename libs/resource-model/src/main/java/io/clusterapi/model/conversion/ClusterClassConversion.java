package io.clusterapi.model.conversion;

import static io.clusterapi.model.conversion.Durations.seconds;
import static io.clusterapi.model.conversion.Steps.discarded;
import static io.clusterapi.model.conversion.Steps.dropIfEmpty;
import static io.clusterapi.model.conversion.Steps.each;
import static io.clusterapi.model.conversion.Steps.move;
import static io.clusterapi.model.conversion.Steps.onlyInStorage;
import static io.clusterapi.model.conversion.Steps.special;
import static io.clusterapi.model.conversion.Steps.within;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** ClusterClass, and {@code spec.topology} of a Cluster, which repeats much of it. */
final class ClusterClassConversion {
  static final List<VersionPair> PAIRS =
      List.of(
          VersionPair.of(
              "cluster.x-k8s.io",
              "ClusterClass",
              within(
                  "spec",
                  template("infrastructure"),
                  move("infrastructureNamingStrategy", "infrastructure.naming"),
                  dropIfEmpty("infrastructure.naming"),
                  within(
                      "controlPlane",
                      template(""),
                      template("machineInfrastructure"),
                      move("namingStrategy", "naming"),
                      machines()),
                  each("workers.machineDeployments", workerClass(), machines(), strategy()),
                  each("workers.machinePools", workerClass(), pool()),
                  each(
                      "variables",
                      move("metadata", "deprecatedV1Beta1Metadata"),
                      dropIfEmpty("deprecatedV1Beta1Metadata")),
                  each(
                      "patches",
                      move("external.generateExtension", "external.generatePatchesExtension"),
                      move("external.validateExtension", "external.validateTopologyExtension")),
                  dropIfEmpty(
                      "workers.machineDeployments",
                      "workers.machinePools",
                      "workers",
                      "variables",
                      "patches",
                      "availabilityGates")),
              within(
                  "status",
                  each(
                      "variables",
                      each(
                          "definitions",
                          move("metadata", "deprecatedV1Beta1Metadata"),
                          dropIfEmpty("deprecatedV1Beta1Metadata"))),
                  StatusSteps.versioned(List.of("conditions"), List.of("conditions")))));

  private ClusterClassConversion() {}

  /** What v1beta1 of {@code spec.topology} has elsewhere. */
  static Step topology() {
    return Step.all(
        within("controlPlane", machines(), overrides()),
        each(
            "workers.machineDeployments",
            onlyInStorage("version"),
            machines(),
            strategy(),
            overrides()),
        each("workers.machinePools", onlyInStorage("version"), pool(), overrides()),
        each("variables", discarded("definitionFrom")),
        dropIfEmpty(
            "controlPlane",
            "workers.machineDeployments",
            "workers.machinePools",
            "workers",
            "variables"));
  }

  private static Step overrides() {
    return Step.all(
        each("variables.overrides", discarded("definitionFrom")),
        dropIfEmpty("variables.overrides", "variables", "rollout"));
  }

  /** A reference in v1beta1 is a whole one; the template is in the namespace of the class. */
  private static Step template(String holder) {
    String at = holder.isEmpty() ? "" : holder + ".";
    return Step.all(
        onlyInStorage(at + "template"),
        special(
            scope -> {
              if (scope.get(at + "ref") instanceof ObjectNode reference) {
                reference.retain("apiVersion", "kind", "name");
              }
            },
            _ -> {}),
        move(at + "ref", at + "templateRef"));
  }

  private static Step workerClass() {
    return Step.all(
        within("template", template("bootstrap"), template("infrastructure")),
        move("template.metadata", "metadata"),
        move("template.bootstrap", "bootstrap"),
        move("template.infrastructure", "infrastructure"),
        dropIfEmpty("template"),
        move("namingStrategy", "naming"));
  }

  private static Step pool() {
    return Step.all(
        dropIfEmpty("metadata", "naming", "failureDomains"),
        MachineConversion.deletionTimeouts("deletion."));
  }

  /** What classes and topologies say of Machines, be they of the control plane or workers. */
  private static Step machines() {
    return Step.all(
        within(
            "machineHealthCheck",
            dropIfEmpty("unhealthyConditions", "unhealthyMachineConditions", "remediationTemplate"),
            each("unhealthyConditions", seconds("timeout", "timeoutSeconds")),
            each("unhealthyMachineConditions", seconds("timeout", "timeoutSeconds")),
            special(
                scope -> {
                  if (scope.get("remediationTemplate") instanceof ObjectNode template) {
                    template.retain("apiVersion", "kind", "name");
                  }
                },
                _ -> {})),
        move("machineHealthCheck.enable", "healthCheck.enabled"),
        move(
            "machineHealthCheck.unhealthyConditions", "healthCheck.checks.unhealthyNodeConditions"),
        move(
            "machineHealthCheck.unhealthyMachineConditions",
            "healthCheck.checks.unhealthyMachineConditions"),
        move("machineHealthCheck.unhealthyExpressions", "healthCheck.checks.unhealthyExpressions"),
        seconds(
            "machineHealthCheck.nodeStartupTimeout",
            "healthCheck.checks.nodeStartupTimeoutSeconds"),
        move(
            "machineHealthCheck.maxUnhealthy",
            "healthCheck.remediation.triggerIf.unhealthyLessThanOrEqualTo"),
        move(
            "machineHealthCheck.unhealthyRange",
            "healthCheck.remediation.triggerIf.unhealthyInRange"),
        move("machineHealthCheck.remediationTemplate", "healthCheck.remediation.templateRef"),
        dropIfEmpty("machineHealthCheck", "metadata", "naming", "readinessGates"),
        MachineConversion.deletionTimeouts("deletion."));
  }

  private static Step strategy() {
    return Step.all(
        move("strategy.type", "rollout.strategy.type"),
        move("strategy.rollingUpdate.maxSurge", "rollout.strategy.rollingUpdate.maxSurge"),
        move(
            "strategy.rollingUpdate.maxUnavailable",
            "rollout.strategy.rollingUpdate.maxUnavailable"),
        move("strategy.rollingUpdate.deletePolicy", "deletion.order"),
        move("strategy.remediation.maxInFlight", "healthCheck.remediation.maxInFlight"),
        dropIfEmpty("strategy.rollingUpdate", "strategy.remediation", "strategy"));
  }
}
