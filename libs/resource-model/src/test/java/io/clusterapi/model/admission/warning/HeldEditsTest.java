package io.clusterapi.model.admission.warning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.rollout.RolloutAnnotations;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeldEditsTest {
  private final ObjectNode old =
      Mapper.json()
          .createObjectNode()
          .put("apiVersion", "controlplane.cluster.x-k8s.io/v1beta2")
          .put("kind", "KubeadmControlPlane");

  @BeforeEach
  void runOneVersion() {
    old.withObject("/spec").put("version", "v1.34.6");
    old.withObject("/status/initialization").put("controlPlaneInitialized", true);
    old.withArray("/status/versions").addObject().put("version", "v1.34.6");
  }

  @Test
  void theRunningVersionDecidesAndNotTheDeclaredVersion() {
    assertThat(edit("/spec", "version", "v1.35.3")).isEmpty();
    assertThat(edit("/spec", "version", "v1.34.1")).isEmpty();
    assertThat(edit("/spec", "version", "v1.33.9")).contains("v1.33.9 will not be rolled out");

    old.withObject("/spec").put("version", "v1.35.3");
    assertThat(edit("/spec", "version", "v1.34.6")).isEmpty();
    assertThat(edit("/spec", "version", "v1.36.1")).contains("Upgrade to v1.35 first");
  }

  @Test
  void rulesAndPausesWarnOfReplacementsButNotOfScaling() {
    old.withObject("/metadata/annotations").put(RolloutAnnotations.REPORT, "{}");
    old.withArray("/status/conditions").addObject().put("type", "Paused").put("status", "True");

    assertThat(edit("/spec", "version", "v1.35.3")).contains(HeldEdits.GOVERNED, "is paused");
    assertThat(edit("/spec", "replicas", "3")).isEmpty();
  }

  @Test
  void aClusterWithAClassWarnsOfItsTopology() {
    old.put("kind", "Cluster")
        .withObject("/metadata/annotations")
        .put(RolloutAnnotations.STATE, "{}");

    assertThat(edit("/spec/topology", "version", "v1.35.3")).contains(HeldEdits.GOVERNED);
    assertThat(edit("/spec/topology/controlPlane", "replicas", "3")).isEmpty();
  }

  private String edit(String parent, String field, String value) {
    ObjectNode next = old.deepCopy();
    next.withObject(parent).put(field, value);
    return String.join("\n", HeldEdits.warnings(next, old));
  }
}
