package io.clusterapi.model.infrastructure.vsphere.descriptor;

import static io.clusterapi.model.conversion.Durations.seconds;
import static io.clusterapi.model.conversion.Steps.dropIfEmpty;
import static io.clusterapi.model.conversion.Steps.move;
import static io.clusterapi.model.conversion.Steps.special;
import static io.clusterapi.model.conversion.Steps.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.conversion.ClusterConversion;
import io.clusterapi.model.conversion.Scope;
import io.clusterapi.model.conversion.StatusSteps;
import io.clusterapi.model.conversion.Step;
import io.clusterapi.model.conversion.Steps;
import io.clusterapi.model.conversion.Trees;
import io.clusterapi.model.conversion.VersionPair;
import java.util.List;

/** The kinds of the vSphere provider; most differences are in the status. */
final class VSphereConversion {
  private static final String GROUP = "infrastructure.cluster.x-k8s.io";

  static final List<VersionPair> PAIRS =
      List.of(
          VersionPair.of(
              GROUP,
              "VSphereCluster",
              within("spec", clusterSpec()),
              within(
                  "status",
                  conditions(List.of("conditions")),
                  move("ready", "initialization.provisioned"),
                  Steps.map(
                      "failureDomains",
                      ClusterConversion::domainList,
                      ClusterConversion::domainMap))),
          VersionPair.of(
              GROUP, "VSphereClusterTemplate", within("spec.template.spec", clusterSpec())),
          VersionPair.of(
              GROUP,
              "VSphereMachine",
              within("spec", machineSpec()),
              within(
                  "status",
                  conditions(List.of("conditions", "failureReason", "failureMessage")),
                  move("ready", "initialization.provisioned"))),
          VersionPair.of(
              GROUP, "VSphereMachineTemplate", within("spec.template.spec", machineSpec())),
          VersionPair.of(
              GROUP,
              "VSphereVM",
              within("spec", virtualMachine(), special(VSphereConversion::nameOnly, _ -> {})),
              within(
                  "status", conditions(List.of("conditions", "failureReason", "failureMessage")))),
          VersionPair.of(
              GROUP,
              "VSphereFailureDomain",
              within("spec", special(VSphereConversion::tagsAreThere, _ -> {}))),
          VersionPair.of(
              GROUP,
              "VSphereDeploymentZone",
              within("spec", dropIfEmpty("placementConstraint")),
              within("status", conditions(List.of("conditions")))),
          VersionPair.of(
              GROUP,
              "VSphereClusterIdentity",
              within("status", conditions(List.of("conditions")))));

  private VSphereConversion() {}

  private static Step clusterSpec() {
    return dropIfEmpty("identityRef");
  }

  private static Step machineSpec() {
    return Step.all(
        // The Machine has this field; upstream copies it here in v1beta1 but not in v1beta2.
        Steps.discarded("failureDomain"),
        virtualMachine(),
        move("namingStrategy", "naming"),
        dropIfEmpty("naming"));
  }

  private static Step virtualMachine() {
    return Step.all(
        Steps.discarded("network.preferredAPIServerCidr"), // upstream dropped it in v1beta2
        seconds("guestSoftPowerOffTimeout", "guestSoftPowerOffTimeoutSeconds"),
        dropIfEmpty("resources.requests", "resources.limits", "resources.shares", "resources"));
  }

  private static Step conditions(List<String> old) {
    return StatusSteps.versioned(old, List.of("conditions"));
  }

  /**
   * Upstream could create and attach tags, which it has deprecated. This provider only reads tags.
   * The refusal informs users before their machines wait for an empty zone.
   */
  private static void tagsAreThere(Scope scope) {
    for (String field : List.of("region.autoConfigure", "zone.autoConfigure")) {
      JsonNode wanted = Trees.take(scope.node(), field);
      if (wanted != null && wanted.asBoolean()) {
        throw scope.refuse(
            field,
            "the provider does not create tags: leave this field out, and in vCenter create and"
                + " attach the tag that the fields name and tagCategory specify");
      }
    }
  }

  /** v1beta1 has a whole object reference, of which only the name is used. */
  private static void nameOnly(Scope scope) {
    if (scope.get("bootstrapRef") instanceof ObjectNode ref) {
      ref.retain("name");
    }
  }
}
