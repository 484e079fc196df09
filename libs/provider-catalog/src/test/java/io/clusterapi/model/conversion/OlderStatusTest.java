package io.clusterapi.model.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The status that {@code kubectl wait} and dashboards for v1beta1 read. */
class OlderStatusTest {
  private static final String T = "lastTransitionTime: 2026-01-01T00:00:00Z";

  @Test
  void aClusterIsReadyWhenItsInfrastructureIsAndAllOfItsControlPlane() {
    String cluster =
        """
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: Cluster
        metadata: {name: c}
        status:
          controlPlane: {desiredReplicas: 3, replicas: %d}
          conditions:
          - {type: InfrastructureReady, status: "True", reason: Ready, message: "", %2$s}
          - {type: ControlPlaneInitialized, status: "True", reason: Initialized, message: "", %2$s}
          - {type: ControlPlaneAvailable, status: "True", reason: Available, message: "", %2$s}
          - {type: ControlPlaneMachinesReady, status: "True", reason: Ready, message: "", %2$s}
        """;
    JsonNode growing = conditions(cluster.formatted(1, T));
    assertThat(find(growing, "Ready").path("reason").asText()).isEqualTo("ScalingUp");
    assertThat(find(growing, "Ready").path("severity").asText()).isEqualTo("Warning");
    JsonNode ready = conditions(cluster.formatted(3, T));
    assertThat(types(ready))
        .containsExactly(
            "Ready=True",
            "ControlPlaneInitialized=True",
            "ControlPlaneReady=True",
            "InfrastructureReady=True");
    assertThat(find(ready, "Ready").has("reason")).isFalse();
  }

  @Test
  void aHealthyControlPlaneIsReady() {
    ObjectNode controlPlane =
        shown(
            """
            apiVersion: controlplane.cluster.x-k8s.io/v1beta2
            kind: KubeadmControlPlane
            metadata: {name: c}
            status:
              initialization: {controlPlaneInitialized: true}
              replicas: 3
              readyReplicas: 2
              upToDateReplicas: 3
              conditions:
              - {type: Initialized, status: "True", reason: Initialized, message: "", %1$s}
              - {type: CertificatesAvailable, status: "True", reason: Available, message: "", %1$s}
              - {type: ScalingUp, status: "False", reason: NotScalingUp, message: "", %1$s}
              - {type: ScalingDown, status: "False", reason: NotScalingDown, message: "", %1$s}
              - {type: RollingOut, status: "False", reason: NotRollingOut, message: "", %1$s}
              - {type: MachinesReady, status: "True", reason: Ready, message: "", %1$s}
            """
                .formatted(T));
    JsonNode status = controlPlane.path("status");
    assertThat(status.path("ready").asBoolean()).isTrue();
    assertThat(status.path("initialized").asBoolean()).isTrue();
    assertThat(status.path("readyReplicas").asInt()).isEqualTo(2);
    assertThat(status.path("updatedReplicas").asInt()).isEqualTo(3);
    assertThat(status.path("unavailableReplicas").asInt()).isEqualTo(1);
    assertThat(types(status.path("conditions")))
        .containsExactly(
            "Ready=True",
            "Available=True",
            "CertificatesAvailable=True",
            "MachinesCreated=True",
            "MachinesReady=True",
            "MachinesSpecUpToDate=True",
            "Resized=True");
  }

  @Test
  void aMachineShowsItsWaitsAndTheStepsOfItsDeletion() {
    String machine =
        """
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: Machine
        metadata: {name: m}
        spec: {providerID: "aws:///m"}
        status:
          conditions:
          - {type: BootstrapConfigReady, status: "True", reason: Ready, message: "", %1$s}
          - {type: InfrastructureReady, status: "True", reason: Ready, message: "", %1$s}
          - {type: NodeHealthy, status: Unknown, reason: InspectionFailed, message: waiting, %1$s}
          - {type: Deleting, status: "%2$s", reason: %3$s, message: "", %1$s}
        """;
    JsonNode waiting = conditions(machine.formatted(T, "False", "NotDeleting"));
    assertThat(types(waiting))
        .containsExactly(
            "Ready=True", "BootstrapReady=True", "InfrastructureReady=True", "NodeHealthy=False");
    assertThat(find(waiting, "NodeHealthy").path("reason").asText()).isEqualTo("NodeProvisioning");
    JsonNode draining = conditions(machine.formatted(T, "True", "DrainingNode"));
    assertThat(types(draining))
        .contains("PreDrainDeleteHookSucceeded=True", "DrainingSucceeded=False", "Ready=False")
        .doesNotContain("VolumeDetachSucceeded=True");
    assertThat(find(draining, "Ready").path("reason").asText()).isEqualTo("Draining");
  }

  @Test
  void othersConditionsStayAndNewOnesAppearBesideTheOld() {
    ObjectNode set =
        shown(
            """
            apiVersion: addons.cluster.x-k8s.io/v1beta2
            kind: ClusterResourceSet
            metadata: {name: s}
            status:
              conditions:
              - {type: ResourcesApplied, status: "False", reason: NotApplied, message: no, %1$s}
              deprecated:
                v1beta1:
                  conditions:
                  - {type: ResourcesApplied, status: "True", %1$s}
                  - {type: Mine, status: "True", %1$s}
            """
                .formatted(T));
    assertThat(types(set.path("status").path("conditions")))
        .containsExactly("ResourcesApplied=False", "Mine=True");
    assertThat(types(set.path("status").path("v1beta2").path("conditions")))
        .containsExactly("ResourcesApplied=False");
    assertThat(set.path("metadata").has("annotations")).isFalse();
  }

  @Test
  void aSetThatFailsAPreflightCheckIsNotReady() {
    JsonNode conditions =
        conditions(
            """
            apiVersion: cluster.x-k8s.io/v1beta2
            kind: MachineSet
            metadata: {name: s}
            status:
              conditions:
              - {type: MachinesReady, status: "True", reason: Ready, message: "", %1$s}
              deprecated:
                v1beta1:
                  conditions:
                  - {type: MachinesCreated, status: "False", severity: Error, reason: PreflightCheckFailed, %1$s}
            """
                .formatted(T));
    assertThat(types(conditions))
        .containsExactly("Ready=False", "MachinesCreated=False", "MachinesReady=True");
    assertThat(find(conditions, "Ready").path("reason").asText()).isEqualTo("PreflightCheckFailed");
  }

  static List<Kind> withOlderStatus() {
    return Kinds.all().stream()
        .filter(kind ->
            !Schemas.of(kind)
                .document()
                .at("/properties/status/properties/deprecated/properties/v1beta1")
                .isMissingNode())
        .toList();
  }

  @ParameterizedTest
  @MethodSource("withOlderStatus")
  void everyKindShowsItsV1Beta1Conditions(Kind kind) {
    ObjectNode object =
        read(
            """
            apiVersion: %s
            kind: %s
            metadata: {name: o}
            status:
              conditions:
              - {type: Ready, status: "True", reason: Ready, message: "", %3$s}
              - {type: Available, status: "True", reason: Available, message: "", %3$s}
              - {type: InfrastructureReady, status: "True", reason: Ready, message: "", %3$s}
              - {type: MachinesReady, status: "True", reason: Ready, message: "", %3$s}
              - {type: DataSecretAvailable, status: "True", reason: Available, message: "", %3$s}
              - {type: ResourcesApplied, status: "True", reason: Applied, message: "", %3$s}
              - {type: RemediationAllowed, status: "True", reason: Any, message: "", %3$s}
              - {type: VariablesReady, status: "True", reason: Any, message: "", %3$s}
            """
                .formatted(kind.apiVersion(), kind.kind(), T));
    ObjectNode older = Conversion.shown(object, kind.apiVersion("v1beta1"));
    assertThat(older.path("status").path("conditions")).as(kind.kind()).isNotEmpty();
    assertThat(older.path("status").path("conditions").get(0).has("observedGeneration")).isFalse();
  }

  private static JsonNode conditions(String yaml) {
    return shown(yaml).path("status").path("conditions");
  }

  private static ObjectNode shown(String yaml) {
    ObjectNode object = read(yaml);
    return Conversion.shown(object, object.get("apiVersion").asText().replace("beta2", "beta1"));
  }

  private static ObjectNode read(String yaml) {
    return Manifests.read(yaml, Limits.DEFAULT).getFirst().tree();
  }

  private static JsonNode find(JsonNode conditions, String type) {
    for (JsonNode condition : conditions) {
      if (condition.path("type").asText().equals(type)) {
        return condition;
      }
    }
    throw new AssertionError(type + " is not among " + conditions);
  }

  private static List<String> types(JsonNode conditions) {
    List<String> types = new java.util.ArrayList<>();
    conditions.forEach(
        one -> types.add(one.path("type").asText() + "=" + one.path("status").asText()));
    return types;
  }
}
