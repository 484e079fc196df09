package io.clusterapi.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.TemplateMetadata;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatchedMetadataTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          op: add, path: LABELS/a, value: b | {tier: gold, a: b}
          op: replace, path: LABELS/tier, value: tin | {tier: tin}
          op: remove, path: LABELS/tier | {}
          op: add, path: LABELS, value: {a: b} | {tier: gold, a: b}
          op: remove, path: LABELS/cluster.x-k8s.io~1cluster-name | {tier: gold}
          """)
  void aPatchChangesTheLabelsOfTheControlPlaneButNotOfItsMachines(String operation, String labels)
      throws IOException {
    ExampleClass world = new ExampleClass();
    world.cluster.getSpec().topology.controlPlane.metadata =
        Mapper.value(yaml("labels: {tier: gold}"), TemplateMetadata.class);
    String patch =
        """
        name: labels
        definitions:
        - selector:
            apiVersion: controlplane.cluster.x-k8s.io/v1beta2
            kind: KubeadmControlPlaneTemplate
            matchResources: {controlPlane: true}
          jsonPatches: [{%s}]
        """
            .formatted(operation.replace("LABELS", "/spec/template/metadata/labels"));
    world
        .clusterClass
        .getSpec()
        .patches
        .add(Mapper.value(yaml(patch), ClusterClassSpec.Patch.class));

    ObjectNode plane =
        world.plan().apply().stream()
            .filter(CurrentTopology::isControlPlane)
            .findFirst()
            .orElseThrow();

    assertThat(plane.at("/metadata/labels")).isEqualTo(linked(labels));
    assertThat(plane.at("/spec/machineTemplate/metadata/labels")).isEqualTo(linked("tier: gold"));
  }

  private static ObjectNode linked(String labels) {
    return yaml(labels).put(Groups.CLUSTER_NAME_LABEL, "shop").put(TopologyLabels.OWNED, "");
  }

  private static ObjectNode yaml(String text) {
    return (ObjectNode) Manifests.value(text, Limits.DEFAULT);
  }
}
