package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.model.schema.FieldValidation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SafeguardLabelsTest {
  private static final String PROTECTED = "{" + Protection.ANNOTATION + ": 'true'}";

  @Test
  void protectionAsALabelIsRefusedAndItsRemedyIsTaken() {
    assertThatThrownBy(() -> admit(cluster("labels: " + PROTECTED), null))
        .hasMessageContaining("metadata.labels[" + Protection.ANNOTATION + "]")
        .hasMessageContaining("use the annotation " + Protection.ANNOTATION + "=true");
    assertThatThrownBy(() -> admit(cluster("labels: " + PROTECTED), cluster("labels: {a: b}")))
        .hasMessageContaining("a label does not enable deletion protection");

    assertThat(admit(cluster("annotations: " + PROTECTED), null)).isEmpty();
    assertThat(admit(cluster("labels: " + PROTECTED + ", annotations: " + PROTECTED), null))
        .isEmpty();
  }

  @Test
  void aClusterThatIsStoredWithTheLabelCanBeEditedAndCanEnd() {
    String deleted = ", deletionTimestamp: '2027-01-01T00:00:00Z'";
    ObjectNode stored = cluster("labels: " + PROTECTED + ", finalizers: [a.io/b]" + deleted);

    assertThat(admit(cluster("labels: " + PROTECTED + deleted), stored)).isEmpty();
    assertThat(
            admit(
                cluster("labels: " + PROTECTED + ", annotations: {a: b}"),
                cluster("labels: " + PROTECTED)))
        .isEmpty();
  }

  @Test
  void aNamespaceMayBeTheCopyOfAHostsAndGetsAWarning() {
    assertThat(
            admit(
                parse(
                    "{apiVersion: v1, kind: Namespace, metadata: {name: a, labels: %s}}",
                    PROTECTED),
                null))
        .singleElement()
        .asString()
        .endsWith("=true on the Namespace");
  }

  @Test
  void aPolicyThatALabelNamesGetsAWarning() {
    assertThat(admit(cluster("labels: {" + Rollouts.POLICY + ": fleet}"), null))
        .singleElement()
        .asString()
        .contains("a label does not assign a RolloutPolicy");
  }

  private static ObjectNode cluster(String metadata) {
    return parse(
        "{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: a, namespace: b, %s},"
            + " spec: {topology: {classRef: {name: c}, version: v1.35.3}}}",
        metadata);
  }

  private static ObjectNode parse(String text, String part) {
    return (ObjectNode) Manifests.value(text.replace("%s", part), Limits.DEFAULT);
  }

  /** Returns the warnings. */
  private static List<String> admit(ObjectNode object, ObjectNode stored) {
    String group = object.path("apiVersion").asText().replaceFirst("/?v1.*", "");
    return Admission.admit(
            Kinds.find(group, object.path("kind").asText()).orElseThrow(),
            object,
            Optional.ofNullable(stored),
            FieldValidation.STRICT)
        .warnings();
  }
}
