package io.clusterapi.loop.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class CompactObjectsTest {
  private static final String CLUSTER =
      """
      {"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster",
       "metadata": {"name": "one", "labels": {"tier": "prod"}, "finalizers": ["held"],
         "managedFields": [
           {"manager": "first"},
           {"manager": "kubectl", "fieldsV1": {"f:spec": {".": {}, "f:paused": {}}}}]},
       "spec": {"paused": true},
       "status": {"conditions": [{"type": "Paused", "message": "The Cluster is paused"}]}}
      """;

  @Test
  void aCompactObjectIsWrittenAndComparedLikeAPlainOne() throws IOException {
    Cluster compact = CompactObjects.read(tree(), Cluster.class);
    Cluster plain = Mapper.fromTree(tree(), Cluster.class);

    assertThat(Mapper.toTree(compact)).hasToString(Mapper.toTree(plain).toString());
    assertThat(compact.getMetadata()).isEqualTo(plain.getMetadata());
    assertThat(plain.getMetadata()).isEqualTo(compact.getMetadata().toBuilder().build());
  }

  @Test
  void twoObjectsShareTheirTexts() throws IOException {
    Cluster one = CompactObjects.read(tree(), Cluster.class);
    Cluster other = CompactObjects.read(tree(), Cluster.class);

    assertThat(one.getMetadata().getLabels().get("tier"))
        .isSameAs(other.getMetadata().getLabels().get("tier"));
    assertThat(one.getMetadata().getFinalizers().getFirst())
        .isSameAs(other.getMetadata().getFinalizers().getFirst());
    assertThat(one.getStatus().conditions.getFirst().getMessage())
        .isSameAs(other.getStatus().conditions.getFirst().getMessage());
  }

  @Test
  void aValueOfAnotherTypeIsNotShown() throws IOException {
    ObjectNode tree = tree();
    tree.withObjectProperty("spec").put("paused", "password");

    assertThatThrownBy(() -> CompactObjects.read(tree, Cluster.class))
        .hasMessageContaining("spec.paused")
        .hasMessageNotContaining("password");
  }

  private static ObjectNode tree() throws IOException {
    return (ObjectNode) Mapper.json().readTree(CLUSTER);
  }
}
