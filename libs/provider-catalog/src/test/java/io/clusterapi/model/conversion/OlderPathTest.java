package io.clusterapi.model.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.schema.SchemaSample;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Refusals of v1beta1 objects name the fields as the user wrote them. */
class OlderPathTest {
  private static final ObjectNode CONTROL_PLANE =
      stored(
          """
          apiVersion: controlplane.cluster.x-k8s.io/v1beta1
          kind: KubeadmControlPlane
          metadata: {name: cp, namespace: ns}
          spec:
            version: v1.35.0
            rolloutStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1}}
            machineTemplate:
              nodeDrainTimeout: 5m
              infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: i}
            kubeadmConfigSpec:
              files: [{path: /a, content: a}, {path: /b, content: b}]
              clusterConfiguration:
                apiServer:
                  timeoutForControlPlane: 4m
                  extraArgs: {audit-log-path: /var/log, audit-log-maxage: 30}
          """);

  @ParameterizedTest
  @CsvSource({
    "kubeadmConfigSpec.clusterConfiguration.apiServer.extraArgs[0].value,"
        + " kubeadmConfigSpec.clusterConfiguration.apiServer.extraArgs.audit-log-maxage",
    "kubeadmConfigSpec.clusterConfiguration.apiServer.extraArgs[1].name,"
        + " kubeadmConfigSpec.clusterConfiguration.apiServer.extraArgs.audit-log-path",
    "kubeadmConfigSpec.initConfiguration.timeouts.controlPlaneComponentHealthCheckSeconds,"
        + " kubeadmConfigSpec.clusterConfiguration.apiServer.timeoutForControlPlane",
    "kubeadmConfigSpec.joinConfiguration.timeouts.controlPlaneComponentHealthCheckSeconds,"
        + " kubeadmConfigSpec.clusterConfiguration.apiServer.timeoutForControlPlane",
    "kubeadmConfigSpec.files[1].path, kubeadmConfigSpec.files[1].path",
    "kubeadmConfigSpec.files[1], kubeadmConfigSpec.files[1]",
    "machineTemplate.spec.deletion.nodeDrainTimeoutSeconds, machineTemplate.nodeDrainTimeout",
    "machineTemplate.spec.infrastructureRef.name, machineTemplate.infrastructureRef.name",
    "machineTemplate.spec.infrastructureRef, machineTemplate.infrastructureRef",
    "rollout.strategy.rollingUpdate.maxSurge, rolloutStrategy.rollingUpdate.maxSurge",
    "rollout.strategy, rolloutStrategy",
    "rollout.after, rolloutAfter",
    "remediation.retryPeriodSeconds, remediationStrategy.retryPeriod",
    "version, version",
    "noSuchField, noSuchField"
  })
  void aFieldIsNamedAsItWasWritten(String stored, String older) {
    assertThat(
            Conversion.path(
                CONTROL_PLANE, "controlplane.cluster.x-k8s.io/v1beta1", "spec." + stored))
        .isEqualTo("spec." + older);
  }

  static List<Kind> converted() {
    return Kinds.all().stream()
        .filter(kind -> !kind.storageVersion().equals("v1beta1"))
        .filter(kind -> Conversion.serves(kind.apiVersion("v1beta1"), kind.kind()))
        .toList();
  }

  /** All fields are set, and the path of each must lead to its value in the older version. */
  @ParameterizedTest
  @MethodSource("converted")
  void everyFieldThatTheOlderVersionHasIsFoundThere(Kind kind) {
    String apiVersion = kind.apiVersion("v1beta1");
    ObjectNode sample = SchemaSample.of(kind, _ -> true);
    ObjectNode older = Conversion.to(sample, apiVersion);
    List<String> fields = new ArrayList<>();
    leaves(sample.path("spec"), "spec", fields);
    int shown = 0;
    for (String field : fields) {
      String path = Conversion.path(sample, apiVersion, field);
      if (find(older, path) != null) {
        shown++;
      } else {
        // Only v1beta2 has this field, so clients of v1beta1 never get an error about it.
        assertThat(path).isEqualTo(field);
      }
    }
    assertThat(shown).as("fields of v1beta1 among %s", fields).isPositive();
  }

  /** A rule may name all items of a list, or an item by a key that the user has written. */
  @ParameterizedTest
  @ValueSource(strings = {"[]", "[].path", "[-1].path", "[99999999999].path", "[/a].path"})
  void aPathThatNamesNoListItemStaysAsItIs(String item) {
    String path = "spec.kubeadmConfigSpec.files" + item;

    assertThat(Conversion.path(CONTROL_PLANE, "controlplane.cluster.x-k8s.io/v1beta1", path))
        .isEqualTo(path);
  }

  @Test
  void metadataIsTheSameInAllVersions() {
    assertThat(
            Conversion.path(
                CONTROL_PLANE, "controlplane.cluster.x-k8s.io/v1beta1", "metadata.labels[a.b/c]"))
        .isEqualTo("metadata.labels[a.b/c]");
  }

  private static void leaves(JsonNode node, String path, List<String> into) {
    if (node.isObject()) {
      node.properties()
          .forEach(field -> leaves(field.getValue(), path + "." + field.getKey(), into));
    } else if (node.isArray()) {
      for (int i = 0; i < node.size(); i++) {
        leaves(node.get(i), path + "[" + i + "]", into);
      }
    } else if (!node.isMissingNode()) {
      into.add(path);
    }
  }

  private static JsonNode find(JsonNode object, String path) {
    JsonNode found = object.at("/" + path.replace("[", "/").replace("]", "").replace('.', '/'));
    return found.isMissingNode() ? null : found;
  }

  private static ObjectNode stored(String yaml) {
    return Conversion.toStorage(Manifests.read(yaml, Limits.DEFAULT).getFirst().tree());
  }
}
