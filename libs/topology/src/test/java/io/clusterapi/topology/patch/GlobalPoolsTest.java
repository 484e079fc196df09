package io.clusterapi.topology.patch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.topology.limit.Budget;
import org.junit.jupiter.api.Test;

class GlobalPoolsTest {
  private static final String POOLS = "/spec/template/spec/network/devices/0/addressesFromPools";
  private static final String TEMPLATE =
      """
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: VSphereMachineTemplate
      spec: {template: {spec: {network: {devices: [{addressesFromPools: [{kind: GlobalInClusterIPPool, name: ours}]}]}}}}
      """;
  private static final String CLASS =
      """
      patches:
      - name: pool
        definitions:
        - selector: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: VSphereMachineTemplate, matchResources: {controlPlane: true}}
          jsonPatches:
          - {op: replace, path: %s, valueFrom: {variable: pool}}
      """;

  @Test
  void aPatchCannotNameAnotherGlobalPool() {
    assertThatThrownBy(() -> patch("/0", "{kind: GlobalInClusterIPPool, name: theirs}"))
        .hasMessageContainingAll("patch pool, definitions[0].jsonPatches[0]", "in the template");
    assertThatThrownBy(() -> patch("/0/name", "theirs")).isInstanceOf(PatchFailure.class);
    assertThatThrownBy(
            () -> patch("/0", "{apiGroup: other, kind: GlobalInClusterIPPool, name: ours}"))
        .isInstanceOf(PatchFailure.class);
  }

  @Test
  void aPatchMayNameTheTemplatesPoolOrAPoolOfTheNamespace() {
    assertThat(patch("/0/name", "ours").at(POOLS + "/0/name").asText()).isEqualTo("ours");
    assertThat(patch("/0", "{kind: InClusterIPPool, name: near}").at(POOLS + "/0/name").asText())
        .isEqualTo("near");
  }

  private static ObjectNode patch(String path, String value) {
    ClusterClassSpec spec =
        new ObjectMapper()
            .convertValue(parse(CLASS.formatted(POOLS + path)), ClusterClassSpec.class);
    return new ClassPatches(spec, new Budget())
        .apply(
            (ObjectNode) parse(TEMPLATE),
            TemplateUse.CONTROL_PLANE,
            (ObjectNode) parse("pool: " + value))
        .template();
  }

  private static JsonNode parse(String yaml) {
    return Manifests.value(yaml, Limits.DEFAULT);
  }
}
