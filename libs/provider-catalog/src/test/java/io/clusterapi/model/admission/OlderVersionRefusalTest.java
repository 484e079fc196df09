package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.model.schema.FieldValidation;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Errors for clients of v1beta1 name the fields of v1beta1. */
class OlderVersionRefusalTest {

  @Test
  void aNonTextArgumentIsNamedByItsFlag() {
    AdmissionRefused refused =
        refused(
            """
            apiVersion: controlplane.cluster.x-k8s.io/v1beta1
            kind: KubeadmControlPlane
            metadata: {name: cp, namespace: ns}
            spec:
              version: v1.35.0
              machineTemplate:
                infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: i}
              kubeadmConfigSpec:
                clusterConfiguration:
                  apiServer: {extraArgs: {authorization-mode: Node, audit-log-maxage: 30}}
            """);
    assertThat(refused.errors())
        .extracting(FieldError::path)
        .containsExactly(
            "spec.kubeadmConfigSpec.clusterConfiguration.apiServer.extraArgs.audit-log-maxage");
  }

  @Test
  void unknownFieldsAreThoseOfTheSentVersion() {
    AdmissionRefused refused =
        refused(
            """
            apiVersion: cluster.x-k8s.io/v1beta1
            kind: Cluster
            metadata: {name: c, namespace: ns}
            spec: {pausd: true}
            """);
    assertThat(refused)
        .hasMessageContaining("Cluster in version \"v1beta1\"")
        .hasMessageContaining("unknown field \"spec.pausd\"");
  }

  private static AdmissionRefused refused(String yaml) {
    ObjectNode stored =
        Conversion.toStorage(Manifests.read(yaml, Limits.DEFAULT).getFirst().tree());
    Kind kind =
        Kinds.findByApiVersion(stored.get("apiVersion").asText(), stored.get("kind").asText())
            .orElseThrow();
    return catchThrowableOfType(
            AdmissionRefused.class,
            () -> Admission.admit(kind, stored, Optional.empty(), FieldValidation.STRICT))
        .in("v1beta1", stored);
  }
}
