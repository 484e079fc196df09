package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.operations.PreflightWaiver;
import io.clusterapi.model.operations.UpgradeCheck;
import io.clusterapi.model.schema.FieldValidation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradeCheckRulesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          clusterName: other                                                              | spec.clusterName
          clusterName: a, version: v1.35                                                  | spec.version
          clusterName: a, via: [v1.34.0]                                                  | spec.via
          clusterName: a, version: v1.35.0, via: [next]                                   | spec.via[0]
          clusterName: a, version: v1.35.0, images: [{group: g, version: v1.34.0, image: i}] | spec.images[0].version
          """)
  void aWrongFieldIsNamed(String spec, String field) {
    ObjectNode stored = admit(UpgradeCheck.class, "", "clusterName: a, version: v1.35.3", null);

    assertThatThrownBy(() -> admit(UpgradeCheck.class, "", spec, stored))
        .hasMessageContaining(field);
  }

  @Test
  void aWaiverThatWouldWaiveNothingIsRefused() {
    assertThat(
            admit(
                    Cluster.class,
                    "etcd, apis@v1.35.3",
                    "paused: true, topology: {classRef: {name: c}, version: v1.35.3}",
                    null)
                .toString())
        .contains("apis@");
    assertThatThrownBy(() -> admit(Cluster.class, "budget", "paused: true", null))
        .hasMessageContaining("waive-preflight");
    assertThatThrownBy(() -> admit(UpgradeCheck.class, "all", "clusterName: a", null))
        .hasMessageContaining("set the annotation on the Cluster");
  }

  private static ObjectNode admit(
      Class<? extends HasMetadata> type, String waiver, String spec, ObjectNode stored) {
    Kind kind = Kinds.of(type);
    String text =
        "{apiVersion: %s, kind: %s, metadata: {name: a, namespace: b, annotations: {%s: '%s'}}, spec: {%s}}"
            .formatted(kind.apiVersion(), kind.kind(), PreflightWaiver.ANNOTATION, waiver, spec);
    return Admission.admit(
            kind,
            (ObjectNode) Manifests.value(text, Limits.DEFAULT),
            Optional.ofNullable(stored),
            FieldValidation.STRICT)
        .object();
  }
}
