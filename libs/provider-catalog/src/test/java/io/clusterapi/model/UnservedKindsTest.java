package io.clusterapi.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.schema.FieldValidation;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnservedKindsTest {
  @ParameterizedTest
  @CsvSource({
    "controlplane.cluster.x-k8s.io/v1beta2, ROSAControlPlane, ROSA",
    "infrastructure.cluster.x-k8s.io/v1beta2, ROSAOCMRoleConfig, ROSA",
    "bootstrap.cluster.x-k8s.io/v1beta2, RKE2ConfigTemplate, RKE2",
    "vmware.infrastructure.cluster.x-k8s.io/v1beta2, VSphereCluster, the supervisor mode"
  })
  void theRefusalNamesKindAndFeature(String group, String name, String feature) {
    assertThat(UnservedKinds.refusal(group, name).orElseThrow())
        .startsWith(name + " belongs to " + feature);
  }

  @Test
  void theConditionOfAReferenceGivesTheAdvice() {
    assertThat(UnservedKinds.explain(Groups.BOOTSTRAP, "EKSConfig"))
        .contains("use a NodeadmConfig", "or run the kind's provider");
    assertThat(UnservedKinds.explain(Groups.BOOTSTRAP, "OddConfig"))
        .isEqualTo(
            "no provider serves OddConfig; run the kind's provider and bridge-svc in a Kubernetes cluster (the host cluster)");
  }

  @Test
  void noServedKindIsRefused() {
    assertThat(Kinds.all())
        .noneMatch(kind -> UnservedKinds.refusal(kind.group(), kind.kind()).isPresent());
  }

  /** kubectl sends no object of an unknown kind, so only the Cluster lets the server say why. */
  @Test
  void aClusterMayNotBeginToReferToSuchAKind() {
    ObjectNode cluster =
        Mapper.json()
            .createObjectNode()
            .put("apiVersion", "cluster.x-k8s.io/v1beta2")
            .put("kind", "Cluster");
    cluster.putObject("metadata").put("namespace", "default").put("name", "c");
    cluster
        .withObject("/spec/infrastructureRef")
        .put("apiGroup", Groups.INFRASTRUCTURE)
        .put("kind", "ROSACluster")
        .put("name", "c");
    Kind kind = Kinds.of(Cluster.class);

    assertThatThrownBy(
            () -> Admission.admit(kind, cluster, Optional.empty(), FieldValidation.STRICT))
        .hasMessageContaining("spec.infrastructureRef: Forbidden: ROSACluster belongs to ROSA");
    assertThat(
            Admission.admit(kind, cluster, Optional.of(cluster), FieldValidation.STRICT).warnings())
        .isEmpty();
  }
}
