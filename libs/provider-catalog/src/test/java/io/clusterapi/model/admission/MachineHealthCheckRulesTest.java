package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.core.MachineHealthCheck;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.schema.FieldValidation;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineHealthCheckRulesTest {
  private static final Kind KIND = Kinds.of(MachineHealthCheck.class);

  @Test
  void existingV1Beta1ChecksAreAdmitted() {
    ObjectNode check =
        admitted(
            """
            apiVersion: cluster.x-k8s.io/v1beta1
            kind: MachineHealthCheck
            metadata: {name: workers, namespace: default}
            spec:
              clusterName: c
              maxUnhealthy: 40%
              nodeStartupTimeout: 10m
              selector: {matchLabels: {nodepool: workers}}
              unhealthyConditions:
              - {type: Ready, status: Unknown, timeout: 5m}
              - {type: Ready, status: "False", timeout: 300s}
            """);
    assertThat(check.at("/spec/checks/unhealthyNodeConditions/1/timeoutSeconds").asInt())
        .isEqualTo(300);
    assertThat(check.at("/spec/checks/nodeStartupTimeoutSeconds").asInt()).isEqualTo(600);
    assertThat(check.at("/spec/remediation/triggerIf/unhealthyLessThanOrEqualTo").asText())
        .isEqualTo("40%");
    assertThat(check.at("/metadata/labels/cluster.x-k8s.io~1cluster-name").asText()).isEqualTo("c");
    ObjectNode older = Conversion.to(check, "cluster.x-k8s.io/v1beta1");
    assertThat(older.at("/spec/unhealthyConditions/0/timeout").asText()).isEqualTo("5m");
    assertThat(older.at("/spec/maxUnhealthy").asText()).isEqualTo("40%");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "selector: {} | spec.selector: Required value: must not be empty",
        "selector: {matchLabels: {cluster.x-k8s.io/cluster-name: d}} | same as spec.clusterName",
        "checks: {nodeStartupTimeoutSeconds: 29} | must be at least 30, or 0 for no limit",
        "remediation: {triggerIf: {unhealthyLessThanOrEqualTo: many}} | or a percentage",
        "remediation: {triggerIf: {unhealthyInRange: '[5-3]'}} | must not be greater than its"
            + " end",
        "remediation: {triggerIf: {unhealthyInRange: 3-5}} |"
            + " spec.remediation.triggerIf.unhealthyInRange",
        "checks: {unhealthyMachineConditions: [{type: Ready, status: 'False', timeoutSeconds: 1}]}"
            + " | derived from this health check"
      })
  void whatCannotWorkIsRefused(String field, String why) {
    String selector = field.startsWith("selector") ? "" : ", selector: {matchLabels: {a: b}}";
    assertThatThrownBy(() ->
            admitted(
                """
                apiVersion: cluster.x-k8s.io/v1beta2
                kind: MachineHealthCheck
                metadata: {name: workers, namespace: default}
                spec: {clusterName: c%s, %s}
                """
                    .formatted(selector, field)))
        .isInstanceOf(AdmissionRefused.class)
        .hasMessageContaining(why);
  }

  @Test
  void aZeroTurnsTheStartupTimeoutOff() {
    assertThat(
            admitted(
                    """
                    apiVersion: cluster.x-k8s.io/v1beta2
                    kind: MachineHealthCheck
                    metadata: {name: workers, namespace: default}
                    spec: {clusterName: c, selector: {matchLabels: {a: b}}, checks: {nodeStartupTimeoutSeconds: 0}}
                    """)
                .at("/spec/checks/nodeStartupTimeoutSeconds")
                .asInt())
        .isZero();
  }

  private static ObjectNode admitted(String yaml) {
    ObjectNode object =
        Conversion.toStorage(Manifests.read(yaml, Limits.DEFAULT).getFirst().tree());
    return Admission.admit(KIND, object, Optional.empty(), FieldValidation.STRICT).object();
  }
}
