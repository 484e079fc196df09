package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.core.MachineDrainRule;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.schema.FieldValidation;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineDrainRuleRulesTest {
  private static final Kind KIND = Kinds.of(MachineDrainRule.class);

  @Test
  void bothVersionsAreTheSame() {
    ObjectNode stored =
        admitted("v1beta1", "drain: {behavior: Drain, order: -5}, pods: [{selector: {}}]");
    assertThat(stored.path("apiVersion").asText()).isEqualTo("cluster.x-k8s.io/v1beta2");
    assertThat(stored.at("/spec/drain/order").asInt()).isEqualTo(-5);
    assertThat(Conversion.to(stored, "cluster.x-k8s.io/v1beta1").get("spec"))
        .isEqualTo(stored.get("spec"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "drain: {behavior: Skip, order: 1} | spec.drain.order: Invalid value: 1: may only be set"
            + " with behavior Drain; behavior is Skip",
        "drain: {behavior: WaitCompleted, order: 0} | behavior is WaitCompleted",
        "drain: {behavior: Evict} | spec.drain.behavior: Unsupported value",
        "drain: {order: 1} | spec.drain.behavior: Required value",
        "drain: {behavior: Skip}, machines: [] | spec.machines",
        "drain: {behavior: Skip}, pods: [{}] | spec.pods[0]",
        "drain: {behavior: Skip}, pods: [{selector: {matchLabels: {a: b}}}, {selector:"
            + " {matchLabels: {a: b}}}] | entries in pods must be unique",
        "drain: {behavior: Skip}, machines: [{clusterSelector: {matchExpressions: [{key: a,"
            + " operator: Is}]}}] | spec.machines[0].clusterSelector.matchExpressions[0].operator"
      })
  void whatUpstreamRefusesIsRefused(String spec, String message) {
    assertThatThrownBy(() -> admitted("v1beta2", spec))
        .isInstanceOfSatisfying(
            AdmissionRefused.class, refused -> assertThat(refused.answer()).contains(message));
  }

  private static ObjectNode admitted(String version, String spec) {
    ObjectNode object =
        Manifests.read(
                "{apiVersion: cluster.x-k8s.io/%s, kind: MachineDrainRule, metadata: {name: r, namespace:"
                    .concat(" default}, spec: {%s}}")
                    .formatted(version, spec),
                Limits.DEFAULT)
            .getFirst()
            .tree();
    return Admission.admit(
            KIND, Conversion.toStorage(object), Optional.empty(), FieldValidation.STRICT)
        .object();
  }
}
